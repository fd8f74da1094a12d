package dev.hedgerow.cluster.upkeep;

import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.raft.RatisGroups;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Keeps addresses, keys and the format of a running member current. Addresses have their own
 * thread, because the store can wait for them.
 */
public final class Upkeep implements AutoCloseable {
    /** The rows of a cluster. */
    public static final Subspace ROWS = new Subspace(25, "cluster");

    private static final System.Logger LOG = System.getLogger(Upkeep.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration KEY_CHECK = Duration.ofMinutes(10);

    private final RatisGroups groups;
    private final AddressBook addresses;
    private final Formats formats;
    private final KeyRotation keys;
    private final Store.Watch watch;
    private final Environment environment;
    private volatile boolean isClosed;

    public Upkeep(
            Path folder,
            Store store,
            RatisGroups groups,
            AddressBook addresses,
            KeyRotation.Holder key,
            Environment environment) {
        this.groups = groups;
        this.addresses = addresses;
        this.environment = environment;
        formats = new Formats(folder, store, groups.transport());
        keys = new KeyRotation(store, groups, key, environment.clock());
        watch = store.watch(KeyRange.all(ROWS));
    }

    public Formats formats() {
        return formats;
    }

    public KeyRotation keys() {
        return keys;
    }

    /**
     * @param failed called if this release does not support the cluster's format
     */
    public void start(Consumer<HedgerowException> failed) {
        addresses.serve(groups.transport());
        formats.serve();
        keys.serve();
        environment.threads().start("cluster-addresses", this::spreadAddresses);
        environment.threads().start("cluster-upkeep", () -> followRows(failed));
    }

    private void spreadAddresses() {
        while (!isClosed) {
            attempt(() ->
                    groups.system().replicas().stream()
                            .filter(addresses::hasNewsFor)
                            .forEach(member ->
                                    attempt(() -> addresses.exchange(groups.transport(), member))));
            environment.clock().sleep(INTERVAL);
        }
    }

    private void followRows(Consumer<HedgerowException> failed) {
        Deadline keyCheck = environment.clock().deadline(KEY_CHECK);
        boolean isStale = true;
        while (!isClosed) {
            try {
                if (isStale) {
                    keys.refuseReplacedKeys();
                    formats.refresh();
                    isStale = false;
                }
            } catch (HedgerowException e) {
                if (e.failure() == Failure.INVALID_CONFIGURATION) {
                    failed.accept(e);
                }
            }
            if (keyCheck.passed(environment.clock())) {
                keyCheck = environment.clock().deadline(KEY_CHECK);
                attempt(keys::rotateIfDue);
            }
            isStale |= watch.await(INTERVAL);
        }
    }

    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (HedgerowException e) {
            LOG.log(Level.DEBUG, "A member maintenance step failed; retrying later", e);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        watch.close();
    }
}
