package dev.hedgerow.archives;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.database.host.Copies;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Operation that adds the dump of a graph to its {@link BackupSeries}. The data of each line is a
 * chunk. A backup does not count as a use of the graph. For an unchanged graph it writes only a
 * manifest, which tells a restore that the last dump was still current at that time.
 */
public record GraphBackup(Core core) implements OperationType<GraphBackup.Request> {
    public static final String KIND = "back-up-graph";
    static final JsonRecords<Instant> LAST =
            new JsonRecords<>(Archives.SPACE, "backup", Instant.class);

    /** The stored request; {@code manual} is absent in that of an action. */
    public record Request(String graph, Optional<Boolean> manual) {}

    public static KeyRange keys(String graph) {
        return KeyRange.single(LAST.key(graph));
    }

    /** The times of the last backups of all graphs, and of the cell. */
    public static KeyRange keys() {
        return LAST.range();
    }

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
        return List.of(Target.shared("graph", request.graph()), target(request.graph()));
    }

    /** Its holder alone writes backups of the graph. */
    static Target target(String graph) {
        return Target.exclusive("backup", graph);
    }

    @Override
    public void run(Request request, Steps steps) {
        CatalogEntry graph = core.graphs().entry(new GraphId(request.graph()));
        steps.commit(
                "announce", tx -> Copies.recordSeries(tx, graph.id(), series(graph).directory()));
        BackupSeries.Written written =
                steps.run(
                        "upload",
                        BackupSeries.Written.class,
                        () ->
                                write(
                                        graph,
                                        core.store().time(),
                                        request.manual().orElse(false),
                                        bytes -> steps.progress().at(bytes, "bytes")));
        steps.commit(
                "record", tx -> LAST.put(tx, request.graph(), BackupSeries.time(written.backup())));
        steps.output(written);
    }

    /** Whether a graph has a backup schedule that is not paused. */
    boolean isScheduled(Reader reader, String graph) {
        return new Schedules(core.operations())
                .group(reader, graph).stream()
                        .anyMatch(
                                each -> each.job().kind().equals(KIND) && !each.course().paused());
    }

    private BackupSeries series(CatalogEntry graph) {
        return BackupSeries.ofGraph(core.egress().archive(), graph.tenant(), graph.name());
    }

    /**
     * @param progress receives the bytes so far
     */
    public BackupSeries.Written write(
            CatalogEntry graph, Instant at, boolean isManual, LongConsumer progress) {
        var writer =
                new BackupWriter(
                        series(graph),
                        graph.id().value(),
                        at,
                        isManual,
                        BackupCheck.hasFailed(core.store(), graph.id().value()),
                        progress);
        // The fingerprint comes first, so a write during the dump makes the next backup dump again.
        if (!writer.repeats(Fingerprints.ofDump(core, graph.id()))) {
            boolean isHibernated =
                    core.store().transact(tx -> Hibernation.outline(tx, graph.id())).isPresent();
            Graph awake = isHibernated ? core.graphs().open(graph) : core.graphs().peek(graph);
            core.graphs()
                    .dump(awake, core.engine().parts().attachments(), line -> split(line, writer));
        }
        return writer.finish(core.store().expiryTime(), _ -> {});
    }

    /** Number and running checksum of a page differ from dump to dump. */
    private static void split(byte[] line, BackupWriter writer) {
        String text = new String(line, US_ASCII);
        int data = text.lastIndexOf(':');
        var _ =
                writer.add(
                        text.substring(0, data), (text.substring(data) + "\n").getBytes(US_ASCII));
    }

    /** The dump in a backup, downloaded as it is read. */
    @SuppressWarnings("JdkObsolete") // the only lazy constructor of SequenceInputStream
    public static InputStream read(BackupSeries series, String backup) {
        ArchiveFiles chunks = series.chunks(backup);
        BackupSeries.Manifest manifest = series.manifest(backup);
        Iterator<BackupSeries.Piece> pieces = manifest.pieces().iterator();
        return new SequenceInputStream(
                new Enumeration<InputStream>() {
                    @Override
                    public boolean hasMoreElements() {
                        return pieces.hasNext();
                    }

                    @Override
                    public InputStream nextElement() {
                        BackupSeries.Piece piece = pieces.next();
                        return new SequenceInputStream(
                                new ByteArrayInputStream(piece.label().getBytes(US_ASCII)),
                                new ByteArrayInputStream(series.read(chunks, manifest, piece)));
                    }
                });
    }

    /**
     * The graphs that have a schedule for backups, and a backup.
     *
     * @param oldest of their last backups
     * @param overdue the number of those whose last backup is older than three runs of the schedule
     */
    record Scheduled(Optional<Instant> oldest, int overdue) {}

    Scheduled scheduled() {
        var schedules = new Schedules(core.operations());
        var times = new ArrayList<Instant>();
        int overdue = 0;
        try (var now = core.store().snapshot()) {
            for (Map.Entry<String, Instant> last : LAST.all(now).entrySet()) {
                Instant time = last.getValue();
                Optional<Instant> due =
                        schedules.group(now, last.getKey()).stream()
                                .filter(each -> each.job().kind().equals(KIND))
                                .map(Schedule::plan)
                                .map(plan ->
                                        plan.next(time, plan.next(time, plan.next(time, time))))
                                .min(Comparator.naturalOrder());
                due.ifPresent(_ -> times.add(time));
                overdue += due.filter(core.store().time()::isAfter).isPresent() ? 1 : 0;
            }
        }
        return new Scheduled(times.stream().min(Comparator.naturalOrder()), overdue);
    }
}
