package dev.hedgerow.uploads;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The imports that this server has files for. Each belongs to the token that began it.
 *
 * <p>An import ends when its token or session does, after half an hour without a request, and when
 * the token begins too many others while it is idle.
 */
final class ImportFolders {
    private static final Duration IDLE_MAX = Duration.ofMinutes(30);
    private static final Duration CHECK = Duration.ofMinutes(1);

    /** An import that has waited no longer is between two requests, and is not replaced. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    private static final int OWNED_MAX = 4;

    /** A token whose imports are all running gets more, up to this many. */
    private static final int RUNNING_MAX = 16;

    private static final int ALL_MAX = 32;

    private final Path root;
    private final Environment environment;
    private final Clock clock;
    private final Ids ids;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** The oldest one first. */
    private final Map<Key, ImportFolder> folders = new LinkedHashMap<>();

    private final FairShare pool = new FairShare(ALL_MAX, RUNNING_MAX);

    private record Key(String token, String id) {}

    /**
     * @param root a folder that is empty when the server starts
     */
    ImportFolders(Path root, Environment environment) {
        this.root = root;
        this.environment = environment;
        this.clock = environment.clock();
        this.ids = new Ids(environment);
    }

    /**
     * The folder of an import, which the first file creates.
     *
     * @param isValid whether the token is still valid
     */
    public ImportFolder open(String token, String id, BooleanSupplier isValid) {
        List<ImportFolder> replaced = new ArrayList<>();
        lock.lock();
        try {
            var key = new Key(token, id);
            ImportFolder known = folders.get(key);
            if (known != null) {
                return known;
            }
            List<Key> own = folders.keySet().stream().filter(k -> k.token().equals(token)).toList();
            Optional<Key> idle =
                    own.stream()
                            .filter(each ->
                                    Objects.requireNonNull(folders.get(each)).isLeft(PAUSE_MAX))
                            .findFirst();
            if (own.size() >= OWNED_MAX && idle.isPresent()) {
                replaced.add(folders.remove(idle.get()));
            } else {
                pool.take(token, 1)
                        .ifPresent(refusal -> {
                            throw HedgerowException.of(
                                    Failure.OVERLOADED,
                                    "The limit of %d concurrent imports for %s is reached: try again later"
                                            .formatted(refusal.limit(), refusal.whose()));
                        });
            }
            if (folders.isEmpty()) {
                var _ = environment.threads().start("imports", this::endIdle);
            }
            var created =
                    new ImportFolder(root.resolve("import-" + ids.body()), token, clock, isValid);
            folders.put(key, created);
            return created;
        } finally {
            lock.unlock();
            replaced.forEach(ImportFolder::close);
        }
    }

    /**
     * The folder of an import that has files.
     *
     * @throws HedgerowException NOT_FOUND if the import has ended; the caller sends the files again
     */
    public ImportFolder find(String token, String id) {
        lock.lock();
        try {
            ImportFolder found = folders.get(new Key(token, id));
            if (found == null) {
                throw ImportFolder.missing();
            }
            return found;
        } finally {
            lock.unlock();
        }
    }

    /** Cancels what the import does, waits for the end of it, and deletes the files. */
    public void end(String token, String id) {
        ImportFolder ended;
        lock.lock();
        try {
            ended = folders.remove(new Key(token, id));
            pool.give(token, ended == null ? 0 : 1);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (ended != null) {
            ended.close();
        }
    }

    /** Ends idle imports as long as there are any. */
    private void endIdle() {
        boolean continues = true;
        while (continues) {
            List<ImportFolder> idle = new ArrayList<>();
            lock.lock();
            try {
                var _ = clock.await(lock, changed, CHECK);
                for (var all = folders.entrySet().iterator(); all.hasNext(); ) {
                    var each = all.next();
                    if (each.getValue().isLeft(IDLE_MAX)) {
                        idle.add(each.getValue());
                        pool.give(each.getKey().token(), 1);
                        all.remove();
                    }
                }
                continues = !folders.isEmpty();
            } finally {
                lock.unlock();
            }
            idle.forEach(ImportFolder::close);
        }
    }
}
