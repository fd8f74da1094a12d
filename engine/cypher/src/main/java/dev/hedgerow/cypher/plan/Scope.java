package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.execution.Slot;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The variables of a query with their slots. Immutable. */
final class Scope {
    static final Scope EMPTY = new Scope(Map.of(), Map.of(), Set.of());

    private final Map<String, Slot> slots;

    /** Variables that have no value for a group of rows. */
    private final Set<String> ungrouped;

    /**
     * Variables of the outer query. They are constant in a run of the subquery, and no projection
     * drops them.
     */
    private final Map<String, Slot> imports;

    private Scope(Map<String, Slot> slots, Map<String, Slot> imports, Set<String> ungrouped) {
        this.imports = imports;
        this.slots = slots;
        this.ungrouped = ungrouped;
    }

    /** The scope of a group, in which an expression must not use these variables. */
    Scope withUngrouped(Set<String> names) {
        return new Scope(slots, imports, names);
    }

    /** The scope of a subquery that imports all of these variables. */
    Scope imported() {
        return new Scope(Map.of(), local().slots, ungrouped);
    }

    /** The scope for an importing {@code WITH}, after which a projection can drop the variables. */
    Scope local() {
        var all = new LinkedHashMap<>(imports);
        all.putAll(slots);
        return new Scope(all, Map.of(), ungrouped);
    }

    /** What is left after a projection without columns. */
    Scope onlyImports() {
        return new Scope(Map.of(), imports, Set.of());
    }

    /** What is left after a projection of some variables. */
    Scope only(Set<String> names) {
        var kept = new LinkedHashMap<>(slots);
        kept.keySet().retainAll(names);
        return new Scope(kept, imports, Set.of());
    }

    boolean isImported(String name) {
        return imports.containsKey(name);
    }

    /** A scope of only these variables, in the order of the map. */
    static Scope of(Map<String, Slot> slots) {
        return new Scope(new LinkedHashMap<>(slots), Map.of(), Set.of());
    }

    Scope with(String name, Slot slot) {
        var copy = new LinkedHashMap<>(slots);
        copy.put(name, slot);
        return new Scope(copy, imports, ungrouped);
    }

    /** The scope with all variables of another one, which hide those of the same name. */
    Scope withAll(Scope others) {
        var copy = new LinkedHashMap<>(slots);
        copy.putAll(others.slots);
        return new Scope(copy, imports, Set.of());
    }

    /** The variables of the plan, which a query cannot name. */
    Scope internal() {
        var internal = new LinkedHashMap<>(slots);
        internal.keySet().removeIf(name -> !isInternal(name));
        return new Scope(internal, imports, Set.of());
    }

    private static boolean isInternal(String name) {
        return name.startsWith(" ");
    }

    boolean contains(String name) {
        return find(name) != null;
    }

    /** Like {@link #contains}, but a variable that has no value for a group is no error. */
    boolean mayContain(String name) {
        return ungrouped.contains(name) || contains(name);
    }

    @Nullable Slot find(String name) {
        Slot slot = slots.getOrDefault(name, imports.get(name));
        if (slot == null && ungrouped.contains(name)) {
            throw CypherError.AMBIGUOUS_AGGREGATION_EXPRESSION.of(
                    "'%s' is used next to an aggregate, so it must also be a grouping key. Add it as a separate column of the WITH or RETURN."
                            .formatted(name));
        }
        return slot;
    }

    /** The slot of a variable that exists. */
    Slot slot(String name) {
        Slot slot = find(name);
        if (slot == null) {
            throw new IllegalStateException("The variable '%s' has no slot".formatted(name));
        }
        return slot;
    }

    /** The variables that {@code *} stands for, in their order. */
    Map<String, Slot> visible() {
        var visible = new LinkedHashMap<String, Slot>();
        slots.forEach((name, slot) -> {
            if (!isInternal(name) && !isImported(name)) {
                visible.put(name, slot);
            }
        });
        return visible;
    }
}
