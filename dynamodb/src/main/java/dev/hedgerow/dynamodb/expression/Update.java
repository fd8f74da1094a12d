package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.value.Decimal;
import dev.hedgerow.dynamodb.value.ScalarOrder;
import dev.hedgerow.dynamodb.value.Utf8;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A bound update. Every value is computed from the item before the update, and every path refers to
 * that item, so the order of the actions does not matter.
 */
public final class Update {
    private final List<Action> actions;

    /** The error for a value whose type the action does not accept. */
    private final ErrorMessage mismatch;

    /**
     * @param actions bound, with paths that do not overlap
     */
    public Update(List<Action> actions) {
        this(actions, ErrorMessage.UPDATE_OPERAND);
    }

    private Update(List<Action> actions, ErrorMessage mismatch) {
        this.actions = actions;
        this.mismatch = mismatch;
    }

    /** An update from {@code AttributeUpdates}, which has a different error for other types. */
    public static Update ofAttributes(List<Action> actions) {
        return new Update(actions, ErrorMessage.UPDATES_MISMATCH);
    }

    /**
     * Creates an update from actions that were parsed elsewhere.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException if paths overlap
     */
    public static Update checked(List<Action> actions) {
        PathConflicts.find(actions.stream().map(Action::path).toList())
                .ifPresent(fault -> {
                    throw ExpressionKind.UPDATE.refusal(fault);
                });
        return new Update(actions);
    }

    public List<Action> actions() {
        return actions;
    }

    /** The size of the values in the request that SET writes or could write, with their names. */
    public long carriedBytes() {
        long bytes = 0;
        for (Action action : actions) {
            if (action instanceof Action.Set(Path path, Operand operand)) {
                bytes += Utf8.length(path.head()) + literalBytes(operand);
            }
        }
        return bytes;
    }

    private static long literalBytes(Operand operand) {
        return switch (operand) {
            case Operand.Literal(Value value) -> value.size();
            case Operand.Call(_, List<Operand> arguments) ->
                    arguments.stream().mapToLong(Update::literalBytes).sum();
            case Operand.Arithmetic(_, Operand left, Operand right) ->
                    literalBytes(left) + literalBytes(right);
            case Operand.At _, Operand.Placeholder _ -> 0;
        };
    }

    /**
     * Whether the update only removes attributes, so that it has no effect on an item that does not
     * exist.
     */
    public boolean onlyRemoves() {
        return !actions.isEmpty()
                && actions.stream()
                        .allMatch(each ->
                                each instanceof Action.Remove || each instanceof Action.Delete);
    }

    /** The paths that the update changes. */
    public Projection places() {
        return new Projection(actions.stream().map(Action::path).toList());
    }

    /**
     * The item after the update.
     *
     * @param before is not modified; for an item that does not exist, its key
     * @throws dev.hedgerow.dynamodb.error.ApiException if the item does not fit the update
     */
    public Map<String, Value> of(Map<String, Value> before) {
        ItemView item = ItemView.of(before);
        List<Change> changes = new ArrayList<>(actions.size());
        for (Action action : actions) {
            // all values before any position, so that a missing value is reported first
            Optional<Value> value =
                    action instanceof Action.Set(_, Operand operand)
                            ? Optional.of(value(operand, item))
                            : Optional.empty();
            changes.add(new Change(action, value));
        }
        return document(before, PathTree.of(changes, change -> change.action().path()));
    }

    /** An action with the value that it sets, if it sets one. */
    private record Change(Action action, Optional<Value> value) {}

    private Map<String, Value> document(Map<String, Value> before, PathTree<Change> changes) {
        var after = new LinkedHashMap<>(before);
        for (var change : changes.names().entrySet()) {
            String name = change.getKey();
            changed(Optional.ofNullable(before.get(name)), change.getValue())
                    .ifPresentOrElse(value -> after.put(name, value), () -> after.remove(name));
        }
        return after;
    }

