package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.CypherType;
import java.util.List;
import java.util.Locale;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SignedIntegerLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TypeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TypeListSuffixContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TypeNameContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TypePartContext;

/** Builds the types after {@code IS ::}. */
final class TypeBuilder {
    private static final int SUFFIXES_MAX = 100;

    private TypeBuilder() {}

    static CypherType type(TypeContext context) {
        List<CypherType> parts = context.typePart().stream().map(TypeBuilder::part).toList();
        if (parts.stream().map(CypherType::nullable).distinct().count() > 1) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(context),
                    "NOT NULL must follow either all types of a union, or none.");
        }
        return CypherType.union(parts);
    }

    private static CypherType part(TypePartContext context) {
        if (context.typeListSuffix().size() > SUFFIXES_MAX) {
            throw SourcePositions.unsupported(
                    context,
                    "The type is nested too deeply: the limit is %d list levels."
                            .formatted(SUFFIXES_MAX));
        }
        CypherType type = name(context.typeName());
        type = context.typeNullability() == null ? type : type.notNull();
        for (TypeListSuffixContext suffix : context.typeListSuffix()) {
            type = suffix.typeNullability() == null ? type.list() : type.list().notNull();
        }
        return type;
    }

    private static CypherType name(TypeNameContext context) {
        if (context.type() != null) {
            return context.ANY() != null ? type(context.type()) : type(context.type()).list();
        }
        if (context.VECTOR() != null) {
            return vector(context);
        }
        boolean zoned = context.ZONED() != null || context.WITH() != null;
        if (context.DATETIME() != null || context.TIMESTAMP() != null) {
            return CypherType.named(zoned ? "ZONED DATETIME" : "LOCAL DATETIME");
        }
        if (!context.TIME().isEmpty()) {
            return CypherType.named(zoned ? "ZONED TIME" : "LOCAL TIME");
        }
        if (context.PROPERTY() != null) {
            return CypherType.PROPERTY_VALUE;
        }
        String word = context.getStop().getText().toUpperCase(Locale.ROOT);
        return switch (word) {
            case "NOTHING" -> CypherType.NULL.notNull();
            case "NULL" -> CypherType.NULL;
            case "ANY", "VALUE" -> CypherType.ANY;
            default ->
                    CypherType.named(
                            switch (word) {
                                case "BOOL" -> "BOOLEAN";
                                case "VARCHAR" -> "STRING";
                                case "INT", "INT64", "INTEGER64" -> "INTEGER";
                                case "FLOAT64" -> "FLOAT";
                                case "VERTEX" -> "NODE";
                                case "EDGE" -> "RELATIONSHIP";
                                case "PATHS" -> "PATH";
                                default -> word;
                            });
        };
    }

    /** All vectors have coordinates of the type FLOAT32, so no value has another vector type. */
    private static CypherType vector(TypeNameContext context) {
        if (context.vectorCoordinateType() != null
                && context.vectorCoordinateType().FLOAT32() == null) {
            return CypherType.NULL;
        }
        SignedIntegerLiteralContext size = context.signedIntegerLiteral();
        if (size == null) {
            return CypherType.named("VECTOR");
        }
        long dimensions = (Long) Literals.number(size.getText(), SourcePositions.of(size));
        if (dimensions < 1) {
            throw CypherError.NUMBER_OUT_OF_RANGE.at(
                    SourcePositions.of(size), "A vector must have at least one dimension.");
        }
        return CypherType.vector(dimensions);
    }
}
