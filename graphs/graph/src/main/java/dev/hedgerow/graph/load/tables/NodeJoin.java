package dev.hedgerow.graph.load.tables;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.load.tables.TableLoad.Label;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that the tables of a load into an open graph name by a key property.
 *
 * <p>The store has nodes by id, so this is a {@link KeyJoin} on label and key:
 *
 * <ol>
 *   <li>{@link #findStored} sorts the stored nodes of the load's labels by key. {@link StoredNodes}
 *       reads them.
 *   <li>{@link #match} gets them with the mentions of each key. A row without a match is inserted
 *       at once. Each end goes to {@link RelationshipJoin} with its node's id.
 *   <li>{@link #applyEdits} changes each stored node once. Two tables can find one node by two of
 *       its labels, so the {@linkplain Edit edits} are sorted again, by id.
 * </ol>
 */
final class NodeJoin {
    /** Of the stored nodes with one key, so many tell that it is ambiguous. */
    private static final int CANDIDATES_MAX = 100;

    private final JoinedRows out;
    private final Endpoints ends;
    private final List<Label> labels;
    private final ExternalSorter stored;
    private final ExternalSorter edits;

    /**
     * What one table does to a stored node.
     *
     * @param row null if a sync has no row for the node, which then loses the label
     */
    private record Edit(String label, @Nullable Mention row) {
        void addTo(ExternalSorter edits, UUID node) {
            edits.add(
                    Tuple.of(node).encode(),
                    Tuple.of(label, row == null ? null : row.bytes()).encode());
        }

        static Edit of(KeyedBytes record) {
            Tuple parts = Tuple.decode(record.value());
            return new Edit(parts.string(0), parts.isNull(1) ? null : new Mention(parts.bytes(1)));
        }
    }

    /** A stored or inserted node with the key that the join is at. */
    private static final class Candidate {
        private final UUID id;
        private final KeyValue key;
        private final boolean isNew;

        /** The first row of the load that has matched it. */
        private @Nullable Mention row;

        Candidate(UUID id, KeyValue key, boolean isNew) {
            this.id = id;
            this.key = key;
            this.isNew = isNew;
        }
    }

    NodeJoin(JoinedRows out, Endpoints ends) {
        this.out = out;
        this.ends = ends;
        labels = out.tables.labels();
        stored = out.newSorter();
        edits = out.newSorter();
    }

    void run() {
        try (edits) {
            try (stored) {
                findStored();
                out.tables.mentions().join(stored.sorted(), this::match);
            }

            applyEdits(new PeekingCursor(edits.sorted()));
        }
    }

    private void findStored() {
        var keyed = new HashMap<String, Label>();
        labels.stream()
                .filter(label -> label.key().isPresent())
                .forEach(label -> keyed.put(label.name(), label));
        new StoredNodes(out)
                .read(row -> {
                    OpenRow node = OpenRow.of(out.nodes.decode(row));
                    for (String name : node.labels()) {
                        Optional.ofNullable(keyed.get(name))
                                .ifPresent(label -> addStored(label, node));
                    }
                });
    }

    private void addStored(Label label, OpenRow node) {
        Object value = node.properties().get(label.key().orElseThrow());
        if (value != null) {
            KeyValue key = KeyValue.of(value, false);
            stored.add(
                    TableLoad.joinKey(label.number(), key),
                    Tuple.of(node.id(), key.text()).encode());
        }
    }

    private void match(byte[] key, Iterable<byte[]> nodes, Iterable<Mention> mentions) {
        Label label = labels.get(ByteBuffer.wrap(key).getShort());
        if (!out.isSynced(label) && !mentions.iterator().hasNext()) {
            return;
        }
        var candidates = new ArrayList<Candidate>();
        for (byte[] node : nodes) {
            Tuple parts = Tuple.decode(node);
            var id = (UUID) Objects.requireNonNull(parts.get(0));
            if (candidates.size() < CANDIDATES_MAX) {
                candidates.add(
                        new Candidate(id, new KeyValue("", (String) parts.get(1), false), false));
            } else {
                removeLabelIfSynced(label, id);
            }
        }
        for (Mention mention : mentions) {
            if (mention.isNode()) {
                joinRow(label, mention, candidates);
            } else {
                joinEnd(label, mention, candidates);
            }
        }
        for (Candidate each : candidates) {
            if (each.row == null) {
                removeLabelIfSynced(label, each.id);
            }
        }
    }

    private void removeLabelIfSynced(Label label, UUID id) {
        if (out.isSynced(label)) {
            new Edit(label.name(), null).addTo(edits, id);
        }
    }

    /** The nodes that a key finds. More than one are reported. */
    private List<Candidate> find(Label label, Mention mention, List<Candidate> candidates) {
        var found = new ArrayList<Candidate>(1);
        for (Candidate each : candidates) {
            if (mention.key().finds(each.key)) {
                found.add(each);
            }
        }
        if (found.size() > 1) {
            out.refuse(
                    mention.location(),
                    "several nodes match %s".formatted(named(label, mention)),
                    "delete one of them, or choose a key that is unique");
        }
        return found;
    }

    private static String named(Label label, Mention mention) {
        return "%s with %s %s".formatted(label.name(), label.key().orElseThrow(), mention.key());
    }

    private void joinRow(Label label, Mention row, List<Candidate> candidates) {
        List<Candidate> found = label.key().isEmpty() ? List.of() : find(label, row, candidates);
        TableShape shape = out.tables.shapes().get(row.shape());

        if (found.isEmpty()) {
            OpenValues.ByName properties =
                    out.tables.properties(shape, TableShape.decode(row.cells()));
            if (label.key().isEmpty()) {
                var _ = out.insert(shape, properties, List.of(), null, _ -> false, row.location());
                return;
            }
            String key = label.key().get();
            KeyValue own = row.key();
            UUID id = out.insertNode(shape, properties, key, own, row.location());
            Object value = shape.inferred().isPresent() ? properties.get(key) : own.text();
            candidates.add(
                    new Candidate(
                            id,
                            new KeyValue("", value instanceof String text ? text : null, false),
                            true));
            candidates.getLast().row = row;
            return;
        }
        Candidate node = found.getFirst();
        if (node.row != null) {
            out.refuse(
                    row.location(),
                    "%s already appears in %s"
                            .formatted(named(label, row), out.text(node.row.location())),
                    "keep one of the rows");
        } else if (out.mode == LoadRequest.Mode.INSERT) {
            out.refuse(
                    row.location(),
                    named(label, row) + " already exists",
                    "use the mode merge or replace");
        } else if (found.size() == 1) {
            new Edit(label.name(), row).addTo(edits, node.id);
        }
        found.forEach(each -> each.row = Objects.requireNonNullElse(each.row, row));
    }

    private void joinEnd(Label label, Mention end, List<Candidate> candidates) {
        List<Candidate> found =
                find(
                        label,
                        end,
                        out.isSynced(label)
                                ? candidates.stream().filter(each -> each.row != null).toList()
                                : candidates);
        if (found.size() == 1) {
            ends.add(end, found.getFirst().id, found.getFirst().isNew);
        } else if (found.isEmpty() && !out.tables.hasUnread()) {
            out.refuse(
                    end.location(),
                    "cannot find %s, which a relationship refers to in `%s`"
                            .formatted(named(label, end), end.isSource() ? "from" : "to"),
                    "load the node too, or correct the key and its type"
                            + (out.tables.hasDefaultKey(label)
                                    ? ". If another property identifies the nodes, add "
                                            + ShellWords.of("--by", label.name() + "=PROPERTY")
                                    : ""));
        }
    }

    private void applyEdits(PeekingCursor sorted) {
        var lookup = new SortedLookup(out.branch, space -> space.rowPrefix(out.nodes.type()));
        for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
            byte[] id = first.key();
            OpenRow before =
                    OpenRow.of(
                            out.nodes.decode(lookup.get(id, 0, id.length).orElseThrow().value()));
            var removedLabels = new HashSet<String>();

            OpenValues.ByName properties = before.properties();
            byte[] location = JoinedRows.SYNC;
            for (KeyedBytes next = first; next != null; next = sorted.peek(id)) {
                Edit edit = Edit.of(next);
                Mention row = edit.row();
                if (row == null) {
                    removedLabels.add(edit.label());
                } else {
                    assert row.isNode() : "the end of a relationship edits a node";
                    TableShape shape = out.tables.shapes().get(row.shape());

                    properties =
                            shape.applied(
                                    out.tables.properties(shape, TableShape.decode(row.cells())),
                                    properties,
                                    out.tables.label(shape.name()).key().orElseThrow(),
                                    out.mode == LoadRequest.Mode.REPLACE);
                    location = row.location();
                }
                sorted.next();
            }
            List<String> names =
                    before.labels().stream().filter(name -> !removedLabels.contains(name)).toList();
            if (names.isEmpty()) {
                out.delete(before, List.of(), location);
            } else {
                out.update(before, names, properties, List.of(), location);
            }
        }
    }
}
