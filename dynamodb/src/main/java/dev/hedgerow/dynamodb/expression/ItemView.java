package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The attributes of an item, or of an item that does not exist. */
@FunctionalInterface
public interface ItemView {
    /** No item. */
    ItemView NONE = _ -> Optional.empty();

    Optional<Value> attribute(String name);

    static ItemView of(Map<String, Value> attributes) {
        return name -> Optional.ofNullable(attributes.get(name));
    }

    /** Decodes the requested attributes of a stored item, without repetitions. */
    static ItemView of(StoredItem item) {
        var decoded = new HashMap<String, Optional<Value>>();
        return name -> decoded.computeIfAbsent(name, item::attribute);
    }

    /** The value at the path, if it exists. */
    default Optional<Value> at(Path path) {
        Optional<Value> at = attribute(path.head());
        for (int i = 1; i < path.steps().size() && at.isPresent(); i++) {
            at = inside(at.get(), path.steps().get(i));
        }
        return at;
    }

    private static Optional<Value> inside(Value value, Path.Step step) {
        return switch (step) {
            case Path.Step.Name(String name) ->
                    value instanceof Value.Document(var attributes)
                            ? Optional.ofNullable(attributes.get(name))
                            : Optional.empty();
            case Path.Step.Index(int index) ->
                    value instanceof Value.Sequence(var values) && index < values.size()
                            ? Optional.of(values.get(index))
                            : Optional.empty();
            case Path.Step.Placeholder(String placeholder) ->
                    throw new IllegalArgumentException("not bound: " + placeholder);
        };
    }
}
