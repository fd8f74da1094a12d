package dev.hedgerow.schema;

import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.search.IndexOptions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An index, a constraint or a merge policy of an open graph.
 *
 * @param name unique in its schema. An empty one is replaced by a hash of the rule, so branches
 *     agree on it.
 * @param isOfNodes whether {@code label} is a label, or else a relationship type
 * @param argument the allowed {@linkplain OpenValues#type types} with {@code " | "} between them,
 *     the policy in small letters, or {@code with} and a {@link #leader}, or the relationship type
 *     of a cardinality constraint; else empty
 * @param options of a full-text or vector index
 */
public record LabelRule(
        String name,
        Kind kind,
        boolean isOfNodes,
        String label,
        List<String> properties,
        String argument,
        IndexOptions options) {
    private static final int HASH_CHARACTERS = 8;
    private static final String WITH = "with ";

    /** A rule that is no search index. */
    public LabelRule(
            String name,
            Kind kind,
            boolean isOfNodes,
            String label,
            List<String> properties,
            String argument) {
        this(name, kind, isOfNodes, label, properties, argument, IndexOptions.NONE);
    }

    public LabelRule {
        properties = List.copyOf(properties);
        if (name.isEmpty()) {
            String hash =
                    OpenValues.digest(
                            OpenValues.canonical(
                                    List.of(
                                            kind.name(),
                                            isOfNodes,
                                            label,
                                            properties,
                                            argument + String.join("\0", options.otherLabels()))));
            name =
                    (kind.isIndex() ? "index_" : kind.isConstraint() ? "constraint_" : "merge_")
                            + hash.substring(0, HASH_CHARACTERS);
        }
    }

    /** What a rule does. */
    public enum Kind {
        RANGE_INDEX("index"),
        TEXT_INDEX("text index"),
        POINT_INDEX("point index"),
        FULLTEXT_INDEX("full-text index"),
        VECTOR_INDEX("vector index"),
        UNIQUENESS("uniqueness constraint"),
        /** Uniqueness and existence. */
        KEY("key constraint"),
        EXISTENCE("existence constraint"),
        PROPERTY_TYPE("type constraint"),
        /** A node has at most one outgoing relationship of a type. */
        CARDINALITY("cardinality constraint"),
        MERGE_POLICY("merge policy");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        public boolean isIndex() {
            return this == RANGE_INDEX || this == TEXT_INDEX || this == POINT_INDEX || isSearch();
        }

        /** Whether it ranks by words or by meaning. */
        public boolean isSearch() {
            return this == FULLTEXT_INDEX || this == VECTOR_INDEX;
        }

        /** Whether rows can violate it. */
        public boolean isConstraint() {
            return !isIndex() && this != MERGE_POLICY;
        }

        /** Whether it constrains the properties of rows. */
        public boolean isOnValues() {
            return isConstraint() && this != CARDINALITY;
        }

        /** Whether Neo4j has no such rule, so that Cypher does not show it. */
        public boolean isOurs() {
            return this == MERGE_POLICY || this == CARDINALITY;
        }

        public boolean isUnique() {
            return this == UNIQUENESS || this == KEY;
        }

        /** Whether queries can seek by its properties. */
        public boolean hasIndex() {
            return (isIndex() && !isSearch()) || isUnique();
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /** The merge policy by which a property takes the side that a merge takes for another. */
    public static LabelRule mergeWith(
            boolean isOfNodes, String label, String property, String leader) {
        return new LabelRule(
                "", Kind.MERGE_POLICY, isOfNodes, label, List.of(property), WITH + leader);
    }

    /** The rule that a node with a label has at most one outgoing relationship of a type. */
    public static LabelRule toOne(String label, String type) {
        return new LabelRule("", Kind.CARDINALITY, true, label, List.of(), type);
    }

    /** The property whose side wins, if this is a policy of {@link #mergeWith}. */
    public Optional<String> leader() {
        return kind == Kind.MERGE_POLICY && argument.startsWith(WITH)
                ? Optional.of(argument.substring(WITH.length()))
                : Optional.empty();
    }

    /** The same rule with another name; empty for the default. */
    public LabelRule named(String other) {
        return new LabelRule(other, kind, isOfNodes, label, properties, argument, options);
    }

    /** Its label, and the others of a search index. */
    public List<String> labels() {
        return Stream.concat(Stream.of(label), options.otherLabels().stream()).toList();
    }

    /**
     * Equal for two rules that exclude each other: they have one kind, on the same labels and
     * properties. Uniqueness and key constraints count as the range index that they have.
     */
    public List<Object> subject() {
        return List.of(
                kind.isUnique() ? Kind.RANGE_INDEX : kind,
                isOfNodes,
                ValueMap.setOf(labels()),
                kind == Kind.CARDINALITY ? argument : properties);
    }

    /** Whether two rules differ at most in their names. */
    public boolean isEquivalent(LabelRule other) {
        return other.named(name).equals(this);
    }

    /**
     * The {@linkplain OpenValues#canonical canonical} values of a row; empty if it lacks the label
     * or one of them.
     */
    public Optional<List<String>> values(OpenRow row) {
        return row.labels().contains(label) && row.properties().keySet().containsAll(properties)
                ? Optional.of(
                        properties.stream()
                                .map(each ->
                                        OpenValues.canonical(
                                                Objects.requireNonNull(row.properties().get(each))))
                                .toList())
                : Optional.empty();
    }

    /** What one row violates, without regard to other rows. */
    public Optional<Violation> violation(OpenRow row, String place) {
        for (String property :
                kind != Kind.UNIQUENESS && row.labels().contains(label)
                        ? properties
                        : List.<String>of()) {
            Object value = row.properties().get(property);
            if (value == null && (kind == Kind.KEY || kind == Kind.EXISTENCE)) {
                return Optional.of(
                        new Violation(
                                place,
                                "%s has no `%s`, which the %s requires"
                                        .formatted(row.caption(), property, this),
                                "set it, or " + removal()));
            }
            if (value != null && kind == Kind.PROPERTY_TYPE && !allows(OpenValues.type(value))) {
                return Optional.of(
                        new Violation(
                                place,
                                "`%s` of %s is %s, which violates the %s"
                                        .formatted(
                                                property,
                                                row.caption(),
                                                OpenValues.type(value),
                                                this),
                                "convert it, or " + removal()));
            }
        }
        return Optional.empty();
    }

    private String removal() {
        return "remove the rule with DROP CONSTRAINT " + Schemas.quoted(name());
    }

    private boolean allows(String type) {
        return type.equals("[]")
                ? argument.contains("[")
                : List.of(argument.split(" \\| ", -1)).contains(type);
    }

    /** The rule for messages: {@code uniqueness constraint 'mail' on Person(mail)}. */
    @Override
    public String toString() {
        if (kind == Kind.CARDINALITY) {
            return "%s '%s' on (:%s)-[:%s]->()".formatted(kind, name, label, argument);
        }
        return "%s%s on %s(%s)%s"
                .formatted(
                        kind,
                        kind.isOurs() ? "" : " '" + name + "'",
                        String.join("|", labels()),
                        String.join(", ", properties),
                        argument.isEmpty() ? "" : ": " + argument);
    }
}
