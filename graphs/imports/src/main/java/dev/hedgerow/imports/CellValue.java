package dev.hedgerow.imports;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RealList;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.Utf8Literals;
import dev.hedgerow.imports.column.Cells;
import dev.hedgerow.imports.column.ColumnFormat;
import dev.hedgerow.imports.column.ColumnProfile;
import dev.hedgerow.imports.column.CompositeKey;
import dev.hedgerow.imports.column.NonFinite;
import dev.hedgerow.imports.column.NumberDoubt;
import dev.hedgerow.imports.column.ShapeProfile;
import dev.hedgerow.imports.column.ValueFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the cells of a column to values of a property's type. The usual cells need no object:
 * they stay as they are, or are parsed from their bytes. {@link #of} defines the result for all.
 */
final class CellValue {
    /** The number of digits between separators of thousands. */
    private static final int GROUP = 3;

    private final Property property;
    private final ValueType type;
    private final ColumnProfile column;
    private final boolean isKey;

    /** In which the cells are read. */
    private final ValueFormat format;

    private final boolean hasUnclearSeparator;

    /** Whether the property has amounts of another currency. The load refuses such a cell. */
    private final boolean hasOtherCurrency;

    private final boolean readsIntegers;
    private final boolean readsReals;

    /** Whether all cells are known to be numbers that a double holds. */
    private final boolean hasOnlyReals;

    /** Whether the load parses the texts. */
    private final boolean isOpaque;

    /**
     * The format of earlier releases, if the column has become a string or has cells without a
     * format.
     */
    private final @Nullable ColumnFormat earlier;

    /** The converters of the parts of a composite reference; otherwise empty. */
    private final List<CellValue> parts = new ArrayList<>();

    /**
     * @param isKey whether the values identify something. Then a cell that does not fit becomes
     *     null.
     */
    CellValue(Property property, ColumnProfile column, boolean isKey) {
        this.property = property;
        this.type = property.type();
        this.column = column;
        this.isKey = isKey;
        ValueFormat apparent = column.apparentFormat().orElse(ValueFormat.TEXT);
        format =
                apparent == ValueFormat.REAL && type instanceof ValueType.Decimal
                        ? ValueFormat.EXACT
                        : apparent == ValueFormat.TEXT
                                        || (type.isNumber() && column.shapes().areLists())
                                ? format(type)
                                : apparent;
        hasUnclearSeparator =
                type.isNumber() && column.doubt().equals(Optional.of(NumberDoubt.SEPARATOR));
        Optional<String> known = ColumnNames.currencyOf(property.description());
        hasOtherCurrency =
                known.isPresent()
                        && column.currency()
                                .filter(found -> !found.equals(known.get()))
                                .isPresent();
        boolean needsEarlier =
                type == ValueType.Scalar.STRING
                        || (apparent == ValueFormat.TEXT
                                && !hasUnclearSeparator
                                && ColumnFormat.isParsed(type));
        earlier = needsEarlier ? column.earlier().orElse(null) : null;
        readsIntegers = type.isNumber() && format == ValueFormat.INTEGER && earlier == null;
        readsReals = !isKey && (type == ValueType.Scalar.F32 || type == ValueType.Scalar.F64);
        hasOnlyReals =
                apparent == ValueFormat.REAL
                        || (apparent == ValueFormat.DECIMAL && type == ValueType.Scalar.F64);
        isOpaque = !isKey && format == ValueFormat.JSON && !column.isDeclaredJson();
    }

    /** Converts the cells of a reference to the values that identify its targets. */
    static CellValue ofReference(TableLayout.End end) {
        var values = new CellValue(end.property(), end.column(), true);
        if (end.column().isComposite()) {
            end.forEachPart((key, part) -> values.parts.add(new CellValue(key, part, true)));
        }
        return values;
    }

    Property property() {
        return property;
    }

    ColumnProfile column() {
        return column;
    }

    /** Whether its values can include text that a number, boolean or date cannot hold. */
    boolean canHaveBadCells() {
        return ColumnFormat.isParsed(type)
                && (type.isNumber()
                        || type == ValueType.Scalar.BOOL
                        || column.format().equals(Optional.of(ValueFormat.TEXT)));
    }

    /** The cells of the column in a batch. */
    RawVector cells(RowBatch batch) {
        return TableProfile.cells(batch, column.name());
    }

    /** The values of cells. If none changes, it is the same vector. */
    RawVector values(RawVector cells) {
        int unchanged = 0;
        while (unchanged < cells.size() && isValue(cells, unchanged)) {
            unchanged++;
        }
        if (unchanged == cells.size()) {
            return cells;
        }
        var values = RawVector.withRoom(cells.name(), cells.size(), 0);
        for (int row = 0; row < cells.size(); row++) {
            if (row < unchanged || isValue(cells, row)) {
                values.add(cells, row);
            } else if (cells.kind(row) != RawVector.Kind.TEXT || !addParsed(cells, row, values)) {
                add(value(cells.raw(row)), values);
            }
        }
        return values;
    }

    /** The value of one cell, without the shortcuts of {@link #values}. */
    @Nullable Object value(@Nullable Object cell) {
        return isKey ? key(cell) : of(cell);
    }

    private boolean isValue(RawVector cells, int row) {
        return switch (cells.kind(row)) {
            case NULL -> true;
            case TEXT -> isTextValue(cells, row);
            case INTEGER -> readsIntegers;
            case REAL -> readsReals && Double.isFinite(cells.real(row));
            case DATE -> type == ValueType.Scalar.DATE && format == ValueFormat.DATE;
            case INSTANT -> type == ValueType.Scalar.DATE_TIME && format == ValueFormat.DATE_TIME;
            case OBJECT ->
                    type instanceof ValueType.VectorOf
                            && cells.raw(row) instanceof RealList reals
                            && reals.isFinite();
        };
    }

    private boolean isTextValue(RawVector cells, int row) {
        if (earlier != null) {
            return false;
        }
        if (isString()) {
            return !isKey || Cells.isStripped(cells, row);
        }
        if (type == ValueType.Scalar.UUID) {
            return Cells.isUuid(cells, row);
        }
        if (type == ValueType.Scalar.DATE) {
            return Cells.isDate(cells, row);
        }
        // An array of PostgreSQL, such as {}, can look like JSON, but the load takes it for an
        // object.
        return isOpaque
                && !(type == ValueType.Scalar.JSON && column.hasNested())
                && !Cells.isNullWord(cells, row)
                && (!(type instanceof ValueType.ListOf)
                        || (cells.textFrom(row) < cells.textTo(row)
                                && cells.text()[cells.textFrom(row)] == '['));
    }

    private boolean isString() {
        return type == ValueType.Scalar.STRING || type instanceof ValueType.Enumeration;
    }

    /** Appends the value of a text if it has a usual spelling. */
    private boolean addParsed(RawVector cells, int row, RawVector values) {
        if (readsIntegers) {
            long number = Cells.integer(cells, row);
            if (number != Utf8Literals.NONE) {
                values.addInteger(number);
            }
        } else if (readsReals && hasOnlyReals) {
            double number = Utf8Literals.real(cells.text(), cells.textFrom(row), cells.textTo(row));
            // zero is left to the general case, which drops its sign
            if (Double.isFinite(number) && number != 0) {
                values.addReal(number);
            }
        } else if (type == ValueType.Scalar.DATE_TIME
                && format == ValueFormat.DATE_TIME
                && !column.hasZone()) {
            long micros = Cells.instant(cells, row);
            if (micros != Utf8Literals.NONE) {
                values.addInstant(micros);
            }
        }
        return values.size() > row;
    }

    /** Appends a value as the reader of JSON would. */
    private static void add(@Nullable Object value, RawVector values) {
        switch (value) {
            case Double number -> values.addReal(number);
            case BigDecimal number when number.scale() == 0 -> {
                BigInteger whole = number.toBigInteger();
                values.add(whole.bitLength() < Long.SIZE ? (Object) whole.longValue() : whole);
            }
            case null, default -> values.add(value);
        }
    }

    /**
     * The value in the form that a load accepts; null if the cell has none. A cell that does not
     * fit the type stays as it is, so that the load reports its place.
     */
    private @Nullable Object of(@Nullable Object raw) {
        return column.zoned(raw, inUtc(raw));
    }

    private @Nullable Object inUtc(@Nullable Object raw) {
        Object cell = raw;
        if (earlier != null && raw != null) {
            if (column.wasNull(raw) && !isKey) {
                return null;
            }
            Object known = isString() ? earlier.text(raw) : earlier.value(raw);
            cell = known == null ? raw : known;
        }
        if (isString() || type == ValueType.Scalar.BLOB) {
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
        // In a file with real lists and objects, a string that looks like JSON stays a string,
        // although a load would parse it.
        if (type == ValueType.Scalar.JSON
                && isOpaque
                && column.hasNested()
                && cell instanceof String text
                && (text.startsWith("[") || text.startsWith("{"))) {
            return new JsonTree(text);
        }
        if (hasOtherCurrency || staysString(cell)) {
            return cell;
        }
        Object value =
                hasUnclearSeparator
                        ? ColumnProfile.ambiguous(cell, hasThousands(type))
                        : ColumnProfile.value(format, cell);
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
    private boolean staysString(@Nullable Object cell) {
        return column.hasStrings()
                && cell instanceof String
                && (type == ValueType.Scalar.JSON || ColumnProfile.isNullWord(cell));
    }

    /**
     * Whether 1.000 can only be a thousand, because the type has no three digits after the point.
     */
    private static boolean hasThousands(ValueType type) {
        return type instanceof ValueType.Decimal decimal
                ? decimal.scale() < GROUP
                : type != ValueType.Scalar.F32 && type != ValueType.Scalar.F64;
    }

    /** The value of a key. In CSV, the spaces around it are padding, and the proposal says so. */
    private @Nullable Object key(@Nullable Object cell) {
        if (cell instanceof CompositeKey composite) {
            var keys = new ArrayList<Object>();
            for (CellValue part : parts) {
                Object key = part.key(composite.parts().get(keys.size()));
                if (key == null) {
                    return null;
                }
                keys.add(key);
            }
            return new CompositeKey(keys);
        }
        Object value = of(cell);
        if (property.type() == ValueType.Scalar.I64) {
            return value instanceof Long ? value : null;
        }
        if (property.type() == ValueType.Scalar.UUID) {
            String text = String.valueOf(value).strip().toLowerCase(Locale.ROOT);
            return ShapeProfile.isUuid(text) ? text : null;
        }
        if (!(value instanceof String text)) {
            return value;
        }
        String key = column.hasStrings() && isString() ? text : text.strip();
        return key.isEmpty() ? null : key;
    }

    /** Whether the cell has a value that the key's type cannot hold. */
    boolean isInvalidKey(@Nullable Object cell) {
        return cell != null && !cell.toString().isBlank() && key(cell) == null;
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
        if (cell instanceof String text && column.shapes().separator().isPresent()) {
            List<String> parts = ShapeProfile.split(text, column.shapes().separator().get());
            if (!parts.isEmpty() && parts.getLast().contains(column.shapes().separator().get())) {
                throw HedgerowException.of(
                        Failure.LIMIT_EXCEEDED,
                        "A cell of '%s' has more than %,d values: write them as rows of their own"
                                .formatted(column.name(), ShapeProfile.PARTS_MAX));
            }
            return parts;
        }
        if (cell instanceof List<?> list && column.shapes().separator().isPresent()) {
            return list.stream().filter(Objects::nonNull).toList();
        }
        List<?> elements =
                cell instanceof List<?> || column.shapes().areLists() || "{}".equals(cell)
                        ? ShapeProfile.elements(cell)
                        : null;
        return elements != null ? elements : cell == null ? List.of() : List.of(cell);
    }

    /** Whether {@link #references} is the cell itself, which is not null. */
    static boolean isOneReference(ColumnProfile column, RawVector cells, int row) {
        return switch (cells.kind(row)) {
            case NULL, OBJECT -> false;
            case TEXT ->
                    !column.shapes().areLists()
                            && (cells.textTo(row) - cells.textFrom(row) != 2
                                    || cells.text()[cells.textFrom(row)] != '{');
            default -> true;
        };
    }
}
