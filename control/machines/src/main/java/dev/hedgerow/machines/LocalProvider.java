package dev.hedgerow.machines;

import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FolderLock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.kernel.VolumeId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Processes and directories of one host. A machine runs while its process holds a file lock.
 *
 * <pre>
 * lock                            held during each change and each probe of another lock
 * machines/in_…/lock, state.json, lease
 * volumes/vo_…/data/, state.json
 * snapshots/vo_…/NAME/            a backup of the store
 * </pre>
 */
final class LocalProvider implements Provider {
    private static final String STATE = "state.json";
    private static final String LEASE = "lease";
    private static final long START_TOLERANCE_MILLIS = 2_000;

    /**
     * A process that closes any descriptor of a locked file loses its lock (POSIX), so its threads
     * take turns and never probe its own machines.
     */
    private static final ReentrantLock TURN = new ReentrantLock();

    private static final Map<InstanceId, FolderLock> OWN = new ConcurrentHashMap<>();

    private final Path root;
    private Optional<InstanceId> registered = Optional.empty();

    record Registration(long pid, long startMillis, String zone, boolean wantsEmptyVolume) {}

    record State(String zone, int gibibytes, long epoch, Optional<String> holder) {}

    LocalProvider(Path root) {
        this.root = root;
    }

    @Override
    public String name() {
        return "local:" + root;
    }

    @Override
    public Duration grace() {
        return Duration.ofSeconds(5);
    }

    private <T> T exclusively(Supplier<T> change) {
        var _ = PrivateFolders.make(root);
        TURN.lock();
        try (var file =
                        FileChannel.open(
                                root.resolve("lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                var _ = file.lock()) {
            return change.get();
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s cannot be locked".formatted(root));
        } finally {
            TURN.unlock();
        }
    }

    private Path folder(InstanceId id) {
        return root.resolve("machines").resolve(id.value());
    }

    private Path folder(VolumeId id) {
        return root.resolve("volumes").resolve(id.value());
    }

    private static <T> Optional<T> read(Path folder, Class<T> type) {
        Path file = folder.resolve(STATE);
        try {
            return Files.exists(file)
                    ? Optional.of(JsonMapper.shared().readValue(file, type))
                    : Optional.empty();
        } catch (JacksonException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.CORRUPT,
                    "%s is corrupt: the local provider cannot parse this state file. Repair its JSON, or restore it from a copy"
                            .formatted(file));
        }
    }

    private static boolean write(Path folder, Object state) {
        DurableFiles.make(folder);
        DurableFiles.write(folder.resolve(STATE), JsonMapper.shared().writeValueAsBytes(state));
        return true;
    }

    private static boolean isLocked(Path folder) {
        try (var _ = FolderLock.take(folder)) {
            return false;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.LOCKED) {
                throw e;
            }
            return true;
        }
    }

    private boolean runs(InstanceId id) {
        return OWN.containsKey(id) || isLocked(folder(id));
    }

    @Override
    public List<Machine> machines() {
        return exclusively(() ->
                DurableFiles.names(root.resolve("machines")).stream()
                        .filter(InstanceId::matches)
                        .map(InstanceId::new)
                        .flatMap(id -> machine(id).stream())
                        .toList());
    }

    private Optional<Machine> machine(InstanceId id) {
        return read(folder(id), Registration.class)
                .map(each ->
                        new Machine(
                                id,
                                "process " + each.pid(),
                                each.zone(),
                                !runs(id),
                                each.wantsEmptyVolume(),
                                lease(id)));
    }

