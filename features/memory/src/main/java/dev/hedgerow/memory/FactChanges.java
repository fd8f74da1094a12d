package dev.hedgerow.memory;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ChangedRow.State;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.ChangeInterpreter;
import dev.hedgerow.reviews.ChangeInterpreter.Interpretation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.search.CaseFolder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Reads the rows of a review as the changes of a memory: every text that {@link Recall} could
 * return afterwards is in an entry, whole. The rows can come from any writer, so whatever else they
 * change is in the notes of their entry.
 *
 * <ul>
 *   <li>A fact is an entry with its {@code ABOUT} relationships, and with the facts that are
 *       deleted for it: those whose texts it has had, has now, or has gained in {@code earlier}.
 *   <li>A link is an entry.
 *   <li>An entity is one only if it is more than a name that comes or goes with other entries.
 * </ul>
 *
 * <p>Any number of entries can name one entity, so they share its name, which is cut where {@link
 * Recall} cuts it. A new or deleted entity with a longer name is an entry that has all of it.
 */
final class FactChanges implements ChangeInterpreter {
    /** The entities of a fact that are read from the target. */
    private static final int ENTITIES_MAX = 100;

    @Override
    public boolean appliesTo(Schema schema) {
        return MemorySchema.isMemory(schema);
    }

    @Override
    public boolean isBuiltIn(SchemaStep step) {
        return switch (step) {
            case SchemaStep.Declare it -> MemorySchema.isBuiltIn(it.constraint());
            case SchemaStep.AddIndex it -> MemorySchema.isBuiltIn(it.index());
            case SchemaStep.AddRule it -> MemorySchema.isBuiltIn(it.constraint());
            case SchemaStep.CheckRule it -> MemorySchema.isBuiltIn(it.constraint());
            default -> false;
        };
    }

    @Override
    public Optional<String> scope(ChangedRow row) {
        return row.after()
                .or(row::before)
                .filter(state ->
                        has(row, MemorySchema.FACT)
                                || state.properties().containsKey(MemorySchema.SCOPE))
                .map(state ->
                        state.properties().get(MemorySchema.SCOPE) instanceof String scope
                                ? scope
                                : "");
    }

    @Override
    public boolean isFact(ChangedRow row) {
        return has(row, MemorySchema.FACT);
    }

    @Override
    public Interpretation interpret(
            List<ChangedRow> rows,
            List<ChangedRow> overruled,
            GraphView target,
            List<String> refused) {
        var interpreter = new Interpreter(rows, target);
        List<PendingEntry> entries = interpreter.entries();
        var rivals = new HashMap<String, PendingEntry>();
        overruled.stream()
                .filter(row -> has(row, MemorySchema.FACT))
                .map(row -> PendingEntry.ofFact(row, List.of()))
                .forEach(rival -> rival.replacedTexts().forEach(text -> rivals.put(text, rival)));
        entries.forEach(entry -> entry.deletedText().map(rivals::get).ifPresent(entry::warnOfLost));
        var uses = new HashMap<String, Integer>();
        entries.forEach(entry ->
                entry.entities()
                        .forEach(name -> uses.merge(CaseFolder.caseless(name), 1, Integer::sum)));
        Set<String> earlier =
                refused.stream().map(PendingEntry::comparable).collect(Collectors.toSet());
        Set<String> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        return new Interpretation(
                entries.stream()
                        .map(entry -> entry.finish(uses, earlier, counted))
                        .sorted(
                                Comparator.comparing(
                                        entry -> (EntryTexts) entry.texts(), EntryTexts.ORDER))
                        .toList(),
                interpreter.implied);
    }

    /** Whether a row has a label, before or after its change. */
    static boolean has(ChangedRow row, String label) {
        return Stream.concat(row.before().stream(), row.after().stream())
                .anyMatch(state -> state.labels().contains(label));
    }

    /** The label that makes a row an entity, if it is one. */
    static String entityLabel(ChangedRow row) {
        return has(row, MemorySchema.ENTITY) ? MemorySchema.ENTITY : MemorySchema.SCOPED_ENTITY;
    }

    private static final class Interpreter {
        private final List<ChangedRow> rows;
        private final GraphView target;
        private final Map<NodeKey, ChangedRow> nodes = new LinkedHashMap<>();
        private final Map<NodeKey, Optional<State>> unchanged = new HashMap<>();
        private final Map<NodeKey, String> names = new HashMap<>();
        private final Map<NodeKey, PendingEntry> facts = new LinkedHashMap<>();
        private final List<PendingEntry> others = new ArrayList<>();
        private final Set<EntityKey> implied = new HashSet<>();

        Interpreter(List<ChangedRow> rows, GraphView target) {
            this.rows = rows.stream().filter(ChangedRow::isOpen).toList();
            this.target = target;
        }

        List<PendingEntry> entries() {
            rows.stream()
                    .filter(row -> row.change() instanceof Change.OfNode)
                    .forEach(row -> nodes.put(row.nodes().getFirst(), row));
            nodes.forEach((key, row) -> {
                if (has(row, MemorySchema.FACT)) {
                    facts.put(key, PendingEntry.ofFact(row, namesIn(key)));
                }
            });
            rows.stream()
                    .filter(row -> row.change() instanceof Change.OfEdge)
                    .forEach(this::addRelationship);
            nodes.forEach((key, row) -> {
                if (has(row, entityLabel(row))
                        && !facts.containsKey(key)
                        && !implied.contains(key)) {
                    others.add(PendingEntry.ofEntity(row, name(key)));
                }
            });
            return Stream.concat(withoutReplaced().stream(), others.stream()).toList();
        }

