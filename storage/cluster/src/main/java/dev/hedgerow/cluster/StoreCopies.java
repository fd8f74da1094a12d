package dev.hedgerow.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives copies of this server's store to other servers. A copy is a backup, whose files the other
 * server reads in parts. One copy for each server exists at a time, and is deleted at the end or
 * after some minutes without a request.
 */
final class StoreCopies {
    static final String SERVICE = "store-image";

    /** The size of a part. */
    static final int PART_BYTES = 4 << 20;

    static final Duration IDLE_MAX = Duration.ofMinutes(5);

    /** The logs are held for this time longer than twice the time that a copy has taken. */
    private static final Duration HOLD_MIN = Duration.ofSeconds(30);

    private static final Duration HOLD_INTERVAL = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Store store;
    private final Path folder;
    private final Consumer<Duration> holdLogs;
    private final Environment environment;
    private final Clock clock;

    /** One backup is made at a time, because it reads the whole store. */
    private final ReentrantLock backups = new ReentrantLock();

    private final Map<InstanceId, Copy> open = new ConcurrentHashMap<>();

    /**
     * @param folder for the copies; on the disk of the store they need no space
     * @param holdLogs makes the members keep their newer entries for some time, without blocking
     */
    StoreCopies(Store store, Path folder, Consumer<Duration> holdLogs, Environment environment) {
        this.store = store;
        this.folder = folder;
        this.holdLogs = holdLogs;
        this.environment = environment;
        clock = environment.clock();
    }

    /** What the other server wants. */
    enum Kind {
        BEGIN,

        /** The answer is empty until the backup is complete, which takes long for a large store. */
        CONTENT,
        READ,
        END
    }

    /**
     * A request for a copy.
     *
     * @param file of a part
     * @param offset of a part in the file
     */
    record Request(Kind kind, String file, long offset) {}

    /** The names of all files with their sizes. */
    record Content(Map<String, Long> files) {
        Content {
            files = new TreeMap<>(files);
        }
    }

    /** Answers the requests of other servers. */
    void serve(PeerTransport transport) {
        transport.serve(
                SERVICE, (from, request) -> answer(from, Json.read(request, Request.class)));
    }

    private byte[] answer(InstanceId from, Request request) {
        switch (request.kind()) {
            case BEGIN -> begin(from);
            case CONTENT -> {
                return requested(from).content().map(Json::write).orElse(new byte[0]);
            }
            case READ -> {
                return read(requested(from).files, request);
            }
            case END -> Optional.ofNullable(open.remove(from)).ifPresent(Copy::end);
        }
        return new byte[0];
    }

    private void begin(InstanceId member) {
        var copy = new Copy(member);
        Optional.ofNullable(open.put(member, copy)).ifPresent(Copy::end);
        copy.renew();
        environment.threads().startDedicated("store-copy", copy::run);
    }

