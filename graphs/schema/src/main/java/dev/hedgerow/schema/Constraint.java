package dev.hedgerow.schema;

import dev.hedgerow.kernel.RegularExpression;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A rule of a type, or an index. It refers to properties by number, so a rename does not affect it.
 * The key of a type is not a constraint: see {@link RowDefinition#key()}.
 */
public sealed interface Constraint {
    /** The number of the rule. It never changes, and the type never uses it again. */
    int number();

    /** What it demands in an open graph; empty in a typed one. */
    default Optional<LabelRule> labelRule() {
        return switch (this) {
            case Unique unique -> unique.columns().rule();
            case OnLabel own -> Optional.of(own.rule());
            case Index _, Range _, Check _ -> Optional.empty();
        };
    }

    /** The constraint for a rule of an open graph. */
    static Constraint of(int number, LabelRule rule) {
        return rule.kind().isUnique()
                ? new Unique(
                        number,
                        new Columns(List.of(OpenRow.PROPERTIES), false, false, Optional.of(rule)))
                : new OnLabel(number, rule);
    }

    /** The numbers of the properties that it is about. */
    default List<Integer> properties() {
        return switch (this) {
            case Unique unique -> unique.columns().properties();
            case Index index -> index.columns().properties();
            case Range range -> List.of(range.property());
            case Check check -> List.of(check.property());
            case OnLabel _ -> List.of(OpenRow.PROPERTIES);
        };
    }

    /** The same rule with another number. */
    default Constraint numbered(int number) {
        return switch (this) {
            case Unique(_, Columns columns) -> new Unique(number, columns);
            case Index(_, Columns columns, Map<String, Object> options) ->
                    new Index(number, columns, options);
            case Range(_, int property, var min, var max) -> new Range(number, property, min, max);
            case Check(_, int property, RegularExpression pattern) ->
                    new Check(number, property, pattern);
            case OnLabel(_, LabelRule rule) -> new OnLabel(number, rule);
        };
    }

    /** The text in the schema language, without the names of properties. */
    default String kind() {
        return switch (this) {
            case Unique _ -> "@unique";
            case Index index ->
                    (index.isFullText() ? "full-text @index" : "@index")
                            + (index.options().containsKey(Index.NAME)
                                    ? " '" + index.options().get(Index.NAME) + "'"
                                    : "");
            case OnLabel own -> own.rule().kind().toString();
            case Range range -> "@range " + range.bounds();
            case Check check -> "@check \"" + check.pattern() + "\"";
        };
    }

    /**
     * The constraint with its type and properties, for messages: {@code @unique of Person.name,
     * Person.age}.
     */
    default String of(EntityType type) {
        if (labelRule().isPresent()) {
            return labelRule().get().toString();
        }
        var names = new ArrayList<String>();
        switch (this) {
            case Unique unique -> unique.columns().addNames(type, names);
            case Index index -> index.columns().addNames(type, names);
            case Range range -> names.add(Columns.name(type, range.property()));
            case Check check -> names.add(Columns.name(type, check.property()));
            case OnLabel _ -> {}
        }
        return kind() + " of " + String.join(", ", names);
    }

    /**
     * The columns of a rule: properties, and for relationships their ends.
     *
     * @param rule in an open graph, selects the rows and the values within their map of properties
     */
    record Columns(
            List<Integer> properties, boolean source, boolean target, Optional<LabelRule> rule) {
        public Columns(List<Integer> properties, boolean source, boolean target) {
            this(properties, source, target, Optional.empty());
        }

        public Columns {
            properties = List.copyOf(properties);
        }

        private void addNames(EntityType type, List<String> names) {
            if (source) {
                names.add("@src");
            }
            if (target) {
                names.add("@dst");
            }
            properties.forEach(property -> names.add(name(type, property)));
        }

        private static String name(EntityType type, int property) {
            return type.name() + "." + type.shape().property(property).name();
        }
    }

    /** All these values together are unique in the type. Rows with a null are exempt. */
    record Unique(int number, Columns columns) implements Constraint {}

    /**
     * An index on these values.
     *
     * @param options of a search index: its {@link #KIND}, its {@link #NAME}, and the settings of
     *     {@link dev.hedgerow.search.IndexOptions}
     */
    record Index(int number, Columns columns, Map<String, Object> options) implements Constraint {
        public static final String KIND = "kind";
        public static final String FULLTEXT = "fulltext";
        public static final String NAME = "name";

        public Index {
            options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
        }

        public boolean isFullText() {
            return options.containsKey(KIND);
        }

        /** Whether it sorts rows by their values. A full-text or vector index does not. */
        public boolean isOrdered(RowDefinition shape) {
            return !isFullText()
                    && shape.properties(columns).stream()
                            .allMatch(property -> property.type().isIndexable());
        }
    }

    /** A number, or each number of a list, is between the bounds, inclusively. */
    record Range(int number, int property, Optional<BigDecimal> min, Optional<BigDecimal> max)
            implements Constraint {
        /** The text in the schema language: {@code 0..150}. */
        public String bounds() {
            return min.map(BigDecimal::toPlainString).orElse("")
                    + ".."
                    + max.map(BigDecimal::toPlainString).orElse("");
        }
    }

    /** A text, or each text of a list, contains a match of the pattern. */
    record Check(int number, int property, RegularExpression pattern) implements Constraint {}

    /** A rule of an open graph that has no entries in the store. */
    record OnLabel(int number, LabelRule rule) implements Constraint {}
}
