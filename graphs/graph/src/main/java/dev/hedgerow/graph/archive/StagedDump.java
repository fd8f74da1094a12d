package dev.hedgerow.graph.archive;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.merge.Merger;
import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.HiddenMarks;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The versions of a dump, under a new graph id and with their own timestamps. */
public final class StagedDump extends StagedGraph {
    /** A dump from a machine whose clock is ahead by so much is loaded after a wait. */
    private static final Duration AHEAD_MAX = Duration.ofSeconds(10);

    /** The versions of one type that are kept to check rows. */
    private static final int TYPE_VERSIONS_MAX = 100_000;

    /** Beyond so many, a version that only adds properties to the last one is not kept. */
    private static final int ADDITIVE_VERSIONS_MAX = 1_000;

    private final List<DumpPart> attachments;
    private final CommitTimestamp upTo;
    private final Map<Key, CommitTimestamp> protections = new TreeMap<>();
    private int newestSchema;

    /** The codecs of each type in its versions, the newest first. */
    private final Map<Integer, List<RowMapper>> types = new HashMap<>();

    private @Nullable BranchRecord main;
    private @Nullable Key lastKey;
    private CommitTimestamp lastCommit = CommitTimestamp.MAX;
    private @Nullable CommitTimestamp created;
    private Store.@Nullable Scope scope;
    private boolean isUnlisted;
    private boolean hasHashKey;

    private StagedDump(GraphContext context, List<DumpPart> attachments, CommitTimestamp upTo) {
        super(
                context,
                Stream.concat(
                                Stream.of(context.keys()),
                                attachments.stream().map(each -> KeyRange.below(each.prefix())))
                        .toList());
        this.attachments = attachments;
        this.upTo = upTo;
    }

    /** See {@code Graphs.stageDump}. */
    public static StagedDump of(
            GraphContext context, InputStream dump, List<DumpPart> attachments) {
        var input = new DumpLines.Input(dump);
        CommitTimestamp upTo = input.header();
        // commit ids are timestamps, so later commits must get later ones
        Duration ahead = Duration.between(context.store().time(), upTo.instant().plusMillis(2));
        if (ahead.compareTo(AHEAD_MAX) > 0) {
            throw input.refusal(
                    "its timestamp %s is later than this server's time (check the clocks of this server and the one that wrote the dump)"
                            .formatted(upTo.instant()));
        }
        if (ahead.isPositive()) {
            context.environment().clock().sleep(ahead);
        }
        var staged = new StagedDump(context, attachments, upTo);
        staged.fill(() -> staged.read(input));
        return staged;
    }

    private void read(DumpLines.Input input) {
        for (var page = input.page(); page.isPresent(); page = input.page()) {
            int index = 0;
            try {
                Tuple records = Tuple.decode(page.get());
                for (; index < records.size(); index++) {
                    add(records.tuple(index));
                }
            } catch (RuntimeException e) {
                if (e instanceof HedgerowException known
                        && !List.of(
                                        Failure.INVALID_REQUEST,
                                        Failure.CORRUPT,
                                        Failure.SCHEMA_INVALID)
                                .contains(known.failure())) {
                    throw e;
                }
                HedgerowException refusal =
                        input.refusal(
                                "its record %,d is invalid (%s)"
                                        .formatted(index + 1, e.getMessage()));
                refusal.addSuppressed(e);
                throw refusal;
            }
        }
        if (created == null || scope == null) {
            throw input.refusal("the branch 'main' or the retention setting is missing");
        }
        if (!hasHashKey) {
            throw input.refusal("it lacks the hash key of the graph");
        }
    }

    private void add(Tuple record) {
        switch (record.string(0)) {
            case DumpWriter.GRAPH ->
                    addVersion(
                            key(DumpWriter.GRAPH, record.bytes(1)),
                            past(record.stamp(2)),
                            record.isNull(3) ? Optional.empty() : Optional.of(record.bytes(3)));
            case DumpWriter.ROW -> {
                var row = new Entry(key(record.string(1), record.bytes(2)), record.bytes(3), upTo);
                attachment(record.string(1)).check().accept(row);
                load.put(row.key(), row.value());
            }
            case DumpWriter.PROTECTION -> {
                require(
                        protections.size() < Store.Scope.COPIED_PROTECTIONS_MAX,
                        "too many protections");
                protections.put(key(record.string(1), record.bytes(2)), past(record.stamp(3)));
            }
            case DumpWriter.HIDDEN -> hide(HiddenMarks.strings(record.tuple(1)));
            case DumpWriter.SCOPE -> {
                require(record.isNull(1) || record.number(1) >= 0, "a negative retention");
                scope =
                        new Store.Scope(
                                context.keys(),
                                record.isNull(1)
                                        ? Optional.empty()
                                        : Optional.of(Duration.ofMillis(record.number(1))),
                                past(record.stamp(2)));
            }
            default -> require(false, "an unknown kind");
        }
    }

