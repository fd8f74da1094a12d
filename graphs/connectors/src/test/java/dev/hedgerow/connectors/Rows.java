package dev.hedgerow.connectors;

import dev.hedgerow.files.Row;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Nodes and relationships as short texts. */
final class Rows {
    private Rows() {}

    static List<String> of(Database database, List<TableMap> tables) {
        return of(database, tables, Optional.empty(), Set.of());
    }

    static List<String> of(
            Database database,
            List<TableMap> tables,
            Optional<Database.Tenant> tenant,
            Set<String> skipped) {
        return of(
                TableRows.all(
                        database,
                        new MappedTables(tables),
                        tables,
                        tenant,
                        skipped,
                        Schemas.Expressions.NONE));
    }

    static List<String> of(Iterator<Row> rows) {
        var texts = new ArrayList<String>();
        rows.forEachRemaining(row ->
                texts.add(
                        switch (row) {
                            case Row.NodeRow node -> node.type() + node.values();
                            case Row.EdgeRow edge ->
                                    "%s-%s%s->%s"
                                            .formatted(
                                                    edge.from(),
                                                    edge.type(),
                                                    edge.values().isEmpty() ? "" : edge.values(),
                                                    edge.to());
                            default -> row.toString();
                        }));
        return texts;
    }
}
