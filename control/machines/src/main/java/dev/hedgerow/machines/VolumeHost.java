package dev.hedgerow.machines;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The start of a server whose data is on a volume. Its own directory has only its id, and the id
 * under which it last used a volume.
 */
public final class VolumeHost {
    private static final System.Logger LOG = System.getLogger(VolumeHost.class.getName());

    private static final Duration RENEWAL = Duration.ofSeconds(10);
    private static final Duration LEASE = RENEWAL.multipliedBy(3);

    /** Longer than a replacement and its retries wait for the server. */
    private static final Duration START_MAX = Duration.ofHours(1);

    private final Provider provider;
    private final Path folder;
    private final Environment environment;
    private final InstanceId id;
    private final boolean wantsEmptyVolume;

    /**
     * @param isNew whether it may have no data yet
     */
    public record Mount(Disk disk, Path data, boolean isNew) {}

    /**
     * Registers this machine. One whose volume went to another is retired in that cell, so it
     * becomes a spare with a new id.
     *
     * @param folder locked by the caller
     */
    public VolumeHost(
            Provider provider,
            Path folder,
            Optional<String> zone,
            boolean hasCellToken,
            Environment environment) {
        this.provider = provider;
        this.folder = folder;
        this.environment = environment;
        Optional<InstanceId> used = read(folder.resolve("used"));
        wantsEmptyVolume = hasCellToken && used.isEmpty();
        id = registerWithRetries(zone, used);
        // only now is it a spare, so nobody chooses a retired id
        renew();
    }

    /** Retries while the provider is unavailable, for at most {@link #START_MAX}. */
    private InstanceId registerWithRetries(Optional<String> zone, Optional<InstanceId> used) {
        Clock clock = environment.clock();
        for (Deadline end = clock.deadline(START_MAX); ; clock.sleep(Poll.interval(provider))) {
            try {
                return register(zone, used);
            } catch (HedgerowException e) {
                if (e.failure() != Failure.UNAVAILABLE || end.passed(clock)) {
                    throw e;
                }
                LOG.log(System.Logger.Level.WARNING, e.getMessage());
            }
        }
    }

    private InstanceId register(Optional<String> zone, Optional<InstanceId> used) {
        InstanceId chosen =
                read(folder.resolve("instance")).orElseGet(new Ids(environment)::instance);
        write("instance", chosen);
        // from here on no volume is taken from this id, so the next answer stays true
        provider.register(chosen, zone, wantsEmptyVolume);
        if (used.equals(Optional.of(chosen)) && provider.disksOf(chosen).isEmpty()) {
            chosen = new Ids(environment).instance();
            write("instance", chosen);
            provider.register(chosen, zone, false);
        }
        return chosen;
    }

    private void renew() {
        try {
            provider.renew(id, environment.clock().instant().plus(LEASE));
        } catch (HedgerowException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The lease of this instance was not renewed: {0}",
                    e.getMessage());
        }
    }

    /** Renews the lease in the background, so that a slow start is not taken for a hanging one. */
    public void renewWhileStarting() {
        Clock clock = environment.clock();
        Deadline end = clock.deadline(START_MAX);
        var _ =
                environment
                        .threads()
                        .startDedicated(
                                "instance-lease",
                                () -> {
                                    for (; !end.passed(clock); clock.sleep(RENEWAL)) {
                                        renew();
                                    }
                                });
    }

    public InstanceId id() {
        return id;
    }

    private static Optional<InstanceId> read(Path file) {
        try {
            return Files.exists(file)
                    ? Optional.of(new InstanceId(Files.readString(file)))
                    : Optional.empty();
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s cannot be read".formatted(file));
        }
    }

    private void write(String name, InstanceId value) {
        DurableFiles.write(folder.resolve(name), value.value().getBytes(StandardCharsets.US_ASCII));
    }

    public boolean wantsEmptyVolume() {
        return wantsEmptyVolume;
    }

    /**
     * Waits for a volume, and mounts it.
     *
     * @throws HedgerowException WRONG_STATE if it has several
     */
    public Mount await() {
        Clock clock = environment.clock();
        Deadline renewal = clock.deadline(RENEWAL);
        while (true) {
            try {
                List<Disk> disks = provider.disksOf(id);
                if (disks.size() > 1) {
                    throw HedgerowException.of(Failure.WRONG_STATE, Inventory.several(id, disks));
                }
                Optional<Mount> mount = disks.stream().findFirst().flatMap(this::mount);
                if (mount.isPresent()) {
                    return mount.get();
                }
                if (renewal.passed(clock)) {
                    renew();
                    renewal = clock.deadline(RENEWAL);
                }
            } catch (HedgerowException e) {
                if (e.failure() != Failure.UNAVAILABLE) {
                    throw e;
                }
                LOG.log(System.Logger.Level.WARNING, e.getMessage());
            }
            clock.sleep(Poll.interval(provider));
        }
    }

    private Optional<Mount> mount(Disk disk) {
        boolean isNew = wantsEmptyVolume && disk.epoch() <= 1;
        return provider.mount(disk, folder.resolve("volume"), isNew)
                .map(data -> new Mount(disk, data, isNew));
    }

    /** Call it before the store opens. This machine never formats a volume afterwards. */
    public void markUsed() {
        write("used", id);
    }

    /** Whether a directory is that of such a machine. */
    public static boolean owns(Path folder) {
        return Files.isRegularFile(folder.resolve("instance"));
    }
}
