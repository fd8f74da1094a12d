package dev.hedgerow.dynamodb.reference;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A simple model of one table with a string {@code pk} as its partition key and a number as its
 * sort key: items in a sorted map, and each operation in a few lines.
 */
final class Model {
    /** Items by partition and then by sort key. */
    private NavigableMap<String, NavigableMap<BigDecimal, Map<String, ModelValue>>> items =
            new TreeMap<>();

    /** A change of one item: Put, Update, Delete or ConditionCheck. */
    record Change(
            String act,
            Map<String, ModelValue> attributes,
            Optional<Conditions> condition,
            Optional<Updates> update) {
        String pk() {
            return ModelValue.in(attributes, "pk").body().toString();
        }

        BigDecimal sk() {
            return ModelValue.in(attributes, "sk").number();
        }

        /** Checks that do not need the table. */
        void check() {
            update.ifPresent(Updates::check);
            condition.ifPresent(c -> c.check("ConditionExpression"));
        }
    }

    /** A change with an effect, for the stream: the item before and after it. */
    record Trace(Map<String, ModelValue> before, Map<String, ModelValue> after) {}

    /** Whether there is an index on the string {@code g}. */
    boolean indexed;

    /** All changes with an effect so far. */
    final List<Trace> traces = new ArrayList<>();

    /** The conflict of the item with the index, if there is one. */
    Optional<String> indexFault(Map<String, ModelValue> item) {
        ModelValue group = item.get("g");
        return indexed && group != null && !group.tag().equals("S")
                ? Optional.of(
                        "One or more parameter values were invalid: Type mismatch for Index Key g Expected: S Actual: %s IndexName: byg"
                                .formatted(group.tag()))
                : Optional.empty();
    }

    /** The conflict of a put with the index, which is checked before its condition. */
    Optional<String> indexFault(Change change) {
        return change.act.equals("Put") ? indexFault(change.attributes) : Optional.empty();
    }

    /** The condition of a change is false. */
    static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    Optional<Map<String, ModelValue>> find(String pk, BigDecimal sk) {
        return Optional.ofNullable(items.getOrDefault(pk, new TreeMap<>()).get(sk));
    }

    Optional<Map<String, ModelValue>> find(Map<String, ModelValue> key) {
        return find(ModelValue.in(key, "pk").body().toString(), ModelValue.in(key, "sk").number());
    }

    /** The items of a partition, in order. */
    List<Map<String, ModelValue>> partition(String pk) {
        return new ArrayList<>(items.getOrDefault(pk, new TreeMap<>()).values());
    }

    List<Map<String, ModelValue>> all() {
        var all = new ArrayList<Map<String, ModelValue>>();
        items.values().forEach(partition -> all.addAll(partition.values()));
        return all;
    }

    /**
     * Applies the change, or throws without an effect. Returns the new item; empty after a
     * deletion.
     */
    Map<String, ModelValue> apply(Change change) {
        refuse(indexFault(change));
        Map<String, ModelValue> before = find(change.pk(), change.sk()).orElse(Map.of());
        if (change.condition.isPresent() && !change.condition.get().holds(before)) {
            throw new Failed();
        }
        Map<String, ModelValue> after =
                switch (change.act) {
                    case "Put" -> change.attributes;
                    case "Update" -> {
                        Map<String, ModelValue> base =
                                before.isEmpty() ? change.attributes : before;
                        Map<String, ModelValue> updated =
                                change.update.map(update -> update.apply(base)).orElse(base);
                        boolean removes = change.update.filter(Updates::onlyRemoves).isPresent();
                        yield before.isEmpty() && removes ? Map.of() : updated;
                    }
                    case "Delete" -> Map.of();
                    default -> before;
                };
        if (change.act.equals("Update")) {
            refuse(indexFault(after));
        }
        if (!before.equals(after)) {
            traces.add(new Trace(before, after));
        }
        var partition = items.computeIfAbsent(change.pk(), _ -> new TreeMap<>());
        if (after.isEmpty()) {
            partition.remove(change.sk());
        } else {
            partition.put(change.sk(), after);
        }
        return after;
    }

    private static void refuse(Optional<String> fault) {
        if (fault.isPresent()) {
            throw new ModelError(fault.get());
        }
    }

    /**
     * Applies all changes or none. Returns a code and a message for each change that is a reason.
     */
    List<String> applyAll(List<Change> changes) {
        var before = copy();
        int traced = traces.size();
        var codes = new ArrayList<String>();
        boolean failed = false;
        for (Change change : changes) {
            String code = "None";
            try {
                apply(change);
            } catch (Failed _) {
                code = "ConditionalCheckFailed";
            } catch (ModelError _) {
                code = "ValidationError";
            }
            failed |= !code.equals("None");
            codes.add(code);
        }
        if (failed) {
            items = before;
            traces.subList(traced, traces.size()).clear();
        }
        return failed ? codes : List.of();
    }

    private NavigableMap<String, NavigableMap<BigDecimal, Map<String, ModelValue>>> copy() {
        var copy = new TreeMap<String, NavigableMap<BigDecimal, Map<String, ModelValue>>>();
        items.forEach((pk, partition) -> copy.put(pk, new TreeMap<>(partition)));
        return copy;
    }

    /** The projected parts of an item; all of them without a projection. */
    static ModelValue projected(Map<String, ModelValue> item, Optional<List<List<Object>>> paths) {
        return ModelValue.map(
                paths.map(p -> DocumentPaths.project(item, p)).orElse(new LinkedHashMap<>(item)));
    }
}
