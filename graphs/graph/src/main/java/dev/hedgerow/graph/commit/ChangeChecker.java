package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.branch.DeletedAnnotations;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeChange;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the schema on the changes of a commit, and passes rows and index entries to a {@link
 * ChangeSink}. Every writer calls {@link #add} in the order of the {@link SortKeys}, and then
 * {@link #finish}.
 *
 * <p>The rules of a single row are checked at once. The others are deferred, so two rows can
 * exchange unique values: {@link EndpointCheck}, {@link DegreeCheck} and {@link UniqueCheck} sort
 * what they need, and memory does not depend on the number of rows.
 *
 * <p>A violation stops nothing, so that one answer has all problems, and invalid rows can reach the
 * sink. The caller publishes only if there are no violations. An instance is used once, on one
 * thread.
 */
public final class ChangeChecker implements AutoCloseable {
    private final GraphContext context;
    private final TargetBranch target;
    private final ChangeSink sink;
    private final Violations violations;
    private final CheckOptions options;
    private final Ownership owned;
    private final DeletedAnnotations annotations;
    private final ChangedNodes nodes;
    private final EndpointCheck endpoints;
    private final DegreeCheck degrees;
    private final UniqueCheck uniques;
    private final RetiredIds retired;
    private final Map<TargetType, TypeState> types = new LinkedHashMap<>();
    private @Nullable TypeState current;
    private @Nullable OpenRow lastValid;
    private List<String> lastNames = List.of();
    private long steps;

    /** What applies to all rows of a type, and their counts. */
    private final class TypeState {
        final TargetType type;
        final @Nullable TypeChange pending;
        final boolean isOwned;
        Counts.OfType counts = Counts.OfType.NONE;

        TypeState(TargetType type) {
            this.type = type;
            pending = target.rows().pending().of(type.type().number());
            isOwned = owned.covers(type.type());
        }
    }

    public ChangeChecker(
            GraphContext context,
            TargetBranch target,
            ChangeSink sink,
            Violations violations,
            CheckOptions options) {
        this.context = context;
        this.target = target;
        this.sink = sink;
        this.violations = violations;
        this.options = options;
        owned = target.ownership(context, options.isDirect());
        annotations =
                new DeletedAnnotations(
                        context.policy(), target.state().top().reader(), target.state().space());
        LoadRequest.Limits limits = context.loads();
        nodes = new ChangedNodes(target, limits, options);
        degrees = new DegreeCheck(target, limits, violations);
        endpoints = new EndpointCheck(target, limits, options, nodes, degrees, violations);
        uniques = new UniqueCheck(limits.folder(), limits.partBytes());
        retired =
                new RetiredIds(
                        target, limits, options.isDirect() && context.policy().origin().isEmpty());
    }

    public void add(RowChange change) {
        step();
        if (change.isWritten()) {
            write(change);
        } else if (change.isRefused()) {
            // The corrected row can give up its unique values.
            uniques.add(change, change.before(), null);
        }
        retired.add(change);
        if (change.type().type() instanceof NodeType) {
            nodes.add(change);
        } else {
            endpoints.add(change);
        }
    }

    private void step() {
        if (++steps % context.loads().progressRows() == 0) {
            options.progress().accept(steps);
        }
    }

    private void write(RowChange change) {
        if (current == null || current.type != change.type()) {
            current = types.computeIfAbsent(change.type(), TypeState::new);
        }
        EntityType type = change.type().type();
        byte[] row = storedRow(change, current.pending);
        Key key = change.type().storedKey(change.key());
        if (row != null) {
            sink.put(key, row);
        } else {
            sink.remove(key);
            if (annotations.covers(type)) {
                annotations.add(type, Objects.requireNonNull(change.before()));
            }
        }
        sink.changed(change);
        current.counts = current.counts.plus(change.kind());
        degrees.add(change);
        if (current.isOwned) {
            owned.check(type, change.ref(), change.place(), change.before(), change.after())
                    .ifPresent(violations::add);
        }
        byte[] uniqueEntry = change.uniqueEntry();
        if (uniqueEntry == null) {
            checkValues(change);
        } else if (uniqueEntry.length > 0) {
            uniques.add(change, uniqueEntry, true);
        }
    }

    /** Null for a deletion. Under a pending schema, a row also has its converted values. */
    private byte @Nullable [] storedRow(RowChange change, @Nullable TypeChange pending) {
        if (pending != null) {
            Optional<TypeChange.Prepared> prepared =
                    Optional.ofNullable(change.after())
                            .flatMap(values ->
                                    pending.prepare(values, change.place(), violations::add));
            Ref ref = change.ref();
            for (Constraint.Unique unique : pending.uniques().keySet()) {
                UniqueCheck.eachClaimOrRelease(
                        ref,
                        pending.held(target.state(), unique, ref, change.before()),
                        prepared.flatMap(each -> each.unique(unique, ref)),
                        (_, values, isClaim) -> uniques.add(change, values.encode(), isClaim));
            }
            if (prepared.isPresent()) {
                return prepared.get().stored();
            }
        }
        return change.exists() ? change.row() : null;
    }

    /**
     * Checks label rules and unique values, and updates indexes. A row of a type without any of
     * them is not decoded.
     */
    private void checkValues(RowChange change) {
        TypeRowCodec type = change.type().rows();
        // Few rows are invalid, and only these need the text of their location.
        if (type.isOpen()
                && change.exists()
                && !isValid(type, Objects.requireNonNull(change.after()))) {
            type.violations(change.after(), change.place()).forEach(violations::add);
        }
        if (!type.uniques().isEmpty()) {
            uniques.add(change, change.before(), change.after());
        }
        if (type.indexes().isEmpty()) {
            return;
        }
        // Entries are written without a read, so that a backfill never conflicts with a writer.
        Ref ref = change.ref();
        BranchKeys space = target.state().space();
        for (Constraint.Index index : type.indexes()) {
            Optional<Tuple> old = type.indexEntry(index, ref, change.before());
            Optional<Tuple> now = type.indexEntry(index, ref, change.after());
            if (!old.equals(now)) {
                old.ifPresent(entry -> sink.remove(space.index(ref.type(), entry)));
                now.ifPresent(
                        entry -> sink.put(space.index(ref.type(), entry), BranchOverlay.PRESENT));
            }
        }
    }

    /**
     * Most rows have the labels and property names of the previous row, so these are not checked
     * again.
     */
    private boolean isValid(TypeRowCodec type, Map<Integer, Object> values) {
        OpenRow row = OpenRow.of(values);
        if (lastValid != null && row.hasNamesOf(lastValid, lastNames)) {
            for (LabelRule rule : type.constraints()) {
                if (rule.violation(row, "").isPresent()) {
                    return false;
                }
            }
            return true;
        }
        if (!row.violations(type.constraints(), "").isEmpty()) {
            return false;
        }
        lastValid = row;
        lastNames = row.properties().names();
        return true;
    }

    /** Makes the deferred checks. */
    public CheckedChanges finish() {
        endpoints.finish(sink, this::step);
        retired.eachNewRow(this::write);
        options.newRules().limits().forEach(limit -> degrees.addAll(limit, nodes));
        if (options.unread().isEmpty()) {
            degrees.check(nodes);
        }
        var index = new UniqueIndex(target, sink);
        if (!options.newRules().equals(CheckOptions.NewRules.NONE)) {
            for (TargetType type : target.types()) {
                options.newRules()
                        .rebuilt()
                        .apply(type.type().number())
                        .forEach(unique -> index.rebuild(type.rows(), unique, uniques));
            }
        }
        uniques.decide(index, this::report);
        sink.finish();
        return new CheckedChanges(
                context,
                target.state().space(),
                sink,
                types.values().stream()
                        .map(each -> Map.entry(each.type.type(), each.counts))
                        .toList(),
                annotations);
    }

    private void report(UniqueCheck.Duplicate duplicate) {
        Schema schema = target.rows().schema();
        violations.addAlike(
                RowViolations.duplicate(
                        target.rows(), target.place(duplicate.location()), duplicate),
                duplicate.claimant(schema),
                duplicate.holder(schema));
    }

    @Override
    public void close() {
        try (nodes;
                endpoints;
                degrees;
                uniques) {
            retired.close();
        }
    }
}
