package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Names;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A change of properties or labels of one entity, from {@code SET} or {@code REMOVE}. */
public sealed interface PropertyChange {
    /** The entity that changes; nothing happens when it is null. */
    CompiledExpression target();

    /** Everything that the change reads. */
    List<CompiledExpression> expressions();

    /** Computes all values, then sets the properties; null removes one. */
    record Assignments(
            CompiledExpression target,
            List<CompiledExpression> names,
            List<CompiledExpression> values)
            implements PropertyChange {
        @Override
        public List<CompiledExpression> expressions() {
            return Stream.of(List.of(target), names, values).flatMap(List::stream).toList();
        }
    }

    /** Sets all properties of a map. */
    record AllProperties(CompiledExpression target, CompiledExpression value, boolean replace)
            implements PropertyChange {
        @Override
        public List<CompiledExpression> expressions() {
            return List.of(target, value);
        }
    }

    /** Adds or removes labels. */
    record Labels(CompiledExpression target, WrittenLabels labels, boolean add)
            implements PropertyChange {
        @Override
        public List<CompiledExpression> expressions() {
            return Stream.concat(Stream.of(target), labels.dynamic().stream()).toList();
        }
    }

    /** Changes the entity of a row. */
    default void apply(Execution execution, Batch batch, int row) {
        Object entity = target().evaluator().value(execution, batch, row);
        if (entity == null) {
            return;
        }
        switch (this) {
            case Assignments(
                            _,
                            List<CompiledExpression> names,
                            List<CompiledExpression> values) -> {
                var assigned = new LinkedHashMap<String, @Nullable Object>();
                for (int i = 0; i < names.size(); i++) {
                    assigned.put(
                            Names.one(names.get(i).evaluator().value(execution, batch, row)),
                            values.get(i).evaluator().value(execution, batch, row));
                }
                PropertyMaps.set(execution, entity, assigned, false);
            }
            case AllProperties(_, CompiledExpression value, boolean replace) -> {
                Object map = value.evaluator().value(execution, batch, row);
                if (map == null) {
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            CypherError.Type.TYPE,
                            "SET needs a map, but %s is null. Use coalesce(…, {})."
                                    .formatted(value.text()));
                }
                PropertyMaps.set(execution, entity, Properties.all(map), replace);
            }
            case Labels(_, WrittenLabels labels, boolean add) -> {
                if (!(entity instanceof NodeValue node) || node.isVirtual()) {
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            "%s has no labels.".formatted(ValueFormat.described(entity)));
                }
                if (add) {
                    execution.writer().addLabels(node.number(), labels.all(execution, batch, row));
                } else {
                    execution
                            .writer()
                            .removeLabels(node.number(), labels.all(execution, batch, row));
                }
            }
        }
    }
}
