package dev.hedgerow.cypher;

import dev.hedgerow.search.IndexOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An index or a constraint, as {@code CREATE INDEX} declares and {@code SHOW INDEXES} lists it.
 *
 * @param name unique in its schema; empty in a command that leaves the choice to the database
 * @param isOfNodes whether {@code label} is a label, or else a relationship type
 * @param propertyType for {@link Kind#PROPERTY_TYPE}, such as {@code LIST<STRING NOT NULL>}; else
 *     empty
 * @param options of a full-text or vector index
 */
public record SchemaRule(
        String name,
        Kind kind,
        boolean isOfNodes,
        String label,
        List<String> properties,
        String propertyType,
        IndexOptions options) {
    public SchemaRule {
        properties = List.copyOf(properties);
    }

    /** A rule that is no search index. */
    public SchemaRule(
            String name,
            Kind kind,
            boolean isOfNodes,
            String label,
            List<String> properties,
            String propertyType) {
        this(name, kind, isOfNodes, label, properties, propertyType, IndexOptions.NONE);
    }

    /** The same rule with another name and other options. */
    public SchemaRule with(String otherName, IndexOptions others) {
        return new SchemaRule(otherName, kind, isOfNodes, label, properties, propertyType, others);
    }

    /** Its label, and the others of a search index. */
    public List<String> labels() {
        return Stream.concat(Stream.of(label), options.otherLabels().stream()).toList();
    }

    /** What a rule does. */
    public enum Kind {
        RANGE_INDEX,
        TEXT_INDEX,
        POINT_INDEX,
        FULLTEXT_INDEX,
        VECTOR_INDEX,
        UNIQUENESS,
        KEY,
        EXISTENCE,
        PROPERTY_TYPE;

        /** The name of the index implementation in {@code SHOW INDEXES}; empty without an index. */
        public String provider() {
            return switch (this) {
                case RANGE_INDEX, UNIQUENESS, KEY -> "range-1.0";
                case TEXT_INDEX -> "text-2.0";
                case POINT_INDEX -> "point-1.0";
                case FULLTEXT_INDEX -> "fulltext-1.0";
                case VECTOR_INDEX -> "vector-2.0";
                case EXISTENCE, PROPERTY_TYPE -> "";
            };
        }

        public boolean isIndex() {
            return this == RANGE_INDEX || this == TEXT_INDEX || this == POINT_INDEX || isSearch();
        }

        public boolean isSearch() {
            return this == FULLTEXT_INDEX || this == VECTOR_INDEX;
        }
    }

    /** A statement that changes the schema or the catalog. The engine only parses it. */
    public sealed interface Command {
        /** What kind of command it is, such as {@code DROP DATABASE}; for a call, the procedure. */
        default String title() {
            return switch (this) {
                case Create _ -> "CREATE INDEX or CONSTRAINT";
                case Drop _ -> "DROP INDEX or CONSTRAINT";
                case Call call -> call.procedure();
                case CreateDatabase _ -> "CREATE DATABASE";
                case ReplaceDatabase _ -> "CREATE OR REPLACE DATABASE";
                case DropDatabase _ -> "DROP DATABASE";
                case ChangeUser _ -> "CREATE, ALTER or DROP USER";
            };
        }

        /** {@code CREATE INDEX} or {@code CREATE CONSTRAINT}. */
        record Create(SchemaRule rule, boolean ifNotExists) implements Command {}

        /** {@code DROP INDEX} or {@code DROP CONSTRAINT}. */
        record Drop(String name, boolean isIndex, boolean ifExists) implements Command {}

        /**
         * A call of a procedure that changes branches, such as {@code hedgerow.merge}.
         *
         * @param subject its first argument
         * @param options the entries of its second one that are not null
         * @param columns by each column of the result, in order, that of the procedure
         */
        record Call(
                String procedure,
                String subject,
                Map<String, Object> options,
                Map<String, String> columns)
                implements Command {}

        /** A command for the catalog. */
        sealed interface OfDatabase extends Command {}

        /** {@code CREATE DATABASE}. */
        record CreateDatabase(String name, boolean ifNotExists) implements OfDatabase {}

        /** {@code CREATE OR REPLACE DATABASE}. */
        record ReplaceDatabase(String name) implements OfDatabase {}

        /** {@code DROP DATABASE}. */
        record DropDatabase(String name, boolean ifExists) implements OfDatabase {}

        /**
         * {@code CREATE}, {@code ALTER} or {@code DROP USER}.
         *
         * @param isOptional whether it has {@code IF EXISTS} or {@code IF NOT EXISTS}
         * @param passwords the new one, if any; for the caller's own, the present one before it
         */
        record ChangeUser(
                Verb verb,
                String name,
                boolean isOptional,
                List<String> passwords,
                Optional<Boolean> isSuspended)
                implements OfDatabase {
            /** What happens to the user. */
            public enum Verb {
                CREATE,
                REPLACE,
                ALTER,
                ALTER_OWN,
                DROP
            }

            public ChangeUser with(String otherName, List<String> others) {
                return new ChangeUser(verb, otherName, isOptional, others, isSuspended);
            }

            @Override
            public String toString() {
                return "%s USER %s".formatted(verb, name);
            }
        }
    }
}
