package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.ValueMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The variables that an expression can use, with their types. Names that begin with a space are
 * hidden.
 */
final class Variables {
    private final Map<String, Declared> types;

    /** Variables of the outer query. They stay in scope until the end of the subquery. */
    private final Set<String> imports;

    private record Declared(StaticType type, Shape shape) {}

    Variables() {
        this(new LinkedHashMap<>(), Set.of());
    }

    private Variables(Map<String, Declared> types, Set<String> imports) {
        this.types = types;
        this.imports = imports;
    }

    Variables copy() {
        return new Variables(new LinkedHashMap<>(types), imports);
    }

    /** The variables of a subquery that imports all of these. */
    Variables imported() {
        return new Variables(new LinkedHashMap<>(types), ValueMap.setOf(types.keySet()));
    }

    /** The variables for an importing {@code WITH}, after which a projection can drop them. */
    Variables local() {
        return new Variables(new LinkedHashMap<>(types), Set.of());
    }

    /** What is left after a projection without columns. */
    Variables onlyImports() {
        Variables copy = copy();
        copy.types.keySet().retainAll(imports);
        return copy;
    }

    Set<String> imports() {
        return imports;
    }

    boolean isImported(String name) {
        return imports.contains(name);
    }

    /** A copy with one more variable, which hides an outer one of the same name. */
    Variables with(Variable variable) {
        return with(variable, StaticType.ANY, Shape.UNKNOWN);
    }

    Variables with(Variable variable, StaticType type, Shape shape) {
        Variables copy = copy();
        copy.types.put(variable.name(), new Declared(type, shape));
        return copy;
    }

    boolean contains(String name) {
        return types.containsKey(name);
    }

    void put(String name, StaticType type) {
        types.put(name, new Declared(type, Shape.UNKNOWN));
    }

    Shape shape(String name) {
        Declared binding = types.get(name);
        return binding == null ? Shape.UNKNOWN : binding.shape();
    }

    /** Records what the schema says about a variable. */
    void narrow(String name, Shape shape) {
        types.computeIfPresent(name, (_, known) -> new Declared(known.type(), shape));
    }

    /** Gives the variables that others have too their bindings from there. */
    void restore(Variables others) {
        others.types.forEach(types::replace);
    }

    /** Adds a variable that must be new. */
    void declare(String name, StaticType type, Position position) {
        if (types.containsKey(name)) {
            throw CypherError.VARIABLE_ALREADY_BOUND.at(
                    position, "The variable '%s' is already defined.".formatted(name));
        }
        put(name, type);
    }

    /** The type of a variable that must exist. */
    StaticType type(Variable variable) {
        Declared binding = types.get(variable.name());
        if (binding == null) {
            String fix = SpellingSuggester.fix(variable.name(), names());
            throw CypherError.UNDEFINED_VARIABLE.at(
                    variable.position(),
                    "The variable '%s' is not defined%s%s"
                            .formatted(
                                    variable.name(),
                                    fix.isEmpty() ? "" : "; " + fix,
                                    fix.endsWith("?")
                                            ? ""
                                            : ". If it is a string, put it in quotes; a property needs its variable, as in n.name."));
        }
        return binding.type();
    }

    /** The names that {@code *} stands for, in their order. */
    List<String> names() {
        return types.keySet().stream()
                .filter(name -> !name.startsWith(" ") && !isImported(name))
                .toList();
    }

    /** Forgets the variables that the query does not name. */
    void dropHidden() {
        types.keySet().removeIf(name -> name.startsWith(" "));
    }

    void replaceBy(Variables others) {
        types.clear();
        types.putAll(others.types);
    }

    /** Adds the variables that are missing here. */
    void addMissing(Variables others) {
        others.types.forEach(types::putIfAbsent);
    }
}
