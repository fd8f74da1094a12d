package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.GraphVocabulary.DeclaredProperty;
import org.jspecify.annotations.Nullable;

/**
 * The static type of an expression.
 *
 * @param name as messages show it
 * @param element of a list; null for an empty list literal, and for other kinds
 */
record Type(Kind kind, String name, @Nullable Type element, boolean nullable) {
    static final Type BOOL = parse("Bool");
    static final Type STRING = parse("String");
    static final Type INTEGER = parse("I64");
    static final Type FLOAT = parse("F64");
    static final Type DATE_TIME = parse("DateTime");

    /** Types of one kind have comparable values. */
    enum Kind {
        STRING,
        BOOL,
        NUMBER,
        DATE,
        DATE_TIME,
        BLOB,
        JSON,
        VECTOR,
        LIST,
        NODE,
        EDGE
    }

    /** A valid type of the schema language. */
    static Type parse(String text) {
        if (text.endsWith("?")) {
            return parse(text.substring(0, text.length() - 1)).orNull(true);
        }
        if (text.startsWith("[")) {
            return listOf(parse(text.substring(1, text.length() - 1)));
        }
        Kind kind =
                switch (text.split("\\(", 2)[0]) {
                    case "String", "Uuid", "enum" -> Kind.STRING;
                    case "Bool" -> Kind.BOOL;
                    case "I32", "I64", "U32", "U64", "F32", "F64", "Decimal" -> Kind.NUMBER;
                    case "Date" -> Kind.DATE;
                    case "DateTime" -> Kind.DATE_TIME;
                    case "Blob" -> Kind.BLOB;
                    case "Json" -> Kind.JSON;
                    case "Vector" -> Kind.VECTOR;
                    default ->
                            throw new IllegalArgumentException(
                                    "Internal error, please report it: unknown type: " + text);
                };
        return new Type(kind, text, null, false);
    }

    static Type of(DeclaredProperty property) {
        return parse(property.type()).orNull(property.nullable());
    }

    static Type listOf(@Nullable Type element) {
        return new Type(
                Kind.LIST, "[" + (element == null ? "" : element.name) + "]", element, false);
    }

    /** The same type, which is also nullable if the argument is true. */
    Type orNull(boolean canBeNull) {
        return new Type(kind, name, element, nullable || canBeNull);
    }

    boolean isOrdered() {
        return switch (kind) {
            case STRING, BOOL, NUMBER, DATE, DATE_TIME -> true;
            case BLOB, JSON, VECTOR, LIST, NODE, EDGE -> false;
        };
    }

    boolean isInteger() {
        return kind == Kind.NUMBER && (name.startsWith("I") || name.startsWith("U"));
    }

    boolean isCompatible(Type other) {
        return kind == other.kind
                && (kind != Kind.VECTOR || name.equals(other.name))
                && (element == null
                        || other.element == null
                        || element.isCompatible(other.element));
    }

    /**
     * Whether a value of the other type can be stored as this one. The value decides about ranges
     * and lengths.
     */
    boolean accepts(Type other) {
        return isCompatible(other)
                || kind == Kind.JSON
                || (kind == Kind.BLOB && other.kind == Kind.STRING)
                || (kind == Kind.VECTOR && other.isCompatible(listOf(FLOAT)));
    }

    @Override
    public String toString() {
        return name;
    }
}
