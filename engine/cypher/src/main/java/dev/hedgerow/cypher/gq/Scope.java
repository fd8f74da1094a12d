package dev.hedgerow.cypher.gq;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The node and relationship variables of a block, and those of the blocks around it. */
final class Scope {
    private final @Nullable Scope outer;
    private final Map<String, Entity> own = new LinkedHashMap<>();

    Scope(@Nullable Scope outer) {
        this.outer = outer;
    }

    @Nullable Entity find(Token variable) {
        Entity entity = own.get(variable.text());
        return entity != null || outer == null ? entity : outer.find(variable);
    }

    /** A variable that must exist. */
    Entity get(Token variable, Context context) {
        Entity entity = find(variable);
        if (entity == null) {
            var known = new ArrayList<>(context.parameters().keySet());
            for (Scope scope = this; scope != null; scope = scope.outer) {
                scope.own.keySet().stream()
                        .filter(name -> !name.startsWith("#"))
                        .forEach(known::add);
            }
            throw Context.unknown(
                    variable, variable + " is neither a parameter nor bound by the pattern", known);
        }
        return entity;
    }

    void add(Token variable, Entity entity) {
        own.put(variable.text(), entity);
    }

    boolean isOwn(Token variable) {
        return own.containsKey(variable.text());
    }

    /** The variables that this block introduces. */
    Collection<Entity> own() {
        return own.values();
    }
}
