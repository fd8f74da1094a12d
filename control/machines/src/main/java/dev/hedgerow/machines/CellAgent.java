package dev.hedgerow.machines;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;

/** What the control cell asks of the server on a volume. */
final class CellAgent {
    static final CellLink.Method<After, GraphPage> GRAPHS =
            new CellLink.Method<>("volume.graphs", After.class, GraphPage.class);
    static final CellLink.Method<Boolean, Machines.ArchiveCheck> ARCHIVE =
            new CellLink.Method<>("volume.archive", Boolean.class, Machines.ArchiveCheck.class);
    static final String FILL = "volume.fill";
    static final String SNAPSHOT = "volume.snapshot";
    private static final int PAGE = 10_000;

    private final Machines.Context context;
    private final ReentrantLock busy = new ReentrantLock();

    /**
     * @param awake whether to leave out hibernated graphs
     */
    record After(String graph, boolean awake) {}

    record GraphPage(List<String> graphs) {}

    CellAgent(Machines.Context context) {
        this.context = context;
    }

    void serve() {
        CellLink link = context.cells().link();
        link.serve(
                GRAPHS,
                after ->
                        context.read(now ->
                                new GraphPage(
                                        context.layers()
                                                .graphs(now)
                                                .filter(id ->
                                                        !after.awake()
                                                                || !context.layers()
                                                                        .isHibernated(now, id))
                                                .map(GraphId::value)
                                                .filter(id -> id.compareTo(after.graph()) > 0)
                                                .sorted()
                                                .limit(PAGE)
                                                .toList())));
        link.serve(ARCHIVE, _ -> context.layers().checkArchive());
        link.serve(FILL, request -> alone(request, (disk, _) -> context.provider().fill(disk)));
        link.serve(SNAPSHOT, request -> alone(request, this::snapshot));
    }

    private boolean snapshot(Disk disk, String name) {
        Machines.checkName(name);
        context.provider().snapshot(disk.id(), name, context.store()::backup);
        context.layers().recordCopy("the snapshot %s of the volume %s".formatted(name, disk.id()));
        return true;
    }

    /** Answers whether the work is complete. A repeated call does not run beside the first. */
    private byte[] alone(byte[] request, BiPredicate<Disk, String> work) {
        if (!busy.tryLock()) {
            return Tuple.of(false).encode();
        }
        try {
            Tuple fields = Tuple.decode(request);
            return Tuple.of(
                            work.test(
                                    context.provider().require(new VolumeId(fields.string(0))),
                                    fields.string(1)))
                    .encode();
        } finally {
            busy.unlock();
        }
    }

    static boolean ask(CellLink link, int cell, String method, VolumeId volume, String name) {
        return Tuple.decode(link.call(cell, method, Tuple.of(volume.value(), name).encode()))
                .bool(0);
    }
}