    /** Applies changes to a list. Elements that are set after its end are appended. */
    private List<Value> sequence(List<Value> before, PathTree<Change> changes) {
        List<Value> after = new ArrayList<>();
        for (int i = 0; i < before.size(); i++) {
            PathTree<Change> change = changes.indexes().get(i);
            if (change == null) {
                after.add(before.get(i));
            } else {
                changed(Optional.of(before.get(i)), change).ifPresent(after::add);
            }
        }
        for (PathTree<Change> change : changes.indexes().tailMap(before.size(), true).values()) {
            changed(Optional.empty(), change).ifPresent(after::add);
        }
        return after;
    }

    private Optional<Value> changed(Optional<Value> before, PathTree<Change> change) {
        if (change.end().isPresent()) {
            return switch (change.end().get().action()) {
                case Action.Set _ -> change.end().get().value();
                case Action.Remove _ -> Optional.empty();
                case Action.Add(_, Operand value) -> Optional.of(added(before, literal(value)));
                case Action.Delete(_, Operand value) -> deleted(before, literal(value));
            };
        }
        if (before.isPresent()
                && before.get() instanceof Value.Document(var attributes)
                && !change.names().isEmpty()) {
            return Optional.of(new Value.Document(document(attributes, change)));
        }
        if (before.isPresent()
                && before.get() instanceof Value.Sequence(var values)
                && !change.indexes().isEmpty()) {
            return Optional.of(new Value.Sequence(sequence(values, change)));
        }
        throw ErrorMessage.UPDATE_PATH.refusal();
    }

    private static Value literal(Operand operand) {
        if (operand instanceof Operand.Literal(Value value)) {
            return value;
        }
        throw new IllegalArgumentException("not a literal: " + operand);
    }

    private Value added(Optional<Value> before, Value change) {
        if (before.isEmpty()) {
            return change;
        }
        if (before.get() instanceof Value.Numeric(Decimal number)
                && change instanceof Value.Numeric(Decimal more)) {
            return new Value.Numeric(number.plus(more));
        }
        if (before.get() instanceof Value.Set set
                && change instanceof Value.Set more
                && set.type() == more.type()) {
            return ScalarOrder.union(set, more);
        }
        throw mismatch.refusal();
    }

    private Optional<Value> deleted(Optional<Value> before, Value change) {
        if (before.isEmpty()) {
            return before;
        }
        if (before.get() instanceof Value.Set set
                && change instanceof Value.Set less
                && set.type() == less.type()) {
            List<Value> rest = ScalarOrder.without(set, less);
            return rest.isEmpty() ? Optional.empty() : Optional.of(new Value.Set(set.type(), rest));
        }
        throw mismatch.refusal();
    }

    private Value value(Operand operand, ItemView item) {
        return switch (operand) {
            case Operand.Literal(Value value) -> value;
            case Operand.At(Path path) ->
                    item.at(path).orElseThrow(ErrorMessage.UPDATE_ATTRIBUTE::refusal);
            case Operand.Arithmetic(boolean minus, Operand left, Operand right) -> {
                Decimal x = number(value(left, item));
                Decimal y = number(value(right, item));
                yield new Value.Numeric(minus ? x.minus(y) : x.plus(y));
            }
            case Operand.Call(String name, var arguments) ->
                    name.equals(Functions.LIST_APPEND)
                            ? appended(arguments.get(0), arguments.get(1), item)
                            : existing(arguments, item);
            case Operand.Placeholder(String placeholder) ->
                    throw new IllegalArgumentException("not bound: " + placeholder);
        };
    }

    private Value existing(List<Operand> arguments, ItemView item) {
        if (arguments.getFirst() instanceof Operand.At(Path path)) {
            return item.at(path).orElseGet(() -> value(arguments.get(1), item));
        }
        throw new IllegalArgumentException("not a path: " + arguments.getFirst());
    }

    private Value appended(Operand first, Operand second, ItemView item) {
        List<Value> all = new ArrayList<>(list(value(first, item)));
        all.addAll(list(value(second, item)));
        return new Value.Sequence(all);
    }

    private List<Value> list(Value value) {
        if (value instanceof Value.Sequence(var values)) {
            return values;
        }
        throw mismatch.refusal();
    }

    private Decimal number(Value value) {
        if (value instanceof Value.Numeric(Decimal number)) {
            return number;
        }
        throw mismatch.refusal();
    }
}
