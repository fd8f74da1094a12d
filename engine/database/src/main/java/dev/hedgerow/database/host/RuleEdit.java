package dev.hedgerow.database.host;

import dev.hedgerow.columns.SchemaRules;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds one rule to an open schema, or drops one. Errors have a {@code detail} with the title of
 * Neo4j's status code.
 *
 * @param added null to drop the rule with the name
 * @param isOptional {@code IF NOT EXISTS} or {@code IF EXISTS}
 */
record RuleEdit(@Nullable LabelRule added, String name, boolean isIndex, boolean isOptional) {
    /** The edit that a command on an index or constraint asks for. */
    public static RuleEdit of(SchemaRule.Command command) {
        return switch (command) {
            case SchemaRule.Command.Create(SchemaRule rule, boolean ifNotExists) -> {
                LabelRule added = SchemaRules.labelRule(rule);
                yield new RuleEdit(added, added.name(), added.kind().isIndex(), ifNotExists);
            }
            case SchemaRule.Command.Drop(String name, boolean isIndex, boolean ifExists) ->
                    new RuleEdit(null, name, isIndex, ifExists);
            case SchemaRule.Command.OfDatabase _, SchemaRule.Command.Call _ ->
                    throw new IllegalArgumentException(
                            "Internal error, please report it: expected an index or constraint command, got "
                                    + command);
        };
    }

    /**
     * The schema after the edits, in their order; empty if none has an effect. A typed schema
     * accepts only what it implies.
     *
     * @throws HedgerowException SCHEMA_INVALID
     */
    public static Optional<Schema> apply(List<RuleEdit> edits, Schema schema) {
        var rules = new ArrayList<>(SchemaRules.labelRules(schema));
        boolean changes = false;
        for (RuleEdit edit : edits) {
            changes |= edit.applyTo(rules, schema);
        }
        if (!changes) {
            return Optional.empty();
        }
        if (!schema.isOpen()) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "Cannot change the indexes or constraints of a typed graph with Cypher."
                            + " Use 'hedgerow schema apply'");
        }
        return Optional.of(Schemas.open(rules, schema));
    }

    private boolean applyTo(List<LabelRule> rules, Schema schema) {
        if (added == null) {
            return drop(rules);
        }
        return (schema.isOpen() || !isImplied(added, schema, rules)) && add(added, rules);
    }

    private static boolean isImplied(LabelRule rule, Schema schema, List<LabelRule> rules) {
        List<? extends EntityType> types =
                rule.isOfNodes()
                        ? schema.node(rule.label()).stream().toList()
                        : schema.edges(rule.label());
        boolean exists =
                !types.isEmpty()
                        && types.stream()
                                .allMatch(type ->
                                        rule.properties().stream()
                                                .allMatch(name ->
                                                        type.property(name)
                                                                .filter(each -> !each.nullable())
                                                                .isPresent()));
        List<LabelRule> same =
                rules.stream()
                        .filter(other -> isOnSame(rule, other) && !other.kind().isSearch())
                        .toList();
        boolean isUnique = same.stream().anyMatch(other -> other.kind().isUnique());
        return switch (rule.kind()) {
            case RANGE_INDEX, TEXT_INDEX -> !same.isEmpty();
            case UNIQUENESS -> isUnique;
            case KEY -> isUnique && exists;
            case EXISTENCE -> exists;
            case FULLTEXT_INDEX, VECTOR_INDEX -> rules.contains(rule);
            case POINT_INDEX, PROPERTY_TYPE, CARDINALITY, MERGE_POLICY -> false;
        };
    }

    private static boolean isOnSame(LabelRule one, LabelRule other) {
        return one.isOfNodes() == other.isOfNodes()
                && one.properties().equals(other.properties())
                && ValueMap.setOf(one.labels()).equals(ValueMap.setOf(other.labels()));
    }

    private boolean add(LabelRule rule, List<LabelRule> rules) {
        if (Stream.concat(rule.labels().stream(), rule.properties().stream())
                .anyMatch(each -> each.contains("\n"))) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "A label or property in an index or constraint must not contain a line break");
        }
        Optional<LabelRule> rival =
                rules.stream()
                        .filter(other -> other.name().equals(name))
                        .findFirst()
                        .or(() ->
                                rules.stream()
                                        .filter(other ->
                                                isOnSame(rule, other)
                                                        && rule.subject().equals(other.subject()))
                                        .findFirst());
        if (rival.isEmpty()) {
            return rules.add(rule);
        }
        LabelRule other = rival.get();
        boolean isSatisfied =
                isIndex
                        ? other.kind().isIndex() || other.kind().isUnique()
                        : other.kind().isConstraint()
                                && (other.name().equals(name) || other.isEquivalent(rule));
        if (isOptional && (isSatisfied || other.equals(rule))) {
            return false;
        }
        String existing = other.kind().isIndex() ? "Index" : "Constraint";
        throw refused(
                other.equals(rule)
                        ? "EquivalentSchemaRuleAlreadyExists"
                        : existing
                                + (other.name().equals(name) ? "WithName" : "")
                                + "AlreadyExists",
                // neomodel looks for the first words
                "There already exists %s, the %s, so the %s cannot be created. Drop that one%s"
                        .formatted(
                                other.kind().isIndex() ? "an index" : "a constraint",
                                other,
                                rule,
                                isSatisfied ? ", or add IF NOT EXISTS" : " first"));
    }

    private boolean drop(List<LabelRule> rules) {
        Optional<LabelRule> named =
                rules.stream().filter(rule -> rule.name().equals(name)).findFirst();
        if (named.filter(rule -> isIndex ? rule.kind().isIndex() : rule.kind().isConstraint())
                .isPresent()) {
            return rules.remove(named.get());
        }
        if (isIndex && named.filter(rule -> rule.kind().isUnique()).isPresent()) {
            throw refused(
                    "IndexDropFailed",
                    "The index '%s' belongs to a constraint. Use DROP CONSTRAINT".formatted(name));
        }
        if (isOptional) {
            return false;
        }
        throw refused(
                isIndex ? "IndexDropFailed" : "ConstraintDropFailed",
                "There is no %s '%s'. Add IF EXISTS, or look for it with SHOW"
                        .formatted(isIndex ? "index" : "constraint", name));
    }

    static HedgerowException refused(String detail, String sentence) {
        return HedgerowException.of(Failure.SCHEMA_INVALID, sentence, Map.of("detail", detail));
    }
}
