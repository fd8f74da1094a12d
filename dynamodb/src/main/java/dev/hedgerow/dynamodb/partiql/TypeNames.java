package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.value.Type;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The names of types after {@code IS}. DynamoDB parses more of them than it supports. */
final class TypeNames {
    static final String MISSING = "MISSING";

    private static final Map<String, Type> SUPPORTED =
            Map.of(
                    "NULL", Type.NULL,
                    "BOOL", Type.BOOL,
                    "BOOLEAN", Type.BOOL,
                    "BLOB", Type.B,
                    "STRING", Type.S,
                    "NUMERIC", Type.N,
                    "STRUCT", Type.M,
                    "TUPLE", Type.M,
                    "LIST", Type.L);

    private static final Map<String, String> UNSUPPORTED =
            Map.ofEntries(
                    Map.entry("SMALLINT", "SmallintType"),
                    Map.entry("INT", "IntegerType"),
                    Map.entry("INTEGER", "IntegerType"),
                    Map.entry("INT4", "Integer4Type"),
                    Map.entry("INT8", "Integer8Type"),
                    Map.entry("BIGINT", "Integer8Type"),
                    Map.entry("FLOAT", "FloatType"),
                    Map.entry("REAL", "RealType"),
                    Map.entry("DOUBLE PRECISION", "DoublePrecisionType"),
                    Map.entry("DECIMAL", "DecimalType"),
                    Map.entry("TIMESTAMP", "TimestampType"),
                    Map.entry("DATE", "DateType"),
                    Map.entry("TIME", "TimeType"),
                    Map.entry("CHAR", "CharacterType"),
                    Map.entry("CHARACTER", "CharacterType"),
                    Map.entry("CHARACTER VARYING", "CharacterVaryingType"),
                    Map.entry("VARCHAR", "CharacterVaryingType"),
                    Map.entry("SYMBOL", "SymbolType"),
                    Map.entry("CLOB", "ClobType"),
                    Map.entry("SEXP", "SexpType"),
                    Map.entry("BAG", "BagType"),
                    Map.entry("ANY", "AnyType"));

    private TypeNames() {}

    /** Reads the name of a type, which can have two words. */
    static String read(StatementTokens statementTokens) {
        String name = statementTokens.next().text().toUpperCase(Locale.ROOT);
        String two = name + ' ' + statementTokens.peek().text().toUpperCase(Locale.ROOT);
        if (UNSUPPORTED.containsKey(two)) {
            statementTokens.next();
            return two;
        }
        if (!name.equals(MISSING)
                && !SUPPORTED.containsKey(name)
                && !UNSUPPORTED.containsKey(name)) {
            throw StatementTokens.malformed("Expected type name");
        }
        return name;
    }

    static Optional<Type> supported(String name) {
        return Optional.ofNullable(SUPPORTED.get(name));
    }

    /** The name of an unsupported type in error messages. */
    static String unsupported(String name) {
        return UNSUPPORTED.getOrDefault(name, name);
    }
}
