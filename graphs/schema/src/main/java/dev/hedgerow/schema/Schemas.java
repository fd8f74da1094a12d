package dev.hedgerow.schema;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.index.SearchDeclarations;
import dev.hedgerow.schema.language.PartNumbers;
import dev.hedgerow.schema.language.Printer;
import dev.hedgerow.schema.language.SchemaCodec;
import dev.hedgerow.schema.language.SchemaCompiler;
import dev.hedgerow.schema.language.SystemTypes;
import dev.hedgerow.schema.migration.MigrationCheck;
import dev.hedgerow.schema.migration.SchemaDiff;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiles, stores and compares schemas. */
public final class Schemas {
    /** The text of an open schema without rules. */
    public static final String OPEN = "open\n";

    /** The text of a typed schema that has no types yet. */
    public static final String TYPED = "typed\n";

    /** The most rules of an open schema. */
    public static final int RULES_MAX = SystemTypes.RULES_MAX;

    private Schemas() {}

    /**
     * The migration from one schema to another. Whether the rows allow it is not known here.
     *
     * @param result the new schema, with the next version; the current one without steps
     * @param steps in order; empty if nothing changes
     */
    public record Plan(Schema result, List<SchemaStep> steps) {
        public Plan {
            steps = List.copyOf(steps);
        }

        /** Whether rows must be checked or converted before the commit. */
        public boolean readsRows() {
            return steps.stream().anyMatch(step -> step.category().readsRows());
        }
    }

    /** The full-text and vector indexes of a typed or open schema. */
    public static List<LabelRule> searchIndexes(Schema schema) {
        return SearchDeclarations.of(schema);
    }

    /**
     * The open schema with these rules, as {@link #parse} gives it.
     *
     * @throws HedgerowException SCHEMA_INVALID
     */
    public static Schema open(List<LabelRule> rules) {
        return parse("rules", print(SystemTypes.open(rules)));
    }

    /**
     * {@link #open(List)} for an edit of a schema, whose own rules are not compiled again. They
     * keep their order, before the new ones.
     */
    public static Schema open(List<LabelRule> rules, Schema edited) {
        var known = new HashMap<String, LabelRule>();
        edited.labelRules().forEach(rule -> known.put(rule.name(), rule));
        var names = new HashSet<String>();
        var all = new ArrayList<LabelRule>();
        var added = new ArrayList<LabelRule>();
        for (LabelRule rule : rules) {
            if (!names.add(rule.name()) || names.size() > SystemTypes.RULES_MAX) {
                return open(rules); // fails with the compiler's message
            }
            (rule.equals(known.get(rule.name())) ? all : added).add(rule);
        }
        all.addAll(open(added).labelRules());
        return storable("rules", SystemTypes.open(all));
    }

    /**
     * Compiles a new schema: version 1, with types and properties numbered from 1.
     *
     * @param file the file name in error positions
     * @throws HedgerowException SCHEMA_INVALID with a violation for every error, at {@code
     *     file:line:column}; LIMIT_EXCEEDED or OVERLOADED if the current account lacks the memory
     */
    public static Schema parse(String file, String text) {
        try (var memory = new MemoryReservation()) {
            return storable(file, SchemaCompiler.compile(file, text, memory));
        }
    }

