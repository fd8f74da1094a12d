package dev.hedgerow.cli.imports;

import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.connectors.Connectors;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.Mappings;
import dev.hedgerow.connectors.SourcePlan;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.TableRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies one snapshot of a PostgreSQL database into a new graph. This process connects, so the
 * server needs no allowance.
 */
record PostgresImport(Session session, String address, DatabaseOptions options) {
    private static final int STRIDE = 1_000;

    int run(String graph) throws IOException {
        var connectors =
                new Connectors(
                        (host, port, standard) ->
                                new InetSocketAddress(
                                        InetAddress.getByName(host), port < 0 ? standard : port),
                        List.of(),
                        List.of(),
                        session.environment());
        try (var rows = new RowFile();
                var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            SourcePlan plan;
            try (Database database =
                    connectors
                            .of(address, DatabaseOptions.password(session, address).orElse(""))
                            .open()) {
                plan =
                        options.mapping()
                                .map(tree ->
                                        SourcePlan.complete(
                                                database,
                                                requireNoQueries(Mappings.parse(tree)),
                                                Schemas.Expressions.NONE))
                                .orElseGet(() -> SourcePlan.propose(database, options.tables))
                                .orThrow();
                TableRows.all(
                                database,
                                new MappedTables(plan.tables()),
                                plan.tables(),
                                Optional.empty(),
                                Set.of(),
                                Schemas.Expressions.NONE)
                        .forEachRemaining(row -> {
                            add(rows, row);
                            long count = rows.rows();
                            if (count % STRIDE == 0) {
                                bar.show("reading", count, 0, TextFormat.count(count) + " rows");
                            }
                        });
            }
            session.server().graphs().create(graph, plan.schema());
            return session.answer(
                    rows.fill(session, graph, "import " + address, bar, () -> {}),
                    written -> {
                        session.print(
                                "Created graph %s with %s"
                                        .formatted(graph, CellFormat.counts(written.counts())));
                        plan.notes().forEach(each -> session.print("Note: " + each));
                    });
        }
    }

    private static void add(RowFile rows, Row row) {
        if (row instanceof Row.EdgeRow edge) {
            rows.edge(edge.type(), json(edge.from()), json(edge.to()), json(edge.values()));
        } else if (row instanceof Row.NodeRow server) {
            rows.node(server.type(), json(server.values()));
        }
    }

    private static Map<String, @Nullable Object> json(Map<String, @Nullable Object> values) {
        var json = new LinkedHashMap<String, @Nullable Object>(values);
        json.replaceAll((_, value) -> json(value));
        return json;
    }

    private static List<@Nullable Object> json(List<?> values) {
        return values.stream().<@Nullable Object>map(each -> json((Object) each)).toList();
    }

    /** Raw values are JSON already, and keys and bytes are typed. */
    private static @Nullable Object json(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case List<?> list -> json(list);
            case Map<?, ?> _, Number _ -> value;
            default -> Values.toJson(value, false);
        };
    }

    /** Rejects tables that need a query engine, which the command line does not have. */
    private static List<TableMap> requireNoQueries(List<TableMap> tables) {
        var mapping = new MappedTables(tables);
        for (TableMap table : tables) {
            if (!table.computed().isEmpty() || mapping.extendedBy(table).isPresent()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "Only a source can compute properties or add them with a query, as the mapping does for %s: use 'hedgerow source add --mode refresh', and then 'source remove'"
                                .formatted(table.table()));
            }
        }
        return tables;
    }
}
