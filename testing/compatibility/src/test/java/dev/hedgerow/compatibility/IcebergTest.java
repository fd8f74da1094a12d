package dev.hedgerow.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.LongTier;
import java.nio.file.Path;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.aws.dynamodb.DynamoDbCatalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.NamespaceNotEmptyException;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The DynamoDB catalog of Iceberg: each commit of a table is a conditional write. */
@Timeout(300)
@LongTier
final class IcebergTest {
    private static final Schema SCHEMA =
            new Schema(
                    Types.NestedField.required(1, "id", Types.LongType.get()),
                    Types.NestedField.optional(2, "text", Types.StringType.get()));

    @TempDir Path folder;

    private static DynamoDbCatalog catalog(DynamoDbFixture server) {
        // the catalog creates its own client, which reads its key from there
        System.setProperty("aws.accessKeyId", server.admin().id());
        System.setProperty("aws.secretAccessKey", server.admin().secret().orElse(""));
        var catalog = new DynamoDbCatalog();
        catalog.initialize(
                "lake",
                Map.of(
                        "warehouse",
                        "memory://lake",
                        "io-impl",
                        InMemoryFileIO.class.getName(),
                        "dynamodb.endpoint",
                        server.endpoint().toString(),
                        "dynamodb.table-name",
                        "iceberg",
                        "client.region",
                        "eu-central-1",
                        "http-client.type",
                        "urlconnection"));
        return catalog;
    }

    @Test
    void tablesAreMadeCommittedRenamedAndDropped() throws Exception {
        try (var server = new DynamoDbFixture(folder);
                var catalog = catalog(server);
                var other = catalog(server)) {
            var space = Namespace.of("shop");
            catalog.createNamespace(space, Map.of("owner", "ada"));
            assertThat(other.loadNamespaceMetadata(space)).containsEntry("owner", "ada");
            assertThatThrownBy(() -> other.createNamespace(space, Map.of()))
                    .isInstanceOf(AlreadyExistsException.class);

            var id = TableIdentifier.of(space, "items");
            Table table = catalog.createTable(id, SCHEMA);
            Table same = other.loadTable(id);
            assertThatThrownBy(() -> other.createTable(id, SCHEMA))
                    .isInstanceOf(AlreadyExistsException.class);

            var early = same.newTransaction();
            early.updateProperties().set("by", "other").commit();
            table.updateSchema().addColumn("price", Types.DoubleType.get()).commit();
            // another writer was faster: the write is refused and repeated with the new content
            early.commitTransaction();
            table.refresh();
            assertThat(table.properties()).containsEntry("by", "other");
            assertThat(table.schema().findField("price")).isNotNull();

            var renamed = TableIdentifier.of(space, "goods");
            catalog.renameTable(id, renamed);
            assertThat(other.listTables(space)).containsExactly(renamed);
            assertThatThrownBy(() -> other.dropNamespace(space))
                    .isInstanceOf(NamespaceNotEmptyException.class);
            assertThat(other.dropTable(renamed, false)).isTrue();
            assertThat(catalog.dropNamespace(space)).isTrue();
            assertThat(catalog.listNamespaces()).isEmpty();
        }
    }
}
