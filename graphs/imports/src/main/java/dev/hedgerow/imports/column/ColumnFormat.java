package dev.hedgerow.imports.column;

import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.Values;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the cells of a column were last parsed. A dataset stores it, so that an unchanged cell keeps
 * its value whatever the other cells of a release show, also after the column has become a string
 * (docs/internals/loads.md).
 */
public final class ColumnFormat {
    private static final Property STRING = Schemas.property("p", "String");

    private final Property property;

    /** For numbers, the format of amounts with their decimal mark. Empty if no cell showed one. */
    private final Optional<ValueFormat> format;

    private final Optional<String> currency;

    private ColumnFormat(
            Property property, Optional<ValueFormat> format, Optional<String> currency) {
        this.property = property;
        this.format = format;
        this.currency = currency;
    }

    /** Whether cells of a type are numbers, booleans, dates or times. */
    public static boolean isParsed(ValueType type) {
        return type.isNumber()
                || type == ValueType.Scalar.BOOL
                || type == ValueType.Scalar.DATE
                || type == ValueType.Scalar.DATE_TIME;
    }

    /** The format to store after a column has been read for a property. */
    public static Optional<ColumnFormat> of(Property property, ColumnProfile column) {
        Optional<ColumnFormat> earlier = column.earlier();
        if (!isParsed(property.type()) && property.type() != ValueType.Scalar.UUID) {
            return earlier;
        }
        Optional<ValueFormat> own =
                property.type().isNumber()
                        ? column.usedMark()
                                .map(mark ->
                                        mark == DecimalMark.COMMA
                                                ? ValueFormat.AMOUNT_COMMA
                                                : ValueFormat.AMOUNT_POINT)
                        : column.apparentFormat().filter(each -> each != ValueFormat.TEXT);
        return Optional.of(
                new ColumnFormat(
                        property,
                        own.or(() -> earlier.flatMap(each -> each.format)),
                        column.currency().or(() -> earlier.flatMap(each -> each.currency))));
    }

    /** The inverse of {@link #toString}. */
    public static ColumnFormat parse(String text) {
        List<String> words = List.of(text.split(" ", -1));
        int currency = words.indexOf("in");
        return new ColumnFormat(
                Schemas.property("p", words.getFirst()),
                Stream.of(ValueFormat.values())
                        .filter(each -> words.contains(word(each)))
                        .findFirst(),
                Optional.of(words.getLast()).filter(_ -> currency > 0));
    }

    private static String word(ValueFormat format) {
        return format.name().toLowerCase(Locale.ROOT);
    }

    /** Such as {@code Decimal(18,2) amount_comma in EUR}. */
    @Override
    public String toString() {
        return Stream.of(
                        Optional.of(property.type().toString()),
                        format.map(ColumnFormat::word),
                        currency.map("in "::concat))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
    }

    /** The decimal mark of the earlier numbers, if they have shown one. */
    public Optional<DecimalMark> mark() {
        return format.filter(_ -> property.type().isNumber())
                .map(each ->
                        each == ValueFormat.AMOUNT_COMMA ? DecimalMark.COMMA : DecimalMark.POINT);
    }

    /** The value of a cell in the form that a load accepts; null if it has another format. */
    public @Nullable Object value(Object cell) {
        if (!(cell instanceof String padded)) {
            return cell;
        }
        String text = padded.strip();
        if (!property.type().isNumber()) {
            return property.type() == ValueType.Scalar.UUID
                    ? text
                    : format.map(each -> each.parse(text)).orElse(null);
        }
        if (Amounts.currency(text).isPresent() && !Amounts.currency(text).equals(currency)) {
            return null;
        }
        ValueFormat plain =
                mark().equals(Optional.of(DecimalMark.COMMA))
                                || property.type() == ValueType.Scalar.I64
                        ? ValueFormat.INTEGER
                        : property.type() instanceof ValueType.Decimal
                                ? ValueFormat.EXACT
                                : ValueFormat.REAL;
        // Without a known mark, 1,234 was never read as a number.
        return Stream.of(
                        Optional.of(ValueFormat.INTEGER),
                        Optional.of(plain),
                        format.or(() ->
                                Optional.of(ValueFormat.AMOUNT_POINT)
                                        .filter(_ -> !text.contains(","))))
                .flatMap(Optional::stream)
                .map(each -> each.parse(text))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The string that a schema change makes of the cell's value; null if it had none. */
    public @Nullable Object text(Object cell) {
        Object value = value(cell);
        return value != null
                        && Values.cast(property, value, "") instanceof Values.Typed(Object typed)
                        && typed != null
                        && Values.cast(STRING, typed, "") instanceof Values.Typed(Object text)
                ? text
                : null;
    }
}
