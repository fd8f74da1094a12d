package dev.hedgerow.archives;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.egress.Location;
import dev.hedgerow.exports.ExportWriter;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Operation that writes a commit to a location. An attempt after a failure writes all files again.
 */
final class ExportGraph implements OperationType<ExportGraph.Request> {
    public static final String KIND = "export";

    private final Core core;
    private final LongAdder rows = new LongAdder();

    ExportGraph(Core core) {
        this.core = core;
    }

    /**
     * A commit to export.
     *
     * @param account whose CPU slots and working memory it uses
     */
    public record Subject(String graph, String commit, Manifest.Format format, String account) {}

    /** The stored request. */
    public record Request(Subject subject, String to) {}

    record Exported(String to, String commit, long rows) {}

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.shared("graph", request.subject().graph()), target(request.to()));
    }

    static Target target(String location) {
        return Target.exclusive(
                "location", HexFormat.of().formatHex(Digests.sha256(location), 0, 8));
    }

    @Override
    public boolean canRunHere(Request request) {
        try {
            var _ = core.egress().exportLocations().open(request.to());
            return true;
        } catch (HedgerowException _) {
            // only another member can allow it; alone, the operation fails with the reason
            return core.cluster().isEmpty();
        }
    }

    @Override
    public void run(Request request, Steps steps) {
        Location location = core.egress().exportLocations().open(request.to());
        steps.run(
                "check",
                () -> {
                    if (!location.list().isEmpty()) {
                        throw HedgerowException.of(
                                Failure.ALREADY_EXISTS,
                                "%s is not empty: export to an empty location".formatted(location));
                    }
                });
        steps.commit(
                "record",
                tx ->
                        Copies.recordExport(
                                tx, new GraphId(request.subject().graph()), request.to()));
        steps.output(
                steps.run(
                        "write",
                        Exported.class,
                        () -> {
                            Manifest written =
                                    write(
                                            request.subject(),
                                            location::write,
                                            (done, total) ->
                                                    steps.progress().at(done, total, "rows"));
                            return new Exported(request.to(), written.commit(), written.rows());
                        }));
    }

    /**
     * Writes the files on this thread. The caller has checked the right to read.
     *
     * @param progress receives the rows so far, and their total
     */
    public Manifest write(
            Subject subject, BiConsumer<String, byte[]> files, BiConsumer<Long, Long> progress) {
        Graph graph = core.graphs().open(new GraphId(subject.graph()));
        try (GraphView view =
                graph.view(
                        new ViewAddress.AtCommit(
                                CommitTimestamp.parse(subject.commit()).orElseThrow()))) {
            Schema schema = view.schema();
            long total =
                    Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                            .mapToLong(view::count)
                            .sum();
            var exported =
                    new ExportWriter.Subject(
                            graph.entry().name(),
                            subject.graph(),
                            view.lineage().epoch(),
                            subject.commit(),
                            view.storedQueries(),
                            view.migrations(),
                            GraphSettings.forClones(core.engine(), graph.id(), view));
            Manifest written =
                    core.queries()
                            .admit(
                                    subject.account(),
                                    deadline(),
                                    account ->
                                            new ExportWriter(
                                                            subject.format(),
                                                            files,
                                                            done -> progress.accept(done, total),
                                                            account)
                                                    .write(exported, schema, view::each));
            rows.add(written.rows());
            return written;
        }
    }

    public long rows() {
        return rows.sum();
    }
}
