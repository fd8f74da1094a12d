package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.List;
import java.util.stream.Stream;

/** A change of properties or labels of one entity, from {@code SET} or {@code REMOVE}. */
public sealed interface PropertyChange {
    /**
     * The entity that changes; as in Neo4j, nothing happens when it is null, or the statement has
     * deleted it.
     */
    CompiledExpression target();

    /** Everything that the change reads. */
    List<CompiledExpression> expressions();

    /** Computes all values, then sets the properties; null removes one. */
    record Assignments(CompiledExpression target, WrittenProperties properties)
            implements PropertyChange {
        @Override
        public List<CompiledExpression> expressions() {
            return Stream.concat(Stream.of(target), properties.expressions().stream()).toList();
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
        if (entity == null || execution.writer().hasDeleted(entity)) {
            return;
        }
        switch (this) {
            case Assignments(_, WrittenProperties properties) ->
                    PropertyMaps.set(
                            execution, entity, properties.values(execution, batch, row), false);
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
                            "Cannot change the labels of %s: expected a node."
                                    .formatted(ValueFormat.described(entity)));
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
