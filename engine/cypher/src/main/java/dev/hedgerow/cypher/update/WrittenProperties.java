package dev.hedgerow.cypher.update;

import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Names;
import dev.hedgerow.cypher.value.Properties;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The properties that a clause writes to one entity. */
public sealed interface WrittenProperties {
    /** Everything that the values are computed from. */
    List<CompiledExpression> expressions();

    /** Computes all values for a row, with the nulls. */
    Map<String, @Nullable Object> values(Execution execution, Batch batch, int row);

    /** Properties with constant, distinct names. */
    record Listed(List<String> names, List<CompiledExpression> expressions)
            implements WrittenProperties {
        @Override
        public Map<String, @Nullable Object> values(Execution execution, Batch batch, int row) {
            @Nullable Object[] values = new Object[names.size()];
            long bytes = 0;
            for (int i = 0; i < values.length; i++) {
                values[i] = expressions.get(i).evaluator().value(execution, batch, row);
                bytes += ValueSizes.of(values[i]);
                execution.budget().admit(bytes);
            }
            return new PropertyRow(names, values);
        }
    }

    /** Properties whose names are computed, or repeat. The last value of a name counts. */
    record Named(List<CompiledExpression> names, List<CompiledExpression> values)
            implements WrittenProperties {
        @Override
        public List<CompiledExpression> expressions() {
            return Stream.concat(names.stream(), values.stream()).toList();
        }

        @Override
        public Map<String, @Nullable Object> values(Execution execution, Batch batch, int row) {
            var all = new MapValue();
            for (int i = 0; i < names.size(); i++) {
                all.put(
                        Names.one(names.get(i).evaluator().value(execution, batch, row)),
                        values.get(i).evaluator().value(execution, batch, row),
                        execution.budget());
            }
            return PropertyRow.of(all);
        }
    }

    /** The entries of a map, or the properties of an entity; none for null. */
    record Mapped(CompiledExpression map) implements WrittenProperties {
        @Override
        public List<CompiledExpression> expressions() {
            return List.of(map);
        }

        @Override
        public Map<String, @Nullable Object> values(Execution execution, Batch batch, int row) {
            Object value = map.evaluator().value(execution, batch, row);
            return PropertyRow.of(value == null ? Map.of() : Properties.all(value));
        }
    }
}