        private void addRelationship(ChangedRow row) {
            NodeKey from = row.nodes().getFirst();
            NodeKey to = row.nodes().getLast();
            boolean isAbout = has(row, MemorySchema.ABOUT);
            if (!isEntity(to) || !(isAbout ? is(from, MemorySchema.FACT) : isEntity(from))) {
                return;
            }
            PendingEntry entry;
            if (isAbout) {
                entry =
                        facts.computeIfAbsent(
                                from,
                                _ ->
                                        PendingEntry.ofUnchangedFact(
                                                state(from).orElseThrow(), namesIn(from)));
                entry.addAbout(
                        row,
                        name(to),
                        Optional.ofNullable(nodes.get(to))
                                .filter(entity -> entity.before().isEmpty())
                                .isPresent());
            } else {
                entry = PendingEntry.ofLink(row, name(from), name(to));
                others.add(entry);
            }
            for (NodeKey end : isAbout ? List.of(to) : List.of(from, to)) {
                ChangedRow entity = nodes.get(end);
                if (entity != null
                        && entity.change().kind() == row.change().kind()
                        && Excerpts.unread(name(end), Arguments.NAME_MAX).isEmpty()
                        && isOnlyAName(entity, entry.scope())
                        && implied.add(end)
                        && entity.after().isEmpty()) {
                    entry.noteDeleted(name(end));
                }
            }
        }

        /** Whether the entry of its relationship, which has this scope, shows all of an entity. */
        private static boolean isOnlyAName(ChangedRow row, Optional<String> scope) {
            State state = row.after().or(row::before).orElseThrow();
            boolean isScoped = entityLabel(row).equals(MemorySchema.SCOPED_ENTITY);
            Set<String> shown =
                    isScoped
                            ? Set.of(MemorySchema.NAME, MemorySchema.SCOPE)
                            : Set.of(MemorySchema.NAME);
            return row.change().kind() != Change.Kind.UPDATED
                    && state.labels().size() == 1
                    && (!isScoped || scope.equals(PendingEntry.text(state, MemorySchema.SCOPE)))
                    && (row.after().isEmpty() || shown.equals(state.properties().keySet()));
        }

        /**
         * The facts, of which each deleted one is part of its replacement or of a copy, if it has
         * one.
         */
        private List<PendingEntry> withoutReplaced() {
            var heirs = new HashMap<String, PendingEntry>();
            facts.values()
                    .forEach(entry ->
                            entry.replacedTexts().forEach(text -> heirs.putIfAbsent(text, entry)));
            var copies = new HashMap<List<Object>, PendingEntry>();
            var entries = new ArrayList<PendingEntry>();
            for (PendingEntry entry : facts.values()) {
                PendingEntry heir =
                        entry.deletedText()
                                .map(text ->
                                        heirs.containsKey(text)
                                                ? heirs.get(text)
                                                : copies.putIfAbsent(entry.statement(), entry))
                                .orElse(null);
                if (heir == null) {
                    entries.add(entry);
                } else {
                    heir.absorb(entry);
                }
            }
            return entries;
        }

        private Optional<State> state(NodeKey key) {
            ChangedRow row = nodes.get(key);
            return row != null
                    ? row.after().or(row::before)
                    : unchanged.computeIfAbsent(
                            key,
                            _ ->
                                    RowViews.find(target, key)
                                            .map(node ->
                                                    retained(
                                                            key,
                                                            State.of(node.type(), node.values()))));
        }

        /**
         * Charges what the entries need of an unchanged node: all of a fact, otherwise labels and
         * name.
         */
        private State retained(NodeKey key, State node) {
            names.put(key, name(key, node));
            State kept =
                    node.labels().contains(MemorySchema.FACT)
                            ? node
                            : new State(node.labels(), List.of(), Map.of());
            ResourceAccount.current()
                    .reserve(HeapSize.of(List.of(key, kept.labels(), kept.properties())));
            return kept;
        }

        private boolean is(NodeKey key, String label) {
            return state(key).filter(state -> state.labels().contains(label)).isPresent();
        }

        private boolean isEntity(NodeKey key) {
            return state(key).filter(state -> MemorySchema.isEntity(state.labels())).isPresent();
        }

        private String name(NodeKey key) {
            State node = state(key).orElseThrow();
            return names.computeIfAbsent(key, _ -> name(key, node));
        }

        /** A name that is cut says so, and has the element id, because others can start alike. */
        private static String name(NodeKey key, State node) {
            String whole = PendingEntry.text(node, MemorySchema.NAME).orElse("");
            String unread = Excerpts.unread(whole, Arguments.NAME_MAX);
            String name =
                    unread.isEmpty()
                            ? whole
                            : Excerpts.cut(whole, Arguments.NAME_MAX) + unread + " " + key.key();
            ResourceAccount.current().reserve(HeapSize.of(name));
            return name;
        }

        /** The entities that a fact has in the target. */
        private List<String> namesIn(NodeKey fact) {
            if (nodes.containsKey(fact) && nodes.get(fact).before().isEmpty()) {
                return List.of();
            }
            EdgeType relationships = target.schema().edges().getFirst();
            return StreamSupport.stream(target.outgoing(fact, relationships).spliterator(), false)
                    .limit(ENTITIES_MAX)
                    .filter(edge ->
                            OpenRow.of(edge.values()).type().equals(MemorySchema.ABOUT)
                                    && isEntity(edge.target()))
                    .map(edge -> name(edge.target()))
                    .toList();
        }
    }
}