    static Schema storable(String file, Schema schema) {
        int bytes = SchemaCodec.encode(schema).encode().length;
        if (bytes > SchemaCodec.BYTES_MAX) {
            String problem =
                    "the schema takes %,d bytes with all its properties; the limit is %,d"
                            .formatted(bytes, SchemaCodec.BYTES_MAX);
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "The schema is too large: shorten descriptions or split the graph",
                    List.of(new Violation(file + ":1:1", problem)));
        }
        return schema;
    }

    /**
     * A property that belongs to no type, such as a parameter of a query.
     *
     * @param type as the schema language writes it, such as {@code [I32]?}
     * @throws HedgerowException SCHEMA_INVALID
     */
    public static Property property(String name, String type) {
        return SchemaCompiler.property(name, type);
    }

    /** The schema as canonical text in the schema language. Parsing it gives the same types. */
    public static String print(Schema schema) {
        return Printer.print(schema);
    }

    /**
     * The text of a schema for a graph that has an earlier version. Exactly the parts whose number
     * had another name there get {@code @rename_from}, and no part has {@code @convert}.
     */
    public static String printMigration(Schema before, Schema after) {
        return Printer.printMigration(before, after);
    }

    /**
     * Whether applying a text to the first schema does to existing rows what the change to the
     * second one does: it keeps, drops and fills the same parts, and neither computes a value.
     *
     * @param text from {@link #printMigration}
     */
    public static boolean reproduces(Schema before, String text, Schema after) {
        return MigrationCheck.reproduces(before, text, after);
    }

    /**
     * The name of a type as the schema language and Cypher write it: in backticks unless it is a
     * plain word.
     */
    public static String quoted(String name) {
        return Printer.typeName(name);
    }

    /**
     * Encodes the schema with its numbers for storage.
     *
     * @throws HedgerowException SCHEMA_INVALID if two of its parts share a number
     */
    public static Tuple encode(Schema schema) {
        return SchemaCodec.encode(schema);
    }

    /** Decodes the result of {@link #encode}. Fails with CORRUPT if it is invalid. */
    public static Schema decode(Tuple stored) {
        return SchemaCodec.decode(stored);
    }

    /**
     * Plans the migration from one schema to another. Types and properties keep their numbers if
     * they keep their names, or refer to the old name with {@code @rename_from}. New ones get
     * unused numbers.
     *
     * @param current with its numbers
     * @param requested from {@link #parse}
     */
    public static Plan evolve(Schema current, Schema requested) {
        return evolve(current, requested, new SchemaLineage.Single(current));
    }

    /**
     * {@link #evolve(Schema, Schema)} for a branch of a graph. A new part gets the number of its
     * {@link PartOrigin}, or an unused one.
     */
    public static Plan evolve(Schema current, Schema requested, SchemaLineage lineage) {
        if (current.isOpen() != requested.isOpen()) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    current.isOpen()
                            ? "The graph is open, so its schema must begin with `open`. 'hedgerow graph convert' makes a typed copy"
                            : "A typed graph cannot become open. Create another graph without a schema");
        }
        return SchemaDiff.plan(current, requested.seeded(current.seed()), lineage);
    }

    /**
     * A new version with the types and properties of an earlier one. Rules that the current version
     * does not have get new numbers, because their old index entries were not maintained.
     */
    public static Schema reverted(Schema earlier, Schema current, SchemaLineage lineage) {
        return PartNumbers.reverted(earlier, current, lineage);
    }

    /**
     * The steps between two versions of one graph's schema. Parts are matched by number, so the
     * steps include renames that the texts of the two versions do not show.
     */
    public static List<SchemaStep> compare(Schema before, Schema after) {
        return SchemaDiff.compare(before, after);
    }

    /** Compiles the expressions of {@code @convert}. The query engine is in a higher module. */
    @FunctionalInterface
    public interface Expressions {
        Expressions NONE =
                (text, _, _) -> {
                    throw HedgerowException.of(
                            Failure.SCHEMA_INVALID,
                            "Internal error, report it as a bug: no query engine is available to evaluate the expression "
                                    + text);
                };

        /**
         * @param input the type whose properties are the variables
         * @param result the property that gets the value
         * @throws HedgerowException SCHEMA_INVALID unless the value depends only on these variables
         */
        Expression compile(String text, EntityType input, Property result);
    }

    /** A pure function of some properties of a row. Thread-safe. */
    public interface Expression {
        List<Property> inputs();

        /** The value for a typed value or null of each input. It can be null for any property. */
        Values.Outcome evaluate(List<@Nullable Object> values);
    }
}
