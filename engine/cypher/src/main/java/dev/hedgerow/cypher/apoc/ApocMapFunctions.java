package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.apoc.ApocListFunctions.elements;
import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.map;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.ListFunctions;
import dev.hedgerow.cypher.value.Container;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.HeapSize;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The functions {@code apoc.map} and {@code apoc.any}, after APOC's reference. */
final class ApocMapFunctions {
    private static final String NAME = "apoc.map";

    private ApocMapFunctions() {}

    static void register(FunctionRegistry registry) {
        registerConstructors(registry);
        registerChanges(registry);
        registerAccess(registry);
        registerAny(registry);
    }

    private static void registerConstructors(FunctionRegistry registry) {
        registry.add(
                "apoc.map.fromPairs(pairs: LIST): MAP",
                "From lists of a key and a value.",
                (c, a) -> fromPairs(a[0], c));
        registry.add(
                "apoc.map.fromLists(keys: LIST, values: LIST): MAP",
                "From keys and as many values.",
                (c, a) -> zipped(elements(a[0]), elements(a[1]), c));
        registry.add(
                "apoc.map.fromValues(values: LIST): MAP",
                "From alternating keys and values.",
                (c, a) -> fromValues(a[0], c));
        registry.add(
                "apoc.map.setPairs(map: MAP, pairs: LIST): MAP",
                "The map with the entries of `fromPairs`.",
                (c, a) -> merged(Arrays.asList(a[0], fromPairs(a[1], c)), c));
        registry.add(
                "apoc.map.setLists(map: MAP, keys: LIST, values: LIST): MAP",
                "The map with the entries of `fromLists`.",
                (c, a) ->
                        merged(Arrays.asList(a[0], zipped(elements(a[1]), elements(a[2]), c)), c));
        registry.add(
                "apoc.map.setValues(map: MAP, values: LIST): MAP",
                "The map with the entries of `fromValues`.",
                (c, a) -> merged(Arrays.asList(a[0], fromValues(a[1], c)), c));
        registry.add(
                "apoc.map.merge(a: MAP, b: MAP): MAP",
                "The entries of both maps; the second wins.",
                (c, a) -> merged(Arrays.asList(a), c));
        registry.add(
                "apoc.map.mergeList(maps: LIST): MAP",
                "The entries of all maps; later ones win.",
                (c, a) -> merged(elements(a[0]), c));
        registry.add(
                "apoc.map.groupBy(list: LIST, key: STRING): MAP",
                "The last element for each value of a property.",
                (c, a) -> {
                    var last = new MapValue();
                    groups(a, c)
                            .forEach((key, group) -> last.put(key, group.getLast(), c.budget()));
                    return last;
                });
        registry.add(
                "apoc.map.groupByMulti(list: LIST, key: STRING): MAP",
                "All elements for each value of a property.",
                (c, a) -> Container.element(groups(a, c), c.budget()));
    }

    private static void registerChanges(FunctionRegistry registry) {
        for (String name : List.of("setKey", "setEntry")) {
            registry.add(
                    "apoc.map." + name + "(map: MAP, key: STRING, value: ANY): MAP",
                    "The map with an entry.",
                    (c, a) ->
                            merged(
                                    Arrays.asList(
                                            a[0], Collections.singletonMap(text(NAME, a[1]), a[2])),
                                    c));
        }
        registry.add(
                "apoc.map.removeKey(map: MAP, key: STRING, config?: MAP): MAP",
                "The map without a key; `{recursive: true}` includes inner maps.",
                (c, a) -> without(map(NAME, a[0]), Set.of(text(NAME, a[1])), isRecursive(a), c));
        registry.add(
                "apoc.map.removeKeys(map: MAP, keys: LIST, config?: MAP): MAP",
                "The same for several keys.",
                (c, a) -> without(map(NAME, a[0]), keys(a[1]), isRecursive(a), c));
        registry.add(
                "apoc.map.clean(map: MAP, keys: LIST, values: LIST): MAP",
                "The map without some keys, some values, and nulls.",
                (c, a) -> {
                    Set<String> keys = keys(a[1]);
                    List<?> values = elements(a[2]);
                    var kept = new MapValue();
                    map(NAME, a[0])
                            .forEach((key, value) -> {
                                boolean isUnwanted =
                                        value == null
                                                || keys.contains(key)
                                                || ListFunctions.indexOf(values, value, c.budget())
                                                        >= 0
                                                || (value instanceof Number
                                                        && ListFunctions.indexOf(
                                                                        values,
                                                                        key(value),
                                                                        c.budget())
                                                                >= 0);
                                if (!isUnwanted) {
                                    kept.put(key, value, c.budget());
                                }
                            });
                    return kept;
                });
        registry.add(
                "apoc.map.flatten(map: MAP, delimiter?: STRING): MAP",
                "Replaces inner maps by entries with joined keys, such as `a.b`.",
                (c, a) ->
                        flatten(
                                map(NAME, a[0]),
                                "",
                                optional(String.class, NAME, a, 1, "."),
                                new MapValue(),
                                c));
    }