    private DumpPart attachment(String name) {
        return attachments.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("an unknown part"));
    }

    /** A key of the new graph, whatever the dump says. */
    private Key key(String part, byte[] suffix) {
        Key prefix =
                part.equals(DumpWriter.GRAPH) ? context.keys().from() : attachment(part).prefix();
        Key key = prefix.with(suffix, 0, suffix.length);
        require(
                KeyRange.below(prefix).contains(key) && key.tuple().size() > prefix.tuple().size(),
                "a key outside of the graph");
        return key;
    }

    private CommitTimestamp past(CommitTimestamp at) {
        require(!at.isAfter(upTo), "a timestamp after that of the dump");
        return at;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    private void addVersion(Key key, CommitTimestamp commit, Optional<byte[]> value) {
        int order = lastKey == null ? 1 : key.compareTo(lastKey);
        // a transaction can overwrite a row of the load that it publishes
        if (order == 0 && commit.equals(lastCommit)) {
            return;
        }
        require(order > 0 || (order == 0 && lastCommit.isAfter(commit)), "out of order");
        lastKey = key;
        lastCommit = commit;
        value.map(bytes -> new Entry(key, bytes, commit))
                .ifPresent(entry -> {
                    if (key.tuple().get(1) instanceof String kind) {
                        checkCatalog(kind, entry);
                    } else if (Layer.isRow(entry)) {
                        checkBranch(entry);
                    }
                });
        load.putVersion(key, commit, value);
    }

    private void checkCatalog(String kind, Entry entry) {
        Tuple key = entry.key().tuple();
        switch (kind) {
            case "v" -> {
                var rows = new RowMapper(Schemas.decode(entry.tuple()));
                require(
                        rows.schema().version() == key.number(2)
                                && key.number(2) <= newestSchema + 1,
                        "a schema with a wrong number");
                newestSchema = rows.schema().version();
                rows.stored().forEach(type -> addType(type.type(), rows));
            }
            case "hk" -> {
                var _ = new HashKey(entry.tuple().number(0), entry.tuple().number(1));
                hasHashKey |= key.size() == 2;
            }
            case "bf" -> past(entry.tuple().stamp(2));
            case "b", "g" -> {
                var branch = BranchRecord.decode(BranchName.checked(key.string(2)), entry.tuple());
                branch.fork().ifPresent(fork -> past(fork.base().upTo()));
                if (kind.equals("b") && branch.name().equals(Branch.MAIN)) {
                    created = past(branch.created());
                    // the newest version comes first
                    main = main == null ? branch : main;
                }
            }
            default -> {}
        }
    }

    private void addType(EntityType type, RowMapper rows) {
        List<RowMapper> known = types.computeIfAbsent(type.number(), _ -> new ArrayList<>());
        EntityType last =
                known.isEmpty()
                        ? null
                        : known.getFirst().schema().find(type.number()).orElseThrow();
        if (last == null
                || !(known.size() < ADDITIVE_VERSIONS_MAX
                        ? last.equals(type)
                        : readsRowsOf(last, type))) {
            require(known.size() < TYPE_VERSIONS_MAX, "too many versions of a type");
            known.addFirst(rows);
        }
    }

    /** A reader skips the properties that it does not know. */
    private static boolean readsRowsOf(EntityType reader, EntityType writer) {
        return reader.properties().stream()
                .allMatch(each ->
                        writer.shape()
                                .find(each.number())
                                .map(each::equals)
                                .orElse(!each.isRequired() || each.filler().isPresent()));
    }

    private void checkBranch(Entry entry) {
        switch (GraphKeys.inBranch(entry.key()).string(0)) {
            case "n" -> checkRow(GraphKeys.node(entry.key()), entry.value());
            case "e" -> checkRow(GraphKeys.edge(entry.key()), entry.value());
            case "l" -> {
                Commit commit = CommitCodec.decode("", entry);
                require(
                        commit.id().equals(entry.stamp())
                                && commit.schemaVersion() > 0
                                && commit.schemaVersion() <= newestSchema,
                        "a commit with a wrong id or schema");
            }
            case "h" -> past(entry.tuple().stamp(0));
            default -> {}
        }
    }

    /** Key and values have the types of some version of the schema. */
    private void checkRow(Ref ref, byte[] row) {
        RuntimeException failure = null;
        for (RowMapper rows : types.getOrDefault(ref.type(), List.of())) {
            try {
                var _ = rows.entity(ref, rows.values(ref, row));
                return;
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        throw failure == null ? new IllegalArgumentException("a row of an unknown type") : failure;
    }

    /**
     * See {@code UnlistedGraphs.publish}.
     *
     * @param mark gives the row that marks the graph, for its first commit
     */
    public void publishUnlisted(Function<CommitTimestamp, Tuple> mark) {
        context.store()
                .transact(tx -> {
                    publishRows(tx);
                    tx.put(GraphKeys.unlisted(id()), mark.apply(Objects.requireNonNull(created)));
                    return id();
                });
        isUnlisted = true;
        load.close();
    }

    /** See {@code UnlistedGraphs.revert}. */
    public void revert(MergeRequest.RevertTo request, MergeRequest.Progress progress) {
        assert isUnlisted : "a commit needs visible rows";
        // listeners could not open the graph, so its indexes are filled here
        GraphContext quiet = context.quiet();
        var _ = new Merger(quiet).revertTo(request, progress).orThrow();
        var _ = new IndexBackfill(quiet).fill(request.branch(), progress::at);
    }

    private void publishRows(Transaction tx) {
        Objects.requireNonNull(scope).adopt(tx, protections);
        tx.publish(load);
    }

    @Override
    public Optional<CommitTimestamp> publish(Transaction tx, String actor, Branch.Rules rules) {
        if (!isUnlisted) {
            publishRows(tx);
        } else {
            unmark(tx);
        }
        // a revert can have changed the schema of main
        BranchRecord current = isUnlisted ? BranchRecord.read(tx, id(), Branch.MAIN) : main;
        if (current != null) {
            protect(tx, current, rules);
        }
        return Optional.ofNullable(created);
    }
}
