package dev.hedgerow.simulation.disk;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.simulationruntime.DiskFaults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A simulated disk for files. It outlives all machines that use it. */
public final class FileDisk extends DiskFaults {
    private static final long BYTES = 1L << 40;

    private final Clock clock;
    private final RandomGenerator random;
    private final Inode.Folder root = new Inode.Folder();
    private final List<UnsyncedNames> unsynced = new ArrayList<>();

    /**
     * A change of the names in a folder that is not durable yet.
     *
     * @param names with their new files; empty for deleted names
     */
    private record UnsyncedNames(
            Mount by, Inode.Folder folder, Map<String, Optional<Inode>> names) {
        void apply(Map<String, Inode> to) {
            names.forEach((name, inode) ->
                    inode.ifPresentOrElse(named -> to.put(name, named), () -> to.remove(name)));
        }
    }

    /**
     * @param clock measures the duration of a sync
     */
    public FileDisk(Clock clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** The disk as another machine sees it. */
    public Mount mount() {
        return new Mount(this);
    }

    long freeBytes() {
        return isFull() ? 0 : BYTES / 2;
    }

    long bytes() {
        return BYTES;
    }

    /** Lets other threads run first, at random. */
    void pause() {
        var _ = clock.nanos();
    }

    @Nullable Inode find(Path path) {
        Inode at = root;
        for (Path name : path) {
            Inode next = at instanceof Inode.Folder folder ? folder.live.get(name + "") : null;
            if (next == null) {
                return null;
            }
            at = next;
        }
        return at;
    }

    void rename(Mount by, Inode.Folder folder, Map<String, Optional<Inode>> names) {
        var change = new UnsyncedNames(by, folder, new TreeMap<>(names));
        change.apply(folder.live);
        unsynced.add(change);
    }

    void sync(Inode inode) {
        if (latency().isPositive()) {
            clock.sleep(Duration.ofNanos(random.nextLong(latency().toNanos())));
        }
        if (syncLies()) {
            return;
        }
        switch (inode) {
            case Inode.File file -> {
                file.durable = file.live;
                file.writer = null;
            }
            case Inode.Folder folder -> {
                for (UnsyncedNames change : unsynced) {
                    if (change.folder() == folder) {
                        change.apply(folder.durable);
                    }
                }
                unsynced.removeIf(change -> change.folder() == folder);
            }
        }
    }

    /** A machine loses power. */
    void crash(Mount machine) {
        var mine = unsynced.stream().filter(change -> change.by() == machine).toList();
        int kept = mine.isEmpty() ? 0 : random.nextInt(mine.size() + 1);
        mine.subList(0, kept).forEach(change -> change.apply(change.folder().durable));
        unsynced.removeIf(change -> change.by() == machine);
        for (UnsyncedNames change : mine) {
            change.folder().live.clear();
            change.folder().live.putAll(change.folder().durable);
        }
        for (UnsyncedNames left : unsynced) {
            left.apply(left.folder().live);
        }
        tear(machine, root);
    }

    private void tear(Mount machine, Inode inode) {
        switch (inode) {
            case Inode.File file -> {
                if (file.writer == machine) {
                    file.live = torn(file);
                    file.durable = file.live;
                    file.writer = null;
                }
            }
            case Inode.Folder folder ->
                    folder.live.values().forEach(inside -> tear(machine, inside));
        }
    }

    /** After a crash an unsynced write is complete, partial or lost. */
    private byte[] torn(Inode.File file) {
        return switch (random.nextInt(3)) {
            case 0 -> file.durable;
            case 1 -> file.live;
            default -> {
                int length = file.live.length == 0 ? 0 : random.nextInt(file.live.length);
                int safe = Math.min(file.durable.length, file.live.length);
                yield java.util.Arrays.copyOf(file.live, Math.max(length, safe));
            }
        };
    }
}
