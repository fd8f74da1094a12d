package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.schema.VectorSchema.Distance;
import dev.hedgerow.dynamodb.schema.VectorSchema.SearchAttribute;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes the row of a table; see the package page. */
final class TableSchemaCodec {

    private TableSchemaCodec() {}

    static Tuple encode(TableSchema table) {
        return encode(table, NamedFields.NONE);
    }

    /** Preserves the unknown fields of the stored table and of its indexes. */
    static Tuple encode(TableSchema table, NamedFields stored) {
        return stored.with("name", table.name())
                .with("id", table.id())
                .with("state", table.state())
                .with("created", table.createdMillis())
                .with("keys", encode(table.keys()))
                .with(
                        "indexes",
                        table.indexes().stream().map(index -> encode(index, stored)).toList())
                .withAll(encode(table.settings()))
                .tuple();
    }

    private static Tuple encode(IndexSchema index, NamedFields table) {
        return table.rows("indexes")
                .filter(stored -> stored.number("number") == index.number())
                .findFirst()
                .orElse(NamedFields.NONE)
                .with("name", index.name())
                .with("number", index.number())
                .withFlag("global", index.global())
                .with("keys", encode(index.keys()))
                .with("projection", index.projection())
                .with("attributes", index.nonKeyAttributes())
                .with("state", index.state())
                .with("throughput", encode(index.throughput()))
                .with("vector", index.vector().map(TableSchemaCodec::encode))
                .tuple();
    }

    private static Tuple encode(VectorSchema vector) {
        return Tuple.of(
                vector.attribute(),
                vector.dimensions(),
                vector.distance().name(),
                Tuple.ofAll(
                        vector.search().stream()
                                .map(each ->
                                        Tuple.of(
                                                each.name(),
                                                each.attribute().type().name(),
                                                each.hash()))
                                .toList()));
    }

    private static NamedFields encode(TableSettings settings) {
        Optional<Tuple> expiry =
                settings.expiry()
                        .map(e ->
                                Tuple.of(
                                        e.attribute(),
                                        e.number(),
                                        e.state().name(),
                                        e.changedMillis()));
        return NamedFields.NONE
                .with("throughput", encode(settings.throughput()))
                .with("encryptionKey", settings.encryptionKey())
                .with("onDemandSince", settings.onDemandSince())
                .withFlag("deletionProtection", settings.deletionProtection())
                .withFlag("infrequentAccess", settings.infrequentAccess())
                .with("expiry", expiry)
                .with("stream", settings.stream().map(TableSchemaCodec::encode))
                .with("recoverableSince", settings.recoverableSince());
    }

    private static Tuple encode(Throughput units) {
        return Tuple.of(units.reads(), units.writes(), units.maxReads(), units.maxWrites());
    }

    private static Throughput throughput(Tuple row) {
        return new Throughput(row.number(0), row.number(1), row.number(2), row.number(3));
    }

    static Tuple encode(StreamDefinition stream) {
        return Tuple.of(stream.id(), stream.view().name(), stream.createdMillis());
    }

    static Tuple encode(KeySchema keys) {
        return Tuple.of(parts(keys.hash()), parts(keys.range()));
    }

    private static Tuple parts(List<KeyAttribute> attributes) {
        return Tuple.ofAll(
                attributes.stream().map(key -> Tuple.of(key.name(), key.type().name())).toList());
    }

    static TableSchema decode(Tuple stored) {
        var row = NamedFields.of(stored);
        return new TableSchema(
                row.string("name"),
                row.number("id"),
                State.valueOf(row.string("state")),
                row.number("created"),
                keys(row.get("keys", Tuple.class)),
                row.rows("indexes").map(TableSchemaCodec::index).toList(),
                settings(row));
    }

    private static IndexSchema index(NamedFields index) {
        return new IndexSchema(
                index.string("name"),
                (int) index.number("number"),
                index.flag("global"),
                keys(index.get("keys", Tuple.class)),
                new IndexSchema.Projected(
                        ProjectionType.valueOf(index.string("projection")),
                        index.strings("attributes")),
                IndexSchema.State.valueOf(index.string("state")),
                throughput(index.get("throughput", Tuple.class)),
                index.find("vector", Tuple.class).map(TableSchemaCodec::vector));
    }

    private static VectorSchema vector(Tuple row) {
        var search = new ArrayList<SearchAttribute>();
        for (int i = 0; i < row.tuple(3).size(); i++) {
            Tuple each = row.tuple(3).tuple(i);
            var attribute = new KeyAttribute(each.string(0), Type.valueOf(each.string(1)));
            search.add(new SearchAttribute(attribute, each.bool(2)));
        }
        return new VectorSchema(
                row.string(0),
                (int) row.number(1),
                Distance.valueOf(row.string(2)),
                List.copyOf(search));
    }

    private static TableSettings settings(NamedFields row) {
        return new TableSettings(
                throughput(row.get("throughput", Tuple.class)),
                row.number("onDemandSince"),
                row.flag("deletionProtection"),
                row.flag("infrequentAccess"),
                row.find("expiry", Tuple.class).map(TableSchemaCodec::expiry),
                row.find("stream", Tuple.class).map(TableSchemaCodec::stream),
                row.number("recoverableSince"),
                row.find("encryptionKey", String.class));
    }

    private static TimeToLive expiry(Tuple row) {
        return new TimeToLive(
                row.string(0),
                (int) row.number(1),
                TimeToLive.State.valueOf(row.string(2)),
                row.number(3));
    }

    static StreamDefinition stream(Tuple row) {
        return new StreamDefinition(
                row.number(0), StreamDefinition.View.valueOf(row.string(1)), row.number(2));
    }

    static KeySchema keys(Tuple tuple) {
        return new KeySchema(attributes(tuple.tuple(0)), attributes(tuple.tuple(1)));
    }

    private static List<KeyAttribute> attributes(Tuple tuple) {
        var attributes = new ArrayList<KeyAttribute>();
        for (int i = 0; i < tuple.size(); i++) {
            Tuple part = tuple.tuple(i);
            attributes.add(new KeyAttribute(part.string(0), Type.valueOf(part.string(1))));
        }
        return attributes;
    }
}
