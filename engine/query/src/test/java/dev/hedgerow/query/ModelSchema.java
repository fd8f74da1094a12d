package dev.hedgerow.query;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one node type of {@link MergeModelTest}. The graph decides the numbers of its parts and how
 * schemas merge; the model decides what that means for rows.
 *
 * @param type the number of the type; it changes with the key
 * @param columns without the key
 */
record ModelSchema(int type, boolean textKey, List<Column> columns) {
    /** The value of a conversion that fails. */
    record Failed(Object input) {}

    /**
     * @param rule in the schema language, or empty
     * @param source the column that was converted to this one
     */
    record Column(
            int number,
            String name,
            boolean text,
            boolean required,
            String rule,
            Optional<String> expression,
            Optional<Object> filler,
            @Nullable Column source,
            boolean adds) {
        static Column of(String name) {
            return new Column(
                    0,
                    name,
                    false,
                    name.equals("c"),
                    "",
                    Optional.empty(),
                    name.equals("c") ? Optional.of(1L) : Optional.empty(),
                    null,
                    false);
        }

        Column with(
                boolean isText,
                boolean isRequired,
                String newRule,
                Optional<String> newExpression) {
            return new Column(
                    number, name, isText, isRequired, newRule, newExpression, filler, source, adds);
        }

        Object value(long number) {
            return text ? Long.toString(number) : (Object) number;
        }

        @Override
        public String toString() {
            return "%s: %s%s %s %s %s"
                    .formatted(
                            name,
                            text ? "String" : "I64",
                            required ? "" : "?",
                            name.equals("c") ? "@default(\"1\")" : "",
                            rule,
                            expression.map(each -> "@convert(\"" + each + "\")").orElse(""));
        }
    }

    static final ModelSchema FIRST =
            new ModelSchema(0, true, List.of(Column.of("a"), Column.of("b")));

    /** The model of a stored schema. */
    static ModelSchema of(Schema schema, Graph graph) {
        NodeType type = schema.node("P").orElseThrow();
        return new ModelSchema(
                type.number(),
                type.key().getFirst().type() == ValueType.Scalar.STRING,
                type.properties().stream()
                        .filter(each -> !type.key().contains(each))
                        .map(each -> column(type, each, graph))
                        .toList());
    }

    private static Column column(NodeType type, Property property, Graph graph) {
        String rule =
                type.constraints().stream()
                        .filter(each -> each.properties().contains(property.number()))
                        .map(each ->
                                each instanceof Constraint.Range ? "@range(0..2)" : each.kind())
                        .sorted()
                        .collect(Collectors.joining(" "));
        var conversion = Optional.ofNullable(type.shape().conversions().get(property.number()));
        Column source =
                conversion
                        .map(each -> {
                            NodeType earlier = graph.schema(each.from()).node("P").orElseThrow();
                            return column(
                                    earlier, earlier.shape().property(each.replaces()), graph);
                        })
                        .orElse(null);
        return new Column(
                property.number(),
                property.name(),
                property.type() == ValueType.Scalar.STRING,
                !property.nullable(),
                rule,
                property.convertedBy(),
                property.filler(),
                source,
                conversion.flatMap(RowDefinition.Conversion::expression).isPresent());
    }

    String text() {
        return columns.stream()
                .map(Column::toString)
                .collect(
                        Collectors.joining(
                                " ",
                                "node P { name: %s @key ".formatted(textKey ? "String" : "I64"),
                                " }"));
    }

    Object key(String name) {
        return textKey ? name : (Object) Long.parseLong(name);
    }

    /** The schema with the property, if it does not have it. */
    ModelSchema with(String name) {
        return columns.stream().anyMatch(each -> each.name().equals(name))
                ? this
                : new ModelSchema(
                        type,
                        textKey,
                        Stream.concat(columns.stream(), Stream.of(Column.of(name))).toList());
    }

    /** The schema after one random step of any category. */
    ModelSchema changed(Random random) {
        int step = random.nextInt(16);
        if (step == 0) {
            return new ModelSchema(type, !textKey, columns);
        }
        if (step < 4 || columns.size() < 2) {
            return with(String.valueOf((char) ('a' + random.nextInt(4))));
        }
        var changed = new ArrayList<>(columns);
        int at = random.nextInt(changed.size());
        Column old = changed.get(at);
        String anyType = old.rule().replace("@range(0..2)", "");
        switch (step) {
            case 4, 5, 6 -> changed.remove(at);
            case 7, 8, 9 ->
                    changed.set(
                            at, old.with(!old.text(), old.required(), anyType, old.expression()));
            case 10 ->
                    changed.set(
                            at,
                            old.with(
                                    false,
                                    old.required(),
                                    old.rule(),
                                    Optional.of(
                                            "toInteger(%s) + 1 + 0 * %d"
                                                    .formatted(old.name(), random.nextInt(3)))));
            case 11 ->
                    changed.set(
                            at,
                            old.with(old.text(), !old.required(), old.rule(), old.expression()));
            default ->
                    changed.set(
                            at,
                            old.with(
                                    old.text(),
                                    old.required(),
                                    List.of(
                                                    "",
                                                    "@unique",
                                                    "@index",
                                                    old.text() ? "" : "@range(0..2)")
                                            .get(random.nextInt(4)),
                                    old.expression()));
        }
        return new ModelSchema(type, textKey, changed);
    }

    boolean has(Column column) {
        return columns.stream().anyMatch(each -> each.number() == column.number());
    }

    /**
     * Whether the values of a column of another schema are kept or converted. They are not if their
     * conversions lead through a column that the other schema has dropped.
     *
     * @param had whether the other schema or one before it had a column
     */
    boolean keeps(ModelSchema other, Column column, Predicate<Column> had) {
        for (Column each : columns) {
            Column input = each;
            while (input != null && !other.has(input)) {
                input = input.equals(each) || !had.test(input) ? input.source() : null;
            }
            if (input != null && input.number() == column.number()) {
                return true;
            }
        }
        return false;
    }

    /**
     * A row of this schema in another one.
     *
     * @param had whether this schema or one before it had a column
     */
    Map<String, Object> convert(Map<String, Object> row, ModelSchema to, Predicate<Column> had) {
        var converted = new TreeMap<String, Object>();
        for (Column column : to.columns) {
            Object value = value(row, column, had);
            if (value != null) {
                converted.put(column.name(), value);
            }
        }
        return converted;
    }

    private @Nullable Object value(Map<String, Object> row, Column column, Predicate<Column> had) {
        Column source = column.source();
        if (has(column) || source == null) {
            return has(column) ? row.get(column.name()) : column.filler().orElse(null);
        }
        Object input = !has(source) && had.test(source) ? null : value(row, source, had);
        if (input == null || input instanceof Failed) {
            return input;
        }
        if (input.equals("x")) {
            return column.text() ? input : new Failed(input);
        }
        return column.value(Long.parseLong(input.toString()) + (column.adds() ? 1 : 0));
    }

    /** Whether the rows obey the schema. */
    boolean allows(Collection<Map<String, Object>> rows) {
        for (Column column : columns) {
            List<Object> values =
                    rows.stream()
                            .map(row -> row.get(column.name()))
                            .filter(Objects::nonNull)
                            .toList();
            if (values.stream().anyMatch(Failed.class::isInstance)
                    || (column.required() && values.size() < rows.size())
                    || (column.rule().contains("@unique")
                            && Set.copyOf(values).size() < values.size())
                    || (column.rule().contains("@range")
                            && values.stream().anyMatch(each -> (Long) each > 2))) {
                return false;
            }
        }
        return true;
    }
}