    private Instant lease(InstanceId id) {
        try {
            return Instant.parse(Files.readString(folder(id).resolve(LEASE)));
        } catch (IOException | DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    /** Takes no lock, because a process that is paused would keep it. */
    @Override
    public void renew(InstanceId id, Instant lease) {
        DurableFiles.write(
                folder(id).resolve(LEASE), lease.toString().getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public List<Disk> disks() {
        return DurableFiles.names(root.resolve("volumes")).stream()
                .filter(VolumeId::matches)
                .flatMap(name -> disk(new VolumeId(name)).stream())
                .toList();
    }

    @Override
    public Optional<Disk> disk(VolumeId id) {
        return read(folder(id), State.class)
                .map(each ->
                        new Disk(
                                id,
                                folder(id).resolve("data").toString(),
                                each.zone(),
                                each.gibibytes(),
                                each.epoch(),
                                each.holder().map(InstanceId::new)));
    }

    private static long started(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    @Override
    public void register(InstanceId id, Optional<String> zone, boolean wantsEmptyVolume) {
        ProcessHandle self = ProcessHandle.current();
        exclusively(() -> {
            registered
                    .filter(old -> !old.equals(id))
                    .ifPresent(old -> {
                        DurableFiles.delete(folder(old));
                        Objects.requireNonNull(OWN.remove(old)).close();
                    });
            registered = Optional.of(id);
            OWN.computeIfAbsent(id, _ -> FolderLock.take(folder(id)));
            DurableFiles.delete(folder(id).resolve(LEASE));
            return write(
                    folder(id),
                    new Registration(
                            self.pid(), started(self), zone.orElse("local"), wantsEmptyVolume));
        });
    }

    @Override
    public boolean stop(InstanceId machine, boolean isForced) {
        // the start time tells it from a later one with its number
        read(folder(machine), Registration.class)
                .flatMap(known ->
                        ProcessHandle.of(known.pid())
                                .filter(process ->
                                        Math.abs(started(process) - known.startMillis())
                                                < START_TOLERANCE_MILLIS))
                .ifPresent(isForced ? ProcessHandle::destroyForcibly : ProcessHandle::destroy);
        return exclusively(() -> !runs(machine));
    }

    @Override
    public boolean create(VolumeId id, String zone, int gibibytes) {
        return exclusively(() ->
                disk(id).isPresent()
                        || write(folder(id), new State(zone, gibibytes, 0, Optional.empty())));
    }

    @Override
    public boolean attach(VolumeId id, InstanceId machine, long epoch) {
        return exclusively(() -> {
            Disk disk = require(id);
            disk.checkAttach(machine, epoch);
            return write(
                    folder(id),
                    new State(disk.zone(), disk.gibibytes(), epoch, Optional.of(machine.value())));
        });
    }

    @Override
    public boolean detach(VolumeId id, InstanceId machine) {
        return exclusively(() -> {
            Disk disk = require(id);
            if (!disk.isOn(machine)) {
                return true;
            }
            if (runs(machine) || isLocked(Path.of(disk.handle()))) {
                throw HedgerowException.of(Failure.LOCKED, "a process still uses " + disk.handle());
            }
            return write(
                    folder(id),
                    new State(disk.zone(), disk.gibibytes(), disk.epoch(), Optional.empty()));
        });
    }

    @Override
    public boolean grow(VolumeId id, int gibibytes) {
        return exclusively(() -> {
            Disk disk = require(id);
            return write(
                    folder(id),
                    new State(
                            disk.zone(),
                            Math.max(gibibytes, disk.gibibytes()),
                            disk.epoch(),
                            disk.holder().map(InstanceId::value)));
        });
    }

    private Path snapshotFolder(VolumeId id) {
        return root.resolve("snapshots").resolve(id.value());
    }

    @Override
    public List<Disk.Snapshot> snapshots() {
        var all = new ArrayList<Disk.Snapshot>();
        for (Disk disk : disks()) {
            for (String name : DurableFiles.names(snapshotFolder(disk.id()))) {
                Path place = snapshotFolder(disk.id()).resolve(name);
                if (!name.startsWith(".")) {
                    all.add(
                            new Disk.Snapshot(
                                    disk.id(),
                                    name,
                                    place.toString(),
                                    Instant.ofEpochMilli(place.toFile().lastModified()),
                                    "completed"));
                }
            }
        }
        return all;
    }

    @Override
    public void snapshot(VolumeId id, String name, Consumer<Path> backup) {
        Path target = snapshotFolder(id).resolve(name);
        Path partial = target.resolveSibling(".partial");
        if (Files.exists(target)) {
            return;
        }
        try {
            DurableFiles.delete(partial);
            DurableFiles.make(partial);
            backup.accept(partial);
            Platform.rename(partial, target);
            Platform.sync(snapshotFolder(id));
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "The snapshot %s cannot be written".formatted(target));
        } finally {
            DurableFiles.delete(partial);
        }
    }

    @Override
    public void deleteSnapshot(VolumeId id, String name) {
        DurableFiles.delete(snapshotFolder(id).resolve(name));
    }

    @Override
    public Optional<Path> mount(Disk disk, Path place, boolean mayFormat) {
        return Optional.of(Path.of(disk.handle()));
    }

    @Override
    public boolean fill(Disk disk) {
        return true;
    }

    @Override
    public OptionalLong quota(VolumeId id) {
        return OptionalLong.of((long) require(id).gibibytes() << 30);
    }
}
