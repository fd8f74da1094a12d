package dev.hedgerow.graph.archive;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Writes all retained versions of a graph up to one timestamp, while writers continue. */
public final class DumpWriter {
    static final String GRAPH = "graph";
    static final String ROW = "row";
    static final String PROTECTION = "protection";
    static final String SCOPE = "scope";
    static final String HIDDEN = "hidden";

    private DumpWriter() {}

    /** See {@code Graphs.dump}. */
    public static void write(
            GraphContext context, String name, List<DumpPart> attachments, Consumer<byte[]> lines) {
        Store store = context.store();
        var pins = new ArrayList<Store.Snapshot>();
        try (var now = store.snapshot()) {
            store.catchUp();
            checkNoPendingSchema(now, context);
            Map<Key, CommitTimestamp> protections = scope(now, context).protections(now);
            Store.Scope.requireCopyable(protections.size());
            // a branch that is deleted meanwhile must not take its fork point out of the dump
            new TreeSet<>(protections.values()).forEach(at -> pins.add(context.snapshot(at)));
            var out = new DumpLines.Output(lines, name, now.stamp());
            Key root = context.keys().from();
            Predicate<Key> isOfSource = ofSource(context);
            for (Store.Version version : versions(context, now)) {
                if (version.keepsNothing() || isOfSource.test(version.key())) {
                    continue;
                }
                out.add(
                        Tuple.of(
                                GRAPH,
                                suffix(version.key(), root),
                                version.commit(),
                                version.value().orElse(null)));
            }
            addProtections(out, GRAPH, root, protections);
            for (DumpPart attachment : attachments) {
                Key prefix = attachment.prefix();
                for (Entry row : now.stream(KeyRange.below(prefix))) {
                    out.add(
                            Tuple.of(
                                    ROW,
                                    attachment.name(),
                                    suffix(row.key(), prefix),
                                    row.value()));
                }
                addProtections(out, attachment.name(), prefix, protections);
            }
            // garbage collection has continued, up to the horizon that the graph has now
            try (var later = store.snapshot()) {
                Store.Scope scope = scope(later, context);
                requireUnmoved(context, now);
                if (ErasedRows.edits(later, context.id()) != ErasedRows.edits(now, context.id())) {
                    throw HedgerowException.of(
                            Failure.LOCKED,
                            "An erasure has changed the history of '%s' during its dump: repeat the dump"
                                    .formatted(name));
                }
                addMarks(out, context.schemas().hidden().of(later, context.id()));
                out.add(
                        Tuple.of(
                                SCOPE,
                                scope.retention().map(Duration::toMillis).orElse(null),
                                scope.horizon().min(now.stamp())));
            }
            out.end();
        } finally {
            pins.forEach(Store.Snapshot::close);
        }
    }

    private static void addMarks(DumpLines.Output out, HiddenProperties hidden) {
        if (!hidden.isEmpty()) {
            out.add(Tuple.of(HIDDEN, Tuple.ofAll(List.copyOf(hidden.marks()))));
        }
    }

    private static Iterable<Store.Version> versions(GraphContext context, Reader now) {
        return Store.Version.withoutDiscarded(
                context.store().versions().scan(context.keys(), now.stamp()));
    }

    private static void checkNoPendingSchema(Reader now, GraphContext context) {
        for (BranchRecord branch : BranchRecord.named(now, context.id())) {
            if (branch.pendingVersion() != 0) {
                // the dump would have the pending schema without the operation that ends it
                throw HedgerowException.of(
                        Failure.LOCKED,
                        "The schema of '%s' is being changed: dump the graph after the change finishes"
                                .formatted(branch.name()));
            }
        }
    }

    private static Store.Scope scope(Reader reader, GraphContext context) {
        return Store.Scope.find(reader, context.keys())
                .filter(_ -> BranchRecord.find(reader, context.id(), Branch.MAIN).isPresent())
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.GRAPH_NOT_FOUND,
                                "The graph %s was deleted during its dump"
                                        .formatted(context.id())));
    }

    private static void addProtections(
            DumpLines.Output out, String part, Key prefix, Map<Key, CommitTimestamp> protections) {
        KeyRange names = KeyRange.below(prefix);
        protections.forEach((name, at) -> {
            if (names.contains(name)) {
                out.add(Tuple.of(PROTECTION, part, suffix(name, prefix), at));
            }
        });
    }

    private static byte[] suffix(Key key, Key prefix) {
        return Arrays.copyOfRange(key.bytes(), prefix.bytes().length, key.bytes().length);
    }

    private static void requireUnmoved(GraphContext context, Reader begin) {
        if (context.store().transfers().wasFenced(context.keys(), begin.stamp())) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    "The graph was moved or hibernated during its dump: repeat the dump");
        }
    }

    /** The source stays behind, so the copy belongs to its writers. */
    private static Predicate<Key> ofSource(GraphContext context) {
        Key ownership = new BranchKeys(context.id(), BranchRecord.MAIN).ownership();
        KeyRange ofOrigin = KeyRange.below(ownership);
        return key -> key.equals(ownership) || ofOrigin.contains(key);
    }
}
