package dev.hedgerow.store.purge;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.gc.GarbageCollector;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.purge.StepRequest.Answer;
import dev.hedgerow.store.replica.Replica;
import dev.hedgerow.store.version.Scopes;
import dev.hedgerow.store.version.VersionScan;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the versions of this replica, and drives compactions and purges on all members. */
public final class StoredVersions implements Store.Versions {
    private static final System.Logger LOG = System.getLogger("dev.hedgerow.store");
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Store store;
    private final Storage storage;
    private final Replica replica;
    private final VersionScan scan;
    private final ReplicaPurge here;
    private final Members members;
    private final Environment environment;

    public StoredVersions(
            Store store,
            GarbageCollector.Parts parts,
            GarbageCollector collector,
            Members members,
            Environment environment) {
        this.store = store;
        this.members = members;
        this.environment = environment;
        storage = parts.storage();
        replica = parts.replica();
        scan = new VersionScan(storage, replica.loads());
        here = new ReplicaPurge(store, parts, collector, members, environment);
        members.serve(request ->
                new MessageWriter().text(here.poll(StepRequest.decode(request)).name()).message());
    }

    @Override
    public long bytes(KeyRange keys) {
        return storage.bytes(
                StorageFormat.beforeVersions(keys.from().bytes()),
                StorageFormat.atBound(keys.to().bytes()));
    }

    @Override
    public Store.Usage usage(KeyRange keys) {
        return scan.usage(keys);
    }

    @Override
    public Iterable<Store.Version> scan(KeyRange keys, CommitTimestamp upTo) {
        return scan.scan(keys, upTo);
    }

    @Override
    public void onPurge(Predicate<List<KeyRange>> remove) {
        here.onPurge(remove);
    }

    @Override
    public CommitTimestamp settle(Consumer<String> waiting) {
        CommitTimestamp upTo;
        try (var now = store.snapshot()) {
            upTo = now.stamp();
        }
        if (!replica.state().hasOneGroup()) {
            var _ = onAll(request(PurgeStep.FLUSH, List.of()), members.others(), waiting);
        }
        return upTo;
    }

    @Override
    public List<InstanceId> compact(KeyRange keys, Consumer<String> waiting) {
        Scopes.advance(store, keys);
        StepRequest request = request(PurgeStep.COMPACT, List.of(keys));
        while (here.poll(request) == Answer.RUNNING) {
            waiting.accept("this server");
        }
        var silent = new ArrayList<InstanceId>();
        for (InstanceId member : members.others()) {
            Optional<Answer> answer = ask(member, request);
            while (answer.equals(Optional.of(Answer.RUNNING))) {
                waiting.accept(member.value());
                answer = ask(member, request);
            }
            if (answer.isEmpty()) {
                silent.add(member);
            }
        }
        return silent;
    }

    /**
     * A log is truncated only when all members have applied it, so none falls behind. A server that
     * joins later with an older copy cannot continue from the logs, and copies the store again.
     */
    @Override
    public List<InstanceId> purge(List<KeyRange> ranges, Consumer<String> waiting) {
        while (true) {
            List<InstanceId> others = members.others();
            StepRequest clean = request(PurgeStep.CLEAN, ranges);
            if (onAll(clean, others, waiting)
                    && truncate(clean.purge(), others, waiting)
                    && others.containsAll(members.others())) {
                return Stream.concat(members.self().stream(), others.stream()).toList();
            }
            pause("the members to change", waiting);
        }
    }

    private boolean truncate(long purge, List<InstanceId> others, Consumer<String> waiting) {
        // every copy from before the cleaning ends before this entry
        members.appendToAllGroups();
        if (!onAll(new StepRequest(purge, PurgeStep.ROLL, List.of()), others, waiting)) {
            return false;
        }
        // the position of a store must be after the end of the rolled logs
        members.appendToAllGroups();
        return onAll(new StepRequest(purge, PurgeStep.FLUSH, List.of()), others, waiting)
                && onAll(new StepRequest(purge, PurgeStep.TRUNCATE, List.of()), others, waiting);
    }

    private StepRequest request(PurgeStep step, List<KeyRange> ranges) {
        return new StepRequest(environment.random().nextLong(), step, ranges);
    }

    /**
     * Runs a step here and on the others, as long as they are members. False if one has lost it.
     */
    private boolean onAll(StepRequest request, List<InstanceId> others, Consumer<String> waiting) {
        Answer own;
        while ((own = here.poll(request)) == Answer.RUNNING) {
            waiting.accept("this server");
        }
        var open = new ArrayList<>(others);
        while (own == Answer.DONE && !open.isEmpty()) {
            for (InstanceId member : List.copyOf(open)) {
                Answer answer = ask(member, request).orElse(Answer.RUNNING);
                if (answer == Answer.LOST) {
                    return false;
                }
                if (answer == Answer.DONE || !members.others().contains(member)) {
                    open.remove(member);
                }
            }
            if (!open.isEmpty()) {
                pause(
                        open.stream().map(InstanceId::value).collect(Collectors.joining(", ")),
                        waiting);
            }
        }
        return own == Answer.DONE;
    }

    /** Empty if the member is down, or its step has failed. */
    private Optional<Answer> ask(InstanceId member, StepRequest request) {
        try {
            return Optional.of(
                    Answer.valueOf(
                            new MessageReader(members.request(member, request.encode())).text()));
        } catch (HedgerowException e) {
            LOG.log(
                    e.failure().kind() == Failure.Kind.UNAVAILABLE ? Level.DEBUG : Level.WARNING,
                    "{0} has not cleaned its files: {1}",
                    member,
                    e.getMessage());
            return Optional.empty();
        }
    }

    private void pause(String reason, Consumer<String> waiting) {
        storage.check();
        waiting.accept(reason);
        environment.clock().sleep(RETRY);
    }
}
