package dev.hedgerow.dynamodb.reference;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A value of the reference model: a type tag and a plain Java value.
 *
 * @param body String for S and B (base 64), BigDecimal for N without needless zeros, Boolean, a Set
 *     of values, a List of values, or a Map to values
 */
record ModelValue(String tag, Object body) {
    static ModelValue s(String text) {
        return new ModelValue("S", text);
    }

    static ModelValue n(BigDecimal number) {
        return new ModelValue(
                "N", number.signum() == 0 ? BigDecimal.ZERO : number.stripTrailingZeros());
    }

    static ModelValue n(long number) {
        return n(BigDecimal.valueOf(number));
    }

    static ModelValue map(Map<String, ModelValue> attributes) {
        return new ModelValue("M", attributes);
    }

    @SuppressWarnings("unchecked")
    Map<String, ModelValue> attributes() {
        return (Map<String, ModelValue>) body;
    }

    @SuppressWarnings("unchecked")
    List<ModelValue> elements() {
        return (List<ModelValue>) body;
    }

    @SuppressWarnings("unchecked")
    Set<ModelValue> members() {
        return (Set<ModelValue>) body;
    }

    boolean isSet() {
        return tag.length() == 2;
    }

    BigDecimal number() {
        return (BigDecimal) body;
    }

    /** An attribute that must exist. */
    static ModelValue in(Map<String, ModelValue> attributes, String name) {
        return Objects.requireNonNull(attributes.get(name), name);
    }

    /** The value as JSON. */
    String json() {
        return "{\"" + tag + "\":" + content() + "}";
    }

    private String content() {
        return switch (tag) {
            case "S", "B" -> "\"" + body + "\"";
            case "N" -> "\"" + number().toPlainString() + "\"";
            case "BOOL" -> body.toString();
            case "NULL" -> "true";
            case "L" -> joined("[", elements().stream().map(ModelValue::json).toList(), "]");
            case "M" -> json(attributes());
            default -> joined("[", members().stream().map(ModelValue::content).toList(), "]");
        };
    }

    static String json(Map<String, ModelValue> attributes) {
        var parts = new ArrayList<String>();
        attributes.forEach((name, value) -> parts.add("\"" + name + "\":" + value.json()));
        return joined("{", parts, "}");
    }

    private static String joined(String open, List<String> parts, String close) {
        return open + String.join(",", parts) + close;
    }

    /** Converts the tree of {@link Json}. */
    static ModelValue of(Object tree) {
        var entry = ((Map<?, ?>) tree).entrySet().iterator().next();
        String tag = entry.getKey().toString();
        Object content = entry.getValue();
        return switch (tag) {
            case "S", "B" -> new ModelValue(tag, content);
            case "N" -> n(new BigDecimal((String) content));
            case "BOOL" -> new ModelValue(tag, content);
            case "NULL" -> new ModelValue(tag, true);
            case "L" ->
                    new ModelValue(
                            tag,
                            new ArrayList<>(
                                    ((List<?>) content).stream().map(ModelValue::of).toList()));
            case "M" -> map(attributes(content));
            default -> {
                Set<ModelValue> members = new LinkedHashSet<>();
                for (Object member : (List<?>) content) {
                    members.add(
                            tag.equals("NS")
                                    ? n(new BigDecimal((String) member))
                                    : new ModelValue(tag.substring(0, 1), member));
                }
                yield new ModelValue(tag, members);
            }
        };
    }

    static Map<String, ModelValue> attributes(Object tree) {
        var attributes = new LinkedHashMap<String, ModelValue>();
        ((Map<?, ?>) tree).forEach((name, value) -> attributes.put(name.toString(), of(value)));
        return attributes;
    }

    /** A random value from a small set, so that equal ones occur. */
    static ModelValue any(SplittableRandom random, int levels) {
        return switch (random.nextInt(levels > 0 ? 12 : 8)) {
            case 0, 1 -> s(List.of("", "a", "ab", "b", "S", "N").get(random.nextInt(6)));
            case 2, 3 -> n(BigDecimal.valueOf(random.nextInt(-3, 6), random.nextInt(0, 2)));
            case 4 ->
                    new ModelValue(
                            "B", Base64.getEncoder().encodeToString(new byte[random.nextInt(3)]));
            case 5 -> new ModelValue("BOOL", random.nextBoolean());
            case 6 -> new ModelValue("NULL", true);
            case 7 -> set(random);
            case 8, 9 -> {
                List<ModelValue> elements = new ArrayList<>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    elements.add(any(random, levels - 1));
                }
                yield new ModelValue("L", elements);
            }
            default -> {
                Map<String, ModelValue> attributes = new LinkedHashMap<>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    attributes.put(name(random), any(random, levels - 1));
                }
                yield map(attributes);
            }
        };
    }

    private static ModelValue set(SplittableRandom random) {
        boolean numbers = random.nextBoolean();
        Set<ModelValue> members = new LinkedHashSet<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            members.add(numbers ? n(random.nextInt(4)) : s("m" + random.nextInt(4)));
        }
        return new ModelValue(numbers ? "NS" : "SS", members);
    }

    static String name(SplittableRandom random) {
        return List.of("a", "b", "c", "d").get(random.nextInt(4));
    }
}