    private Copy requested(InstanceId member) {
        Copy copy = open.get(member);
        if (copy == null) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "The database copy that the member %1$s was downloading is no longer available; restart %1$s to request a new copy"
                            .formatted(member));
        }
        copy.renew();
        return copy;
    }

    /** One copy. Its thread makes the files and deletes them. */
    private final class Copy {
        private final InstanceId member;
        private final Path files = folder.resolve(new Ids(environment).body());
        private final long begun = clock.nanos();
        private final CompletableFuture<Content> made = new CompletableFuture<>();
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition ended = lock.newCondition();
        private volatile boolean hasEnded;
        private volatile Deadline idle = clock.deadline(IDLE_MAX);
        private volatile Deadline nextHold = clock.deadline(Duration.ZERO);

        Copy(InstanceId member) {
            this.member = member;
        }

        void renew() {
            idle = clock.deadline(IDLE_MAX);
            if (nextHold.passed(clock)) {
                nextHold = clock.deadline(HOLD_INTERVAL);
                // the other server restores the copy, and then applies what was written meanwhile
                holdLogs.accept(HOLD_MIN.plusNanos(2 * (clock.nanos() - begun)));
            }
        }

        Optional<Content> content() {
            if (made.isCompletedExceptionally()) {
                throw HedgerowException.causedBy(
                        made.exceptionNow(),
                        Failure.UNAVAILABLE,
                        "The other server could not make a copy of its database for this member: %s"
                                .formatted(made.exceptionNow().getMessage()));
            }
            return made.isDone() ? Optional.of(made.join()) : Optional.empty();
        }

        void run() {
            try {
                make();
                awaitEnd();
            } finally {
                open.remove(member, this);
                DurableFiles.delete(files);
            }
        }

        private void make() {
            backups.lock();
            try {
                if (!hasEnded) {
                    DurableFiles.make(folder);
                    var _ = store.backup(files);
                    made.complete(StoreCopies.content(files));
                }
            } catch (RuntimeException e) {
                made.completeExceptionally(e);
            } finally {
                backups.unlock();
            }
        }

        private void awaitEnd() {
            lock.lock();
            try {
                while (!hasEnded && !idle.passed(clock)) {
                    clock.await(lock, ended, idle.left(clock));
                }
            } finally {
                lock.unlock();
            }
        }

        void end() {
            lock.lock();
            try {
                hasEnded = true;
                ended.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private static Content content(Path copy) {
        var files = new TreeMap<String, Long>();
        try (Stream<Path> all = Files.walk(copy)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(copy.relativize(file).toString(), Files.size(file));
            }
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "%s could not be read".formatted(copy));
        }
        return new Content(files);
    }

    private static byte[] read(Path copy, Request request) {
        Path file = copy.resolve(request.file()).normalize();
        if (!file.startsWith(copy)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Internal error, please report it: a member requested %s, which is outside the database copy prepared for it"
                            .formatted(file));
        }
        try (var channel = FileChannel.open(file)) {
            long left = channel.size() - request.offset();
            var part = ByteBuffer.allocate(Math.clamp(left, 0, PART_BYTES));
            while (part.hasRemaining()
                    && channel.read(part, request.offset() + part.position()) >= 0) {
                // a read can return less than requested
            }
            return part.array();
        } catch (IOException e) {
            // INPUT_OUTPUT would make the other server blame its own disk
            throw HedgerowException.causedBy(
                    e, Failure.UNAVAILABLE, "The other server could not read %s".formatted(file));
        }
    }

    /** Copies the store of another server into a new folder, as a backup. */
    static void fetch(PeerTransport transport, InstanceId source, Path target, Clock clock) {
        var copy = new RemoteCopy(transport, source);
        var _ = copy.request(Kind.BEGIN, "", 0);
        try (copy) {
            copy.awaitContent(clock).files().forEach((name, size) -> copy.read(name, size, target));
        }
    }

    private record RemoteCopy(PeerTransport transport, InstanceId source) implements AutoCloseable {
        private static final Duration TIMEOUT = Duration.ofSeconds(30);

        Content awaitContent(Clock clock) {
            while (true) {
                byte[] answer = request(Kind.CONTENT, "", 0);
                if (answer.length > 0) {
                    return Json.read(answer, Content.class);
                }
                clock.sleep(POLL);
            }
        }

        @Override
        public void close() {
            try {
                var _ = request(Kind.END, "", 0);
            } catch (HedgerowException _) {
                // the other server deletes an unused copy
            }
        }

        byte[] request(Kind kind, String file, long offset) {
            return transport.request(
                    source, SERVICE, Json.write(new Request(kind, file, offset)), TIMEOUT);
        }

        void read(String name, long size, Path target) {
            Path file = target.resolve(name).normalize();
            if (!file.startsWith(target)) {
                throw HedgerowException.of(
                        Failure.CORRUPT,
                        "Cannot copy the database: the member %s sent a file path outside of the copy. Please report this internal error"
                                .formatted(source));
            }
            DurableFiles.make(file.resolveSibling(""));
            try (var out = Files.newOutputStream(file)) {
                for (long offset = 0; offset < size; ) {
                    byte[] part = request(Kind.READ, name, offset);
                    if (part.length == 0) {
                        throw HedgerowException.of(
                                Failure.CORRUPT,
                                "Cannot copy the database: the file %s from the member %s is shorter than expected; check that member's disk"
                                        .formatted(name, source));
                    }
                    out.write(part);
                    offset += part.length;
                }
            } catch (IOException e) {
                throw HedgerowException.ofFile(e, "%s could not be written".formatted(file));
            }
        }
    }
}