    private static void registerAccess(FunctionRegistry registry) {
        registry.add(
                "apoc.map.get(map: MAP, key: STRING, default?: ANY, fail?: BOOLEAN): ANY",
                "A value; without it and a default an error, unless `fail` is false.",
                (_, a) ->
                        get(
                                map(NAME, a[0]),
                                text(NAME, a[1]),
                                a.length > 2 ? a[2] : null,
                                optional(Boolean.class, NAME, a, 3, true)));
        registry.add(
                "apoc.map.submap(map: MAP, keys: LIST, defaults?: LIST, fail?: BOOLEAN): MAP",
                "Some entries, each as by `apoc.map.get`.",
                (c, a) -> zipped(elements(a[1]), getAll(a, c), c));
        registry.add(
                "apoc.map.mget(map: MAP, keys: LIST, defaults?: LIST, fail?: BOOLEAN): LIST",
                "Their values.",
                (c, a) -> getAll(a, c));
        registry.add(
                "apoc.map.values(map: MAP, keys?: LIST, addNulls?: BOOLEAN): LIST",
                "The values of some keys.",
                (c, a) -> {
                    Map<String, @Nullable Object> map = map(NAME, a[0]);
                    var values = new ListValue();
                    for (Object key : elements(a.length > 1 ? a[1] : null)) {
                        if (map.containsKey(text(NAME, key))
                                || optional(Boolean.class, NAME, a, 2, false)) {
                            values.append(map.get(text(NAME, key)), c.budget());
                        }
                    }
                    return values;
                });
        registry.add(
                "apoc.map.sortedProperties(map: MAP, ignoreCase?: BOOLEAN): LIST",
                "The pairs of a key and a value, by key; the default ignores case.",
                (c, a) -> {
                    var sorted =
                            new TreeMap<String, @Nullable Object>(
                                    optional(Boolean.class, NAME, a, 1, true)
                                            ? String.CASE_INSENSITIVE_ORDER.thenComparing(
                                                    Comparator.naturalOrder())
                                            : Comparator.naturalOrder());
                    sorted.putAll(map(NAME, a[0]));
                    var pairs = new ListValue();
                    sorted.forEach(
                            (key, value) -> pairs.append(Arrays.asList(key, value), c.budget()));
                    return pairs;
                });
    }

    private static void registerAny(FunctionRegistry registry) {
        registry.add(
                "apoc.any.property(value: ANY, key: STRING): ANY",
                "A property of a map, node or relationship; null for other values.",
                (_, a) -> hasProperties(a[0]) ? Properties.element(a[0], a[1]) : null);
        registry.add(
                "apoc.any.properties(value: ANY, keys?: LIST): MAP",
                "All or some properties of a map, node or relationship.",
                (c, a) -> {
                    if (!hasProperties(a[0])) {
                        return null;
                    }
                    MapValue all = merged(Collections.singletonList(a[0]), c);
                    if (a.length > 1 && a[1] != null) {
                        all.keySet().retainAll(keys(a[1]));
                    }
                    return all;
                });
    }

    static boolean hasProperties(@Nullable Object value) {
        return value instanceof Map
                || value instanceof NodeValue
                || value instanceof RelationshipValue;
    }

    /** A simple value as the key of a map. */
    static String key(@Nullable Object value) {
        if (value == null || value instanceof List || hasProperties(value)) {
            throw Arguments.refusal("A map key", value);
        }
        return ValueFormat.of(value);
    }

    private static Set<String> keys(@Nullable Object list) {
        return elements(list).stream().map(each -> text(NAME, each)).collect(Collectors.toSet());
    }

    private static MapValue fromPairs(@Nullable Object pairs, CallContext context) {
        var map = new MapValue();
        for (Object each : elements(pairs)) {
            context.budget().step();
            List<?> pair = elements(each);
            if (!pair.isEmpty()) {
                map.put(
                        key(pair.getFirst()),
                        pair.size() > 1 ? pair.get(1) : null,
                        context.budget());
            }
        }
        return map;
    }

    private static MapValue fromValues(@Nullable Object values, CallContext context) {
        List<?> all = ListValue.of(elements(values), context.budget());
        return zipped(everyOther(all, 0), everyOther(all, 1), context);
    }

