package dev.hedgerow.imports;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.NonFinite;
import dev.hedgerow.imports.column.NumberDoubt;
import dev.hedgerow.imports.column.ShapeProfile;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the cells of a column to values of a property's type. */
final class CellValue {
    /** The number of digits between separators of thousands. */
    private static final int GROUP = 3;

    private CellValue() {}

    /**
     * The value in the form that a load accepts; null if the cell has none. A cell that does not
     * fit the type stays as it is, so that the load reports its place.
     */
    static @Nullable Object of(Property property, ColumnProfile column, @Nullable Object cell) {
        ValueType type = property.type();
        if (type == ValueType.Scalar.STRING || type instanceof ValueType.Enumeration) {
            return ColumnProfile.value(ValueFormat.TEXT, cell);
        }
        List<?> elements = type instanceof ValueType.ListOf ? ShapeProfile.elements(cell) : null;
        if (elements != null) {
            return NonFinite.asNull(elements);
        }
        if (type == ValueType.Scalar.JSON
                && column.isDeclaredJson()
                && cell instanceof String text) {
            return JsonTree.parse(text).orElse(new JsonTree(text)).root();
        }
        if (hasOtherCurrency(property, column) || staysString(type, column, cell)) {
            return cell;
        }
        Object value = value(type, column, cell);
        if (type == ValueType.Scalar.I64
                && value instanceof BigDecimal number
                && number.scale() == 0
                && number.unscaledValue().bitLength() < Long.SIZE) {
            return number.longValueExact();
        }
        if (type == ValueType.Scalar.BOOL && value instanceof Long number && number >>> 1 == 0) {
            return number == 1;
        }
        return value;
    }

    /** A string of a typed file is never null, and never a number inside a {@code Json}. */
    private static boolean staysString(
            ValueType type, ColumnProfile column, @Nullable Object cell) {
        return column.hasStrings()
                && cell instanceof String
                && (type == ValueType.Scalar.JSON || ColumnProfile.isNullWord(cell));
    }

    private static @Nullable Object value(
            ValueType type, ColumnProfile column, @Nullable Object cell) {
        if (type.isNumber() && column.doubt().equals(Optional.of(NumberDoubt.SEPARATOR))) {
            return ColumnProfile.ambiguous(cell, hasThousands(type));
        }
        ValueFormat format = column.apparentFormat().orElse(ValueFormat.TEXT);
        if (format == ValueFormat.REAL && type instanceof ValueType.Decimal) {
            return ColumnProfile.value(ValueFormat.EXACT, cell);
        }
        return ColumnProfile.value(
                format == ValueFormat.TEXT || (type.isNumber() && column.shapes().areLists())
                        ? format(type)
                        : format,
                cell);
    }

    /**
     * Whether 1.000 can only be a thousand, because the type has no three digits after the point.
     */
    private static boolean hasThousands(ValueType type) {
        return type instanceof ValueType.Decimal decimal
                ? decimal.scale() < GROUP
                : type != ValueType.Scalar.F32 && type != ValueType.Scalar.F64;
    }

    /** Whether the property has amounts of another currency. The load refuses such a cell. */
    private static boolean hasOtherCurrency(Property property, ColumnProfile column) {
        Optional<String> known = ColumnNames.currencyOf(property.description());
        Optional<String> found = column.currency();
        return known.isPresent() && found.isPresent() && !known.equals(found);
    }

    /** The value of a key, without spaces around it. */
    static @Nullable Object key(Property property, ColumnProfile column, @Nullable Object cell) {
        Object value = of(property, column, cell);
        if (property.type() == ValueType.Scalar.I64) {
            return value instanceof Long ? value : null;
        }
        if (property.type() == ValueType.Scalar.UUID) {
            String text = String.valueOf(value).strip().toLowerCase(Locale.ROOT);
            return ShapeProfile.isUuid(text) ? text : null;
        }
        return value instanceof String text ? (text.isBlank() ? null : text.strip()) : value;
    }

    /** Whether the cell has a value that the key's type cannot hold. */
    static boolean isInvalidKey(Property property, ColumnProfile column, @Nullable Object cell) {
        return cell != null && !cell.toString().isBlank() && key(property, column, cell) == null;
    }

    /** The usual format of a type, for a column in which not all values have one. */
    private static ValueFormat format(ValueType type) {
        return switch (type) {
            case ValueType.Scalar.I32,
                    ValueType.Scalar.I64,
                    ValueType.Scalar.U32,
                    ValueType.Scalar.U64 ->
                    ValueFormat.INTEGER;
            case ValueType.Scalar.F32, ValueType.Scalar.F64 -> ValueFormat.REAL;
            case ValueType.Scalar.BOOL -> ValueFormat.TRUE_FALSE;
            case ValueType.Scalar.DATE -> ValueFormat.DATE;
            case ValueType.Scalar.DATE_TIME -> ValueFormat.DATE_TIME;
            case ValueType.Decimal _ -> ValueFormat.EXACT;
            case ValueType.ListOf _ -> ValueFormat.TEXT_LIST;
            case ValueType _ -> ValueFormat.JSON;
        };
    }

    /** The values of a cell that name nodes: the elements of a list, or the cell itself. */
    static List<?> references(ColumnProfile column, @Nullable Object cell) {
        List<?> elements =
                cell instanceof List<?> || column.shapes().areLists() || "{}".equals(cell)
                        ? ShapeProfile.elements(cell)
                        : null;
        return elements != null ? elements : cell == null ? List.of() : List.of(cell);
    }
}
