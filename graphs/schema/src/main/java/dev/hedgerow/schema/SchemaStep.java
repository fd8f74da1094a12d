package dev.hedgerow.schema;

import dev.hedgerow.schema.language.Printer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** One step of a schema migration. It prints as a line of the plan. */
public sealed interface SchemaStep {
    /** The kind of a step, for lists. */
    enum Kind {
        ADD,
        CHANGE,
        REMOVE
    }

    /** What a step needs before its commit, and what it does to stored values. */
    enum Category {
        /** One commit. */
        ADDITIVE,
        /** Stored rows are validated first. */
        CHECKED,
        /** Stored rows are rewritten first. */
        CONVERTING,
        /** One commit, after which only earlier commits have the values. */
        SOFT_DROP;

        public boolean readsRows() {
            return this == CHECKED || this == CONVERTING;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    default Category category() {
        return switch (this) {
            case DropType _, DropProperty _ -> Category.SOFT_DROP;
            case ConvertProperty _, ChangeKey _ -> Category.CONVERTING;
            case NarrowProperty _,
                    RequireValue _,
                    CheckRule _,
                    TightenCardinality _,
                    RemoveEnds _ ->
                    Category.CHECKED;
            default -> Category.ADDITIVE;
        };
    }

    /** The type whose stored rows the step reads, rewrites or hides; empty for an additive step. */
    default Optional<EntityType> subject() {
        return Optional.ofNullable(
                switch (this) {
                    case DropType step -> step.type();
                    case DropProperty step -> step.type();
                    case ConvertProperty step -> step.type();
                    case ChangeKey step -> step.before();
                    case NarrowProperty step -> step.type();
                    case RequireValue step -> step.type();
                    case CheckRule step -> step.type();
                    case TightenCardinality step -> step.type().end(step.outgoing());
                    case RemoveEnds step -> step.type();
                    default -> null;
                });
    }

    /** Whether it adds a type or a property, which changes no stored row or index entry. */
    default boolean isNewPart() {
        return this instanceof AddType || this instanceof AddProperty;
    }

    default Kind kind() {
        return switch (this) {
            case AddType _, AddProperty _, AddIndex _, AddRule _, CheckRule _, Declare _ ->
                    Kind.ADD;
            case DropType _, DropProperty _, DropConstraint _, RemoveEnds _ -> Kind.REMOVE;
            default -> Kind.CHANGE;
        };
    }

    /** What the step does to existing rows and queries, as a sentence. */
    default String effect() {
        return switch (this) {
            case AddType(NodeType type) when !type.interfaces().isEmpty() ->
                    "Queries and checks with the names of its interfaces find its nodes too.";
            case AddType _ -> "Existing rows and queries stay as they are.";
            case RenameType(EntityType before, _) ->
                    "Its rows stay. Queries with the name %s fail."
                            .formatted(before.declaredName());
            case ChangeRowName _ ->
                    "Queries stay as they are. Rows, changes and counts have the new name.";
            case ChangeEnds _ -> "Existing rows and queries stay as they are.";
            case DropType _ -> "Only earlier commits have its rows. Queries with its name fail.";
            case AddProperty(_, Property property) ->
                    "Existing rows have %s.".formatted(literal(property.filler()));
            case RenameProperty(_, Property before, _) ->
                    "Its values stay. Queries with the name %s fail.".formatted(before.name());
            case DropProperty _ ->
                    "Only earlier commits have its values. Queries with its name fail.";
            case WidenProperty _ -> "Existing values stay as they are.";
            case AllowNull _ -> "Existing rows stay as they are. Queries can find null.";
            case ChangeDefault _ -> "Existing rows stay as they are.";
            case AddIndex _, FillIndex _ -> "Searches by these values read fewer rows.";
            case DropConstraint(_, Constraint.Index _) ->
                    "Searches by these values read more rows.";
            case Declare _ -> "Existing rows stay as they are.";
            case DropConstraint(_, Constraint.OnLabel(_, LabelRule rule))
                    when !rule.kind().isConstraint() ->
                    "Existing rows stay as they are.";
            case DropConstraint _ -> "Commits no longer check it.";
            case RelaxConstraint _, RelaxCardinality _ -> "All existing rows obey it.";
            case ChangeInterfaces _ ->
                    "Queries and checks with the names of these interfaces find other nodes.";
            case ChangeNotes _ -> "Existing rows stay as they are.";
            case ReorderProperties _ -> "Existing rows and queries stay as they are.";
            case NarrowProperty _, RequireValue _, CheckRule _, TightenCardinality _ ->
                    "Existing rows are checked. Commits check it.";
            case AbandonChange _ -> "Commits no longer check its rules.";
            case RemoveEnds _ -> "There must be no such relationships.";
            case ConvertProperty _ -> "Every row gets a computed value.";
            case ChangeKey _ -> "Every row gets a new identity, and its history begins again.";
            case AddRule _ -> "Commits check it. No existing row has a value for it.";
        };
    }

    /** Adds a type without rows. */
    record AddType(EntityType type) implements SchemaStep {
        @Override
        public String toString() {
            return "add " + type;
        }
    }

    /** Renames a type. */
    record RenameType(EntityType before, String name) implements SchemaStep {
        @Override
        public String toString() {
            return "rename " + before + " to " + name;
        }
    }

    /**
     * Changes the {@linkplain EdgeType#name() name} of a relationship type, but not its declared
     * name.
     */
    record ChangeRowName(EdgeType before, String name) implements SchemaStep {
        @Override
        public String toString() {
            return "call the rows of " + before + " " + name;
        }
    }

    /**
     * Moves a pair of ends to another declaration, or changes the interfaces that stand for it.
     *
     * @param ends of the declaration, as text
     */
    record ChangeEnds(EdgeType type, String ends) implements SchemaStep {
        @Override
        public String toString() {
            return "declare " + type + " as part of " + ends;
        }
    }

    /** Drops a type. Its rows stay stored, and earlier commits show them. */
    record DropType(EntityType type) implements SchemaStep {
        @Override
        public String toString() {
            return "drop " + type;
        }
    }

    /** Adds a property. Existing rows have its filler, or null. */
    record AddProperty(EntityType type, Property property) implements SchemaStep {
        @Override
        public String toString() {
            return "add %s.%s%s"
                    .formatted(
                            type.name(),
                            Printer.declaration(property),
                            property.filler().equals(property.defaultValue())
                                    ? ""
                                    : ", " + literal(property.filler()) + " in existing rows");
        }
    }

    /** Renames a property. */
    record RenameProperty(EntityType type, Property before, String name) implements SchemaStep {
        @Override
        public String toString() {
            return "rename " + type.name() + "." + before.name() + " to " + name;
        }
    }

    /** Drops a property. Stored rows keep its values. */
    record DropProperty(EntityType type, Property property) implements SchemaStep {
        @Override
        public String toString() {
            return "drop " + type.name() + "." + property.name();
        }
    }

    /**
     * Changes a property to a type that includes all values of the old type in the same stored
     * form.
     */
    record WidenProperty(EntityType type, Property property, ValueType before)
            implements SchemaStep {
        @Override
        public String toString() {
            return "widen " + type.name() + "." + property + ", before " + before;
        }
    }

    /** Changes a property to a type with fewer values in the same stored form. */
    record NarrowProperty(EntityType type, Property property, ValueType before)
            implements SchemaStep {
        @Override
        public String toString() {
            return "narrow " + type.name() + "." + property + ", before " + before;
        }
    }

    /** Forbids null for a property. */
    record RequireValue(EntityType type, Property property) implements SchemaStep {
        @Override
        public String toString() {
            return "require a value in " + type.name() + "." + property.name();
        }
    }

    /**
     * Computes the values of a property, which gets a new number.
     *
     * @param before the property that it replaces
     * @param expression in Cypher; empty for a cast
     */
    record ConvertProperty(
            EntityType type,
            Optional<Property> before,
            Property property,
            Optional<String> expression)
            implements SchemaStep {
        @Override
        public String toString() {
            return (before.isPresent() ? "convert " : "add ")
                    + type.name()
                    + "."
                    + Printer.declaration(property)
                    + before.map(old -> ", before " + old.type() + (old.nullable() ? "?" : ""))
                            .orElse("")
                    + expression.map(text -> ", computed as " + text).orElse("");
        }
    }

    /**
     * Adds a rule that stored rows can violate.
     *
     * @param words the rule as text
     */
    record CheckRule(EntityType type, Constraint constraint, String words) implements SchemaStep {
        @Override
        public String toString() {
            return "add " + words;
        }
    }

    /** Limits the number of relationships that leave ({@code outgoing}) or enter a node. */
    record TightenCardinality(EdgeType type, boolean outgoing) implements SchemaStep {
        @Override
        public String toString() {
            return "allow %s %s relationships of %s at each %s"
                    .formatted(
                            type.cardinality(outgoing),
                            outgoing ? "outgoing" : "incoming",
                            type.name(),
                            type.end(outgoing).name());
        }
    }

    /** Removes a pair of ends from a relationship type that stays. */
    record RemoveEnds(EdgeType type) implements SchemaStep {
        @Override
        public String toString() {
            return "remove the ends %s -> %s from %s"
                    .formatted(type.from().name(), type.to().name(), type.declaredName());
        }
    }

    /** Copies the rows to a type with a new number, because their key or that of an end changes. */
    record ChangeKey(EntityType before, EntityType after) implements SchemaStep {
        @Override
        public String toString() {
            List<String> key = after.key().stream().map(Property::name).toList();
            return after instanceof EdgeType
                    ? "give the relationships of %s new keys".formatted(after.name())
                    : "change the key of %s to %s"
                            .formatted(
                                    after.name(),
                                    key.isEmpty() ? "generated ids" : String.join(", ", key));
        }
    }

    /** Ends a change of the branch that was begun and not committed. */
    record AbandonChange(int version) implements SchemaStep {
        @Override
        public String toString() {
            return "abandon the unfinished change to version " + version;
        }
    }

    /** Allows null for a property. */
    record AllowNull(EntityType type, Property property) implements SchemaStep {
        @Override
        public String toString() {
            return "allow null in " + type.name() + "." + property;
        }
    }

    /** Changes the default for new rows. */
    record ChangeDefault(EntityType type, Property property, Optional<Object> before)
            implements SchemaStep {
        @Override
        public String toString() {
            return "change the default of %s.%s to %s, before %s"
                    .formatted(
                            type.name(),
                            property.name(),
                            literal(property.defaultValue()),
                            literal(before));
        }
    }

    /**
     * Adds an index, which is filled from the existing rows.
     *
     * @param words the index as text
     */
    record AddIndex(EntityType type, Constraint.Index index, String words) implements SchemaStep {
        @Override
        public String toString() {
            return "add " + words + ", filled from the existing rows";
        }
    }

    /**
     * Completes an existing index. An earlier backfill was interrupted, or the parent branch has
     * not completed it.
     */
    record FillIndex(EntityType type, Constraint.Index index) implements SchemaStep {
        @Override
        public String toString() {
            return "fill " + index.of(type);
        }
    }

    /** Drops a rule or an index. */
    record DropConstraint(EntityType type, Constraint constraint) implements SchemaStep {
        @Override
        public String toString() {
            return "drop " + constraint.of(type);
        }
    }

    /**
     * Relaxes a rule. Every row that obeyed the old rule obeys the new one.
     *
     * @param words the rule as text
     */
    record RelaxConstraint(EntityType type, Constraint constraint, String words)
            implements SchemaStep {
        @Override
        public String toString() {
            return "relax a rule to " + words;
        }
    }

    /** Relaxes the limits for the number of relationships. */
    record RelaxCardinality(EdgeType type) implements SchemaStep {
        @Override
        public String toString() {
            return "relax @card of " + type.name();
        }
    }

    /**
     * Adds a rule for a new property.
     *
     * @param words the rule as text
     */
    record AddRule(EntityType type, Constraint constraint, String words) implements SchemaStep {
        @Override
        public String toString() {
            return "add " + words;
        }
    }

    /** Adds an index or a merge policy to an open graph. */
    record Declare(EntityType type, Constraint constraint) implements SchemaStep {
        @Override
        public String toString() {
            return "add " + constraint.of(type);
        }
    }

    /** Changes the order in which the properties of a type are listed. */
    record ReorderProperties(EntityType type) implements SchemaStep {
        @Override
        public String toString() {
            return "reorder the properties of " + type.name();
        }
    }

    /** Changes the interfaces that a node type implements. */
    record ChangeInterfaces(NodeType type, List<String> before) implements SchemaStep {
        /** The interfaces whose names no longer match the nodes. */
        public List<String> removed() {
            return before.stream().filter(name -> !type.interfaces().contains(name)).toList();
        }

        @Override
        public String toString() {
            return "let %s implement %s, before %s"
                    .formatted(type.name(), listed(type.interfaces()), listed(before));
        }
    }

    private static String literal(Optional<Object> value) {
        return value.map(Printer::plain).orElse("null");
    }

    private static String listed(List<?> parts) {
        return parts.isEmpty()
                ? "none"
                : parts.stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /**
     * Changes annotations or the declarations of interfaces, which do not affect stored rows.
     *
     * @param after the annotations or interfaces that are new or different
     * @param before those that they replace, or that are removed
     */
    record ChangeNotes(String of, List<String> before, List<String> after) implements SchemaStep {
        /** The step between two lists of parts, each as text. */
        public static ChangeNotes between(String of, List<String> before, List<String> after) {
            return new ChangeNotes(
                    of,
                    before.stream().filter(each -> !after.contains(each)).toList(),
                    after.stream().filter(each -> !before.contains(each)).toList());
        }

        @Override
        public String toString() {
            return "change the annotations of %s to %s, before %s"
                    .formatted(of, listed(after), listed(before));
        }
    }
}