    private static ListValue getAll(@Nullable Object[] arguments, CallContext context) {
        Map<String, @Nullable Object> map = map(NAME, arguments[0]);
        Iterator<?> defaults = elements(arguments.length > 2 ? arguments[2] : null).iterator();
        var values = new ListValue();
        for (Object key : elements(arguments[1])) {
            values.append(
                    get(
                            map,
                            text(NAME, key),
                            defaults.hasNext() ? defaults.next() : null,
                            optional(Boolean.class, NAME, arguments, 3, true)),
                    context.budget());
        }
        return values;
    }

    private static List<?> everyOther(List<?> list, int first) {
        return IntStream.iterate(first, i -> i < list.size(), i -> i + 2)
                .mapToObj(list::get)
                .toList();
    }

    private static MapValue zipped(List<?> keys, List<?> values, CallContext context) {
        if (keys.size() != values.size()) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "Expected one value for each of the %d keys, got %d."
                            .formatted(keys.size(), values.size()));
        }
        var map = new MapValue();
        for (int i = 0; i < keys.size(); i++) {
            map.put(key(keys.get(i)), values.get(i), context.budget());
        }
        return map;
    }

    private static MapValue merged(List<?> maps, CallContext context) {
        var merged = new MapValue();
        for (Object each : maps) {
            context.budget().step();
            if (each != null) {
                merged.putAll(map(NAME, each), context.budget());
            }
        }
        return merged;
    }

    private static Map<String, ListValue> groups(
            @Nullable Object[] arguments, CallContext context) {
        var groups = new LinkedHashMap<String, ListValue>();
        long bytes = 128L * elements(arguments[0]).size();
        context.budget().admit(bytes);
        for (Object each : elements(arguments[0])) {
            Object value = Properties.get(each, text(NAME, arguments[1]));
            if (value != null) {
                String key = key(value);
                bytes += groups.containsKey(key) ? 0 : HeapSize.of(key);
                context.budget().admit(bytes);
                groups.computeIfAbsent(key, _ -> new ListValue()).append(each, context.budget());
            }
        }
        return groups;
    }

    private static boolean isRecursive(@Nullable Object[] arguments) {
        Map<String, @Nullable Object> config =
                arguments.length > 2 && arguments[2] != null ? map(NAME, arguments[2]) : Map.of();
        if (!Set.of("recursive").containsAll(config.keySet())) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "Unknown option for removing keys: only 'recursive' is supported.");
        }
        return Objects.equals(config.get("recursive"), true);
    }

    /** A recursive removal also drops the maps and lists that are empty afterwards. */
    private static MapValue without(
            Map<String, @Nullable Object> map,
            Set<String> keys,
            boolean isRecursive,
            CallContext context) {
        var kept = new MapValue();
        map.forEach((key, value) -> {
            Object rest = isRecursive ? inner(value, keys, context) : value;
            if (!keys.contains(key) && !(isRecursive && isEmpty(rest))) {
                kept.put(key, rest, context.budget());
            }
        });
        return kept;
    }

    private static @Nullable Object inner(
            @Nullable Object value, Set<String> keys, CallContext context) {
        context.budget().step();
        if (value instanceof List<?> list) {
            var kept = new ListValue();
            for (Object each : list) {
                Object rest = each instanceof Map ? inner(each, keys, context) : each;
                if (!(rest instanceof Map && isEmpty(rest))) {
                    kept.append(rest, context.budget());
                }
            }
            return kept;
        }
        return value instanceof Map ? without(map(NAME, value), keys, true, context) : value;
    }

    private static boolean isEmpty(@Nullable Object value) {
        return (value instanceof Map<?, ?> map && map.isEmpty())
                || (value instanceof List<?> list && list.isEmpty());
    }

    private static MapValue flatten(
            Map<String, @Nullable Object> map,
            String prefix,
            String delimiter,
            MapValue flat,
            CallContext context) {
        map.forEach((key, value) -> {
            // a map counts only its values, and these keys can be long
            context.budget()
                    .admit(
                            (flat.size() + 1L)
                                    * (prefix.length() + key.length() + delimiter.length()));
            context.budget().visit(prefix);
            if (value instanceof Map) {
                flatten(map(NAME, value), prefix + key + delimiter, delimiter, flat, context);
            } else {
                flat.put(prefix + key, value, context.budget());
            }
        });
        return flat;
    }

    private static @Nullable Object get(
            Map<String, @Nullable Object> map,
            String key,
            @Nullable Object otherwise,
            boolean fails) {
        if (fails && otherwise == null && !map.containsKey(key)) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "The map has no key %s.".formatted(ValueFormat.described(key)));
        }
        return map.getOrDefault(key, otherwise);
    }
}
