package dev.hedgerow.graph.load.tables;

import dev.hedgerow.graph.EntityIndex;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.load.tables.TableLoad.Label;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored nodes that the tables of a load can name, at a cost that follows the load and
 * not the graph (docs/internals/loads.md). It may read more nodes, because {@link NodeJoin}
 * compares the keys.
 *
 * <p>A uniqueness constraint has entries in the store, in which the keys of its label are looked
 * up. Other labels need the {@link EntityIndex}. That passes all nodes of a label if the load syncs
 * it, or if it cannot seek one of the keys. A scan remains if there is no index, or if the load has
 * at least half as many keys as the graph has nodes.
 */
final class StoredNodes {
    private final JoinedRows out;
    private final NodeType type;
    private final List<Label> labels;

    /** By the name of a label, the number of the constraint on its key. */
    private final Map<String, Integer> constraints = new HashMap<>();

    /** The labels of which all nodes are read. */
    private final Set<String> whole = new HashSet<>();

    StoredNodes(JoinedRows out) {
        this.out = out;
        type = (NodeType) out.nodes.type();
        labels = out.tables.labels();
        for (Label label : labels) {
            if (out.isSynced(label)) {
                whole.add(label.name());
                continue;
            }
            for (Constraint.Unique unique : out.nodes.uniques()) {
                unique.columns()
                        .rule()
                        .filter(rule ->
                                rule.label().equals(label.name())
                                        && rule.properties().equals(label.key().stream().toList()))
                        .ifPresent(_ -> constraints.putIfAbsent(label.name(), unique.number()));
            }
        }
    }

    /** A label that has nodes, and whose rows cannot be merged with them for lack of a key. */
    Optional<String> keylessLabel() {
        List<String> keyless =
                labels.stream().filter(label -> label.key().isEmpty()).map(Label::name).toList();
        if (keyless.isEmpty() || out.mode == LoadRequest.Mode.INSERT || out.branch.isEmpty(type)) {
            return Optional.empty();
        }
        try (EntityIndex index = SelectedRows.index(out.context, out.branch, type).orElse(null)) {
            if (index != null) {
                return keyless.stream()
                        .filter(name -> index.count(true, Set.of(name)) > 0)
                        .findFirst();
            }
        }
        for (Entry entry : out.branch.scan(space -> space.rows(type))) {
            ResourceAccount.current().checkpoint();
            for (String name : OpenRow.of(out.nodes.decode(entry.value())).labels()) {
                if (keyless.contains(name)) {
                    return Optional.of(name);
                }
            }
        }
        return Optional.empty();
    }

    /** Passes stored rows in the order of their ids. */
    void read(Consumer<byte[]> rows) {
        List<Label> keyed = labels.stream().filter(label -> label.key().isPresent()).toList();
        if (keyed.isEmpty()) {
            return;
        }
        boolean needsIndex = !keyed.stream().map(Label::name).allMatch(constraints::containsKey);
        boolean isSmall = SelectedRows.SCANNED_SHARE * out.tables.keys() < out.branch.count(type);
        try (var selected = new SelectedRows(out.context, out.branch, type);
                EntityIndex index =
                        isSmall && needsIndex
                                ? SelectedRows.index(out.context, out.branch, type).orElse(null)
                                : null) {
            if (isSmall && (index != null || !needsIndex)) {
                select(index, selected);
                selected.read().forEach(row -> rows.accept(row.value()));
                return;
            }
        }
        for (Entry entry : out.branch.scan(space -> space.rows(type))) {
            ResourceAccount.current().checkpoint();
            rows.accept(entry.value());
        }
    }

    /**
     * @param index null if constraints suffice
     */
    private void select(@Nullable EntityIndex index, SelectedRows selected) {
        try (ExternalSorter entries = out.newSorter()) {
            out.tables
                    .mentions()
                    .eachDistinct(
                            out.newSorter(),
                            (joinKey, key) -> {
                                Label label = labels.get(ByteBuffer.wrap(joinKey).getShort());
                                Integer constraint = constraints.get(label.name());
                                if (constraint != null) {
                                    key.spellings()
                                            .forEach(each ->
                                                    entries.add(
                                                            Tuple.of(
                                                                            type.number(),
                                                                            constraint,
                                                                            each)
                                                                    .encode(),
                                                            new byte[0]));
                                } else if (label.key().isPresent()
                                        && !whole.contains(label.name())) {
                                    seek(Objects.requireNonNull(index), label, key, selected);
                                }
                            });
            SelectedRows.stored(entries, 0, new SortedLookup(out.branch, BranchKeys::uniquePrefix))
                    .forEach(holder ->
                            selected.add(
                                    SortKeys.of(
                                            new Ref.NodeRef(
                                                    type.number(), Tuple.decode(holder.value())))));
        }
        if (!whole.isEmpty()) {
            Objects.requireNonNull(index).nodes(whole, selected::addNode);
        }
    }

    private void seek(EntityIndex index, Label label, KeyValue key, SelectedRows selected) {
        List<Object> values = key.values();
        boolean isComplete = !values.isEmpty();
        for (Object value : values) {
            isComplete &=
                    index.seek(label.name(), label.key().orElseThrow(), value, selected::addNode);
        }
        if (!isComplete) {
            whole.add(label.name());
        }
    }
}
