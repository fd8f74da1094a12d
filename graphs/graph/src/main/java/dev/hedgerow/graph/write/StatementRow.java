package dev.hedgerow.graph.write;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The row of a change that a statement has computed. Its states are complete, and usually {@link
 * ColumnView}s.
 */
record StatementRow(Change change, RowCheck check) implements TypedRow.Content {
    @Nullable Map<Integer, Object> before() {
        return change.oldValues().orElse(null);
    }

    @Nullable Map<Integer, Object> after() {
        return change.newValues().orElse(null);
    }

    RowOperation op() {
        return switch (change.kind()) {
            case INSERTED -> RowOperation.INSERT;
            case UPDATED -> RowOperation.UPDATE;
            case DELETED -> RowOperation.DELETE;
        };
    }

    /** The problems of the changed values. */
    List<Violation> violations() {
        Map<Integer, Object> after = after();
        if (after == null || check.accepts(before(), after)) {
            return List.of();
        }
        RowCheck.Mode mode = before() == null ? RowCheck.Mode.WHOLE : RowCheck.Mode.PARTIAL;
        return check.checkTyped(given(), place(), mode)
                        instanceof RowCheck.Refused(List<Violation> all)
                ? all
                : List.of();
    }

    @Override
    public String place() {
        return change.key().toString();
    }

    @Override
    public Optional<Change> computed() {
        return Optional.of(change);
    }

    @Override
    public Map<Integer, @Nullable Object> given() {
        Map<Integer, Object> before = before();
        Map<Integer, Object> after = after();
        var given = new LinkedHashMap<Integer, @Nullable Object>();
        if (after == null) {
            return given;
        }
        for (Property property : check.type().properties()) {
            int number = property.number();
            // A new row without a property would get its default.
            if (before == null
                    ? after.containsKey(number) || property.defaultValue().isPresent()
                    : !ColumnView.agree(before, after, number)) {
                given.put(number, after.get(number));
            }
        }
        for (RowDefinition.ComputedVector each : check.type().shape().computedVectors()) {
            // The statement has decided whether the vector stays with a new text.
            if (before != null && given.containsKey(each.source().number())) {
                given.put(each.vector().number(), after.get(each.vector().number()));
            }
        }
        return given;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A premise stages the statement's own view.
    public @Nullable Map<Integer, Object> onto(
            @Nullable Map<Integer, Object> stored, Violations violations) {
        return stored == null || stored == before()
                ? after()
                : TypedRow.updated(check.type().shape(), stored, given());
    }
}
