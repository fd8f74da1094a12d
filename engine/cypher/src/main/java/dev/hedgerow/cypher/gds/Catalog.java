package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.ProjectionCatalog;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The procedures for the caller's projections and jobs. */
final class Catalog {
    private static final String COLUMNS =
            "graphName: STRING, database: STRING, databaseLocation: STRING, memoryUsage: STRING, sizeInBytes: INTEGER, nodeCount: INTEGER, relationshipCount: INTEGER, configuration: MAP, density: FLOAT, creationTime: DATETIME, modificationTime: DATETIME, schema: MAP, schemaWithOrientation: MAP, commit: STRING";

    private Catalog() {}

    static List<Procedure> procedures() {
        return List.of(
                Procedure.reading(
                        "gds.graph.project(graphName: STRING, nodeProjection: ANY, relationshipProjection: ANY, configuration?: MAP) YIELD nodeProjection: MAP, relationshipProjection: MAP, graphName: STRING, nodeCount: INTEGER, relationshipCount: INTEGER, projectMillis: INTEGER",
                        "Copies nodes by label and relationships by type, or `'*'`, for the caller and the branch. A type has `orientation`, `aggregation` and `properties`; a property has `property`, `defaultValue` and `aggregation`. Option: `relationshipProperties`.",
                        NativeProjection::run),
                Procedure.reading(
                        "gds.graph.list(graphName?: STRING) YIELD degreeDistribution: MAP, "
                                + COLUMNS,
                        "The caller's projections of this branch, each with the commit that it was copied from.",
                        call ->
                                (call.value(0) == null
                                                ? of(call).list().stream()
                                                : of(call).find(call.get(String.class, 0)).stream())
                                        .forEach(each -> emit(call, each))),
                Procedure.reading(
                        "gds.graph.exists(graphName: STRING) YIELD graphName: STRING, exists: BOOLEAN",
                        "Whether the caller has a projection of this name on this branch.",
                        call ->
                                call.emit(
                                        call.value(0),
                                        of(call).find(call.get(String.class, 0)).isPresent())),
                Procedure.reading(
                        "gds.graph.drop(graphName: ANY, failIfMissing?: BOOLEAN, dbName?: STRING, username?: STRING) YIELD "
                                + COLUMNS,
                        "Frees a projection, or a list of them. The database and the user can only be the caller's own.",
                        Catalog::drop),
                Procedure.reading(
                        "gds.listProgress(jobId?: STRING, showCompleted?: BOOLEAN) YIELD username: STRING, jobId: STRING, taskName: STRING, progress: STRING, progressBar: STRING, status: STRING, timeStarted: ANY, elapsedTime: STRING",
                        "The caller's running algorithms on this branch. Their `progress` is `n/a`.",
                        Catalog::jobs));
    }

    static ProjectionCatalog of(CallContext context) {
        return context.statement().dbms().projections();
    }

    static ProjectionCatalog of(Call call) {
        return of(call.execution().context());
    }

    /** Checks the name of a new projection, before the work for it. */
    static String freeName(CallContext context, Config config, @Nullable Object given) {
        String name = config.name("graphName", given);
        if (of(context).find(name).isPresent()) {
            throw taken(config, name);
        }
        return name;
    }

    static void add(CallContext context, Config config, String name, Projection projection) {
        // A statement whose time is over leaves nothing behind.
        context.budget().check();
        if (!of(context)
                .add(
                        new ProjectionCatalog.Entry(
                                name,
                                context.statement().history().current(),
                                context.now(),
                                projection))) {
            throw taken(config, name);
        }
    }

    private static RuntimeException taken(Config config, String name) {
        return config.failure(
                "A graph with name '%s' already exists. Drop it with gds.graph.drop, or choose another name."
                        .formatted(name));
    }

    /** Clients look for the first words. */
    static RuntimeException missing(Call call, String name) {
        return call.failure(
                "Graph with name `%.256s` does not exist on database `%s`. Create it with gds.graph.project. A projection belongs to one token and branch, and is dropped when it is idle, when memory runs short, after an erasure, and when its server restarts."
                        .formatted(name, of(call).database()));
    }

    private static void drop(Call call) {
        ProjectionCatalog catalog = of(call);
        String database = call.value(2) == null ? "" : call.get(String.class, 2);
        String user = call.value(3) == null ? "" : call.get(String.class, 3);
        if (!(database.isEmpty()
                        || database.equals(catalog.database())
                        || call.dbms().isCurrent(database))
                || !(user.isEmpty() || user.equals(call.dbms().user()))) {
            throw call.failure(
                    "Cannot drop a projection of another user or database. Omit 'dbName' and 'username'.");
        }
        List<String> names =
                (call.value(0) instanceof List<?> list
                                ? list.stream()
                                : Stream.of(call.get(String.class, 0)))
                        .map(each -> call.typed(String.class, "graphName", each))
                        .toList();
        boolean mustExist = call.value(1) == null || call.get(Boolean.class, 1);
        for (String name : names) {
            call.budget().step(64);
            if (mustExist && catalog.find(name).isEmpty()) {
                throw missing(call, name);
            }
        }
        for (String name : names) {
            call.budget().step(64);
            catalog.drop(name).ifPresent(each -> emit(call, each));
        }
    }

    private static void emit(Call call, ProjectionCatalog.Entry entry) {
        var row =
                new HashMap<String, @Nullable Object>(((Projection) entry.content()).description());
        long bytes = entry.content().bytes();
        ZonedDateTime created = entry.created().atZone(ZoneOffset.UTC);
        row.putAll(
                Map.of(
                        "graphName",
                        entry.name(),
                        "database",
                        of(call).database(),
                        "databaseLocation",
                        "local",
                        "memoryUsage",
                        Math.ceilDiv(bytes, 1 << 10) + " KiB",
                        "sizeInBytes",
                        bytes,
                        "creationTime",
                        created,
                        "modificationTime",
                        created,
                        "commit",
                        entry.version().commit()));
        emit(call, row);
    }

    /** Returns those of some values for which the procedure has a column. */
    static void emit(Call call, Map<String, @Nullable Object> values) {
        call.emit(
                call.procedure().outputs().stream()
                        .<@Nullable Object>map(each -> values.get(each.name()))
                        .toArray());
    }

    private static void jobs(Call call) {
        String wanted = call.value(0) == null ? "" : call.get(String.class, 0);
        if (call.value(1) != null && call.get(Boolean.class, 1)) {
            throw call.failure("Completed jobs are not kept. Leave out 'showCompleted'.");
        }
        List<ProjectionCatalog.Job> jobs =
                of(call).jobs().stream()
                        .filter(each -> wanted.isEmpty() || each.id().equals(wanted))
                        .toList();
        if (jobs.isEmpty() && !wanted.isEmpty()) {
            // The Python client polls, and passes over exactly this sentence.
            throw call.failure("No task with job id `%.256s` was found.".formatted(wanted));
        }
        for (ProjectionCatalog.Job job : jobs) {
            call.emit(
                    call.dbms().user(),
                    job.id(),
                    job.procedure(),
                    "n/a",
                    "[~~~~~~~~~~]",
                    "RUNNING",
                    LocalTime.ofInstant(job.started(), ZoneOffset.UTC),
                    Math.max(
                                    0,
                                    Duration.between(
                                                    job.started(), call.execution().context().now())
                                            .toSeconds())
                            + " seconds");
        }
    }
}
