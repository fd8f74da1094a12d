package dev.hedgerow.imports.column;

import dev.hedgerow.files.Parquet;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What all values of a column have in common. It reads each value once, and keeps only the hashes
 * of columns whose values hardly repeat.
 */
public final class ColumnProfile {
    /** Words that mean null in a column of numbers, dates or truth values. */
    private static final Set<String> NULL_WORDS =
            Set.of(
                    "", "NA", "N/A", "n/a", "na", "-", "--", "NULL", "null", "Null", "None", "none",
                    "NaN", "nan", "\\N", "#N/A", "?", "unknown", "NaT");

    /** Of these, words that a text can have in earnest: NA is Namibia. */
    private static final Set<String> WORDS = Set.of("NA", "na", "None", "none", "unknown");

    /** Texts with these words in their column's name are no numbers, even if they look so. */
    private static final Set<String> TEXT_NAMES =
            Set.of(
                    "zip",
                    "zipcode",
                    "postcode",
                    "postal",
                    "plz",
                    "phone",
                    "telephone",
                    "mobile",
                    "fax",
                    "iban",
                    "isbn",
                    "ean",
                    "ssn",
                    "vat");

    /** Words in the name of a column of dates, such as order date and created. */
    private static final Pattern DATE_NAME =
            Pattern.compile(
                    ".*(date|datum|day|time|timestamp|[^e]ed)|at|on|born|dob|due|since|until|start|end|deadline|expires|expiry");

    private static final String NULL_WORD_INITIALS =
            NULL_WORDS.stream()
                    .filter(word -> !word.isEmpty())
                    .map(word -> word.substring(0, 1))
                    .collect(Collectors.joining());
    private static final int NULL_WORD_BYTES_MAX =
            NULL_WORDS.stream().mapToInt(String::length).max().orElse(0);

    private static final int KEY_CHARACTERS_MAX = 256;
    private static final int SHORT_MAX = 12;

    /** The formats of a whole number; text is one too. */
    private static final Set<ValueFormat> NUMBERS =
            EnumSet.of(
                    ValueFormat.INTEGER,
                    ValueFormat.DECIMAL,
                    ValueFormat.AMOUNT_POINT,
                    ValueFormat.AMOUNT_COMMA,
                    ValueFormat.REAL,
                    ValueFormat.EXACT,
                    ValueFormat.TEXT);

    private static final Set<ValueFormat> AMOUNTS =
            EnumSet.of(ValueFormat.AMOUNT_POINT, ValueFormat.AMOUNT_COMMA);

    private static final Set<ValueFormat> MOMENTS =
            EnumSet.range(ValueFormat.DATE, ValueFormat.MONTH_FIRST);

    private static final Set<ValueFormat> WITH_POINT =
            EnumSet.of(
                    ValueFormat.DECIMAL,
                    ValueFormat.AMOUNT_POINT,
                    ValueFormat.REAL,
                    ValueFormat.EXACT);

    /** A column with more repeated values than one in this number is no key. */
    private static final int VALUES_PER_REPEAT = 20;

    private static final int REPEATS_FREE = 5;
    private static final int FEW = 60;
    private static final int PROFILE_BYTES = 1_024 + Spellings.COUNT / 4;

    private final String name;
    private final boolean isNamedAsText;
    private final Set<ValueFormat> formats = EnumSet.allOf(ValueFormat.class);
    private final Map<String, Long> nullWords = new TreeMap<>();
    private final Set<Object> truths = new HashSet<>();
    private final Map<ValueFormat, Integer> scales = new EnumMap<>(ValueFormat.class);
    private final AmountProfile amounts = new AmountProfile();
    private final ShapeProfile shapes = new ShapeProfile();
    private final Resemblance resemblance = new Resemblance();

    /** Two bits for each of the {@link Spellings}: whether a file without and with types had it. */
    private final BitSet spellings = new BitSet();

    private Optional<LongSet> distinct = Optional.of(new LongSet());
    private long values;
    private long repeated;
    private long padded;
    private String firstPadded = "";
    private long nonFinite;
    private final Set<String> nonFiniteWords = new TreeSet<>();
    private int wholeDigits;
    private final Set<String> declaredTypes = new TreeSet<>();
    private boolean hasStrings;
    private boolean hasTypedCells;
    private boolean hasNested;

    /** Whether a double would round one of the numbers with a decimal comma. */
    private boolean exceedsDoubles;

    private boolean mustBeText;
    private boolean hasFewValues;
    private boolean hasLocalTimes;
    private Optional<ZoneId> zone = Optional.empty();
    private String place = "";
    private boolean expectsComma;
    private boolean contradictsMark;
    private Optional<ColumnFormat> earlier = Optional.empty();
    private Set<String> chosenNulls = Set.of();
    private Optional<DecimalMark> fileMark = Optional.empty();
    private Optional<String> chosenType = Optional.empty();
    private List<ColumnProfile> parts = List.of();

    public ColumnProfile(String name) {
        // each line of JSONL can bring new columns
        ImportResources.account().reserve(PROFILE_BYTES + 2L * name.length());
        this.name = name;
        isNamedAsText = WordNames.words(name).stream().anyMatch(TEXT_NAMES::contains);
    }

    /** A virtual column of {@link CompositeKey}s. Only its parts have statistics. */
    public static ColumnProfile composite(String name, List<ColumnProfile> parts) {
        var column = new ColumnProfile(name);
        column.parts = parts;
        return column;
    }

    public boolean isComposite() {
        return !parts.isEmpty();
    }

    /** The columns of the file that it consists of: itself, unless it is composite. */
    public List<ColumnProfile> parts() {
        return isComposite() ? parts : List.of(this);
    }

    /** The column's name in the file. */
    public String name() {
        return name;
    }

    /**
     * Adds the values of the next rows.
     *
     * @param isTyped whether their file tells strings from numbers and nulls
     */
    public void add(RawVector cells, boolean isTyped) {
        hasTypedCells |= isTyped;
        resemblance.sample(cells, isTyped);
        for (int row = 0; row < cells.size(); row++) {
            if (cells.isNull(row)) {
                continue;
            }
            if (isKnown(Spellings.of(cells, row), isTyped)) {
                values++;
                if (distinct.isPresent()) {
                    addDistinct(distinct.get(), cells, row);
                }
            } else if (isTyped) {
                addTyped(cells.raw(row));
            } else {
                add(cells.raw(row));
            }
        }
    }

    /** Whether a cell cannot change the formats, because an earlier one had its spelling. */
    private boolean isKnown(int spelling, boolean isTyped) {
        if (spelling == Spellings.UNKNOWN
                || (spelling == Spellings.OTHER_TEXT && (formats.size() > 1 || shapes.hasAny()))) {
            return false;
        }
        int bit = 2 * spelling + (isTyped ? 1 : 0);
        if (spellings.get(bit)) {
            return true;
        }
        spellings.set(bit);
        return false;
    }

    /** Adds the value of the next row. */
    public void add(@Nullable Object cell) {
        if (NonFinite.first(cell).isPresent()) {
            nonFinite++;
            NonFinite.all(cell).forEach(number -> nonFiniteWords.add(number.toString()));
        }
        Object raw = NonFinite.asNull(cell);
        if (raw == null) {
            return;
        }
        Object value = raw instanceof String text ? text.strip() : raw;
        if (value instanceof String text && NULL_WORDS.contains(text)) {
            nullWords.merge(text, 1L, Long::sum);
        } else {
            values++;
            hasNested |= raw instanceof List || raw instanceof Map;
            keepFormats(value);
            hasLocalTimes |=
                    value instanceof String text && formats.size() > 1 && Moments.isLocal(text);
            if (formats.size() == 1 || !truths.isEmpty()) {
                resemblance.addOdd(value);
            }
            shapes.add(raw);
        }
        if (raw instanceof String text && !value.equals(text) && !text.isBlank()) {
            firstPadded =
                    padded++ == 0
                            ? text.substring(0, Math.min(text.length(), KEY_CHARACTERS_MAX))
                            : firstPadded;
        }
        distinct.ifPresent(set -> addDistinct(set, hasStrings ? raw : value));
    }

    /** Adds the value of the next row of a file that tells strings from numbers and nulls. */
    void addTyped(@Nullable Object cell) {
        if (cell instanceof String) {
            hasStrings = true;
            mustBeText |= isNullWord(cell);
            if (isNullWord(cell) || resemblance.hasNumbers()) {
                resemblance.addOdd(cell);
            }
        }
        add(cell);
    }

    /** Whether a file that tells strings from numbers had a string. */
    public boolean hasStrings() {
        return hasStrings;
    }

    private void keepFormats(Object value) {
        // in a column named vat, 19% is a rate, but 123456789 is an identifier
        if (isNamedAsText && formats.size() > 1 && Amounts.currency(value.toString()).isEmpty()) {
            formats.retainAll(EnumSet.of(ValueFormat.JSON, ValueFormat.TEXT));
        }
        // most numbers are short, and fit every format of numbers
        if (isShortNumber(value)) {
            formats.retainAll(NUMBERS);
            amounts.addPlain(value.toString());
            wholeDigits = Math.max(wholeDigits, value.toString().length());
        } else if (formats.size() > 1) {
            formats.removeIf(format -> !hasFormat(format, value));
            if (formats.stream().anyMatch(AMOUNTS::contains)) {
                amounts.add(value.toString());
            }
        }
    }

    private static boolean isShortNumber(Object value) {
        if (!(value instanceof String text) || text.length() > SHORT_MAX || text.charAt(0) == '0') {
            return false;
        }
        return text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private boolean hasFormat(ValueFormat format, Object value) {
        Object parsed = format.parse(value);
        switch (format) {
            case YES_NO, Y_N, T_F -> {
                if (parsed != null) {
                    truths.add(parsed);
                }
            }
            case DECIMAL, AMOUNT_POINT, AMOUNT_COMMA, EXACT -> {
                if (parsed instanceof BigDecimal number) {
                    scales.merge(format, number.scale(), Math::max);
                    wholeDigits = Math.max(wholeDigits, number.precision() - number.scale());
                    exceedsDoubles |=
                            format == ValueFormat.AMOUNT_COMMA
                                    && number.precision() > ValueFormat.DOUBLE_DIGITS
                                    && ValueFormat.REAL.parse(number) == null;
                }
            }
            default -> {}
        }
        return parsed != null;
    }

    private void addDistinct(LongSet set, RawVector cells, int row) {
        if (cells.kind(row) == RawVector.Kind.TEXT
                && cells.textTo(row) - cells.textFrom(row) > KEY_CHARACTERS_MAX) {
            addDistinct(set, Cells.value(cells, row));
        } else {
            addHash(set, Cells.looseHash(cells, row, hasStrings));
        }
    }

    private void addDistinct(LongSet set, Object value) {
        if (value.toString().length() > KEY_CHARACTERS_MAX) {
            set.discard();
            distinct = Optional.empty();
        } else {
            addHash(set, Cells.looseHash(value, hasStrings));
        }
    }

    private void addHash(LongSet set, long hash) {
        if (!set.add(hash) && ++repeated > REPEATS_FREE + set.size() / VALUES_PER_REPEAT) {
            hasFewValues = set.size() < FEW;
            set.discard();
            distinct = Optional.empty();
        }
    }

    /** Whether a null word has this first byte, and at least this length. */
    static boolean canBeNullWord(byte first, int bytes) {
        return bytes <= NULL_WORD_BYTES_MAX && NULL_WORD_INITIALS.indexOf(first) >= 0;
    }

    /** Whether the value is a word that means null where a text is not expected. */
    public static boolean isNullWord(Object value) {
        return value instanceof String text && NULL_WORDS.contains(text.strip());
    }

    /**
     * The format of all values; empty if the column has no value. The strings of a typed file are
     * text, except for dates and times, which JSON has no type for.
     */
    public Optional<ValueFormat> format() {
        Optional<ValueFormat> apparent = apparentFormat();
        return hasStrings
                        && !hasNested
                        && (mustBeText || apparent.filter(MOMENTS::contains).isEmpty())
                ? Optional.of(ValueFormat.TEXT)
                : apparent;
    }

    /** The format that the values look like, also if their file says that they are strings. */
    public Optional<ValueFormat> apparentFormat() {
        if (values == 0) {
            return nullWords.keySet().stream().anyMatch(WORDS::contains)
                    ? Optional.of(ValueFormat.TEXT)
                    : Optional.empty();
        }
        if (hasNested) {
            return Optional.of(
                    formats.contains(ValueFormat.TEXT_LIST) && !hasStrings
                            ? ValueFormat.TEXT_LIST
                            : ValueFormat.JSON);
        }
        Set<ValueFormat> possible = EnumSet.of(ValueFormat.TEXT);
        possible.addAll(formats);
        int scale = scales.getOrDefault(ValueFormat.EXACT, 0);
        if (scale <= 0 || wholeDigits + scale > ValueFormat.EXACT_DIGITS) {
            // long whole numbers are identifiers
            possible.remove(ValueFormat.EXACT);
        }
        if ((amounts.withComma().isEmpty()
                        && formats.contains(ValueFormat.REAL)
                        && !formats.contains(ValueFormat.AMOUNT_POINT))
                || (exceedsDoubles
                        && wholeDigits + scales.getOrDefault(ValueFormat.AMOUNT_COMMA, 0)
                                > ValueFormat.EXACT_DIGITS)) {
            // 1e-9 shows no comma, and no type has that many digits
            possible.remove(ValueFormat.AMOUNT_COMMA);
        }
        if (truths.size() < 2) {
            // a column with Y alone can be anything
            possible.removeAll(EnumSet.of(ValueFormat.YES_NO, ValueFormat.Y_N, ValueFormat.T_F));
        }
        if (hasUnclearDates()) {
            possible.removeAll(MOMENTS);
        }
        if (doubt().isPresent()) {
            possible.removeAll(NUMBERS);
            possible.add(ValueFormat.TEXT);
        } else if (hasBareCommas()) {
            possible.remove(ValueFormat.AMOUNT_COMMA);
        } else if (isAmbiguous()) {
            possible.removeAll(
                    fileMark.equals(Optional.of(DecimalMark.COMMA))
                            ? WITH_POINT
                            : EnumSet.of(ValueFormat.AMOUNT_COMMA));
        }
        return possible.stream().findFirst();
    }

    /** Whether all values are like 01/02/2026, which can begin with the day or the month. */
    public boolean hasUnclearDates() {
        // Times with an offset have every format of times.
        return !formats.contains(ValueFormat.DATE_TIME)
                && formats.stream().filter(MOMENTS::contains).count() > 1;
    }

    /** Decides what 01/02/2026 is. */
    public void setDayFirst(boolean isDayFirst) {
        formats.remove(isDayFirst ? ValueFormat.MONTH_FIRST : ValueFormat.DAY_FIRST);
        formats.remove(isDayFirst ? ValueFormat.MONTH_FIRST_TIME : ValueFormat.DAY_FIRST_TIME);
    }

    /** Sets the zone of the times without an offset, which are otherwise those of UTC. */
    public void setZone(ZoneId local, String table) {
        place = name + " of " + table;
        zone = Optional.of(local);
    }

    public boolean hasZone() {
        return zone.isPresent();
    }

    /** Whether it has times without an offset, and no zone for them. */
    public boolean assumesUtc() {
        return hasLocalTimes && zone.isEmpty();
    }

    /** See {@link Moments#inZone}. */
    public @Nullable Object zoned(@Nullable Object cell, @Nullable Object value) {
        return zone.isEmpty() ? value : Moments.inZone(zone.get(), place, cell, value);
    }

    /**
     * Whether all values are numbers that JSON has in quotes, and nothing has declared them
     * strings.
     */
    public boolean hasQuotedNumbers() {
        return hasStrings
                && chosenType.isEmpty()
                && declaredTypes.isEmpty()
                && earlier.isEmpty()
                && apparentFormat()
                        .filter(each -> each != ValueFormat.TEXT && NUMBERS.contains(each))
                        .isPresent();
    }

    /** Whether the numbers of a new column, and its name, are those of dates in Excel. */
    public boolean looksLikeSerialDates() {
        return resemblance.hasSerialDates()
                && earlier.isEmpty()
                && chosenType.isEmpty()
                && WordNames.words(name).stream().anyMatch(DATE_NAME.asMatchPredicate());
    }

    public ShapeProfile shapes() {
        return shapes;
    }

    /** The decimal mark that the values show. Whole numbers, and 1.000 alone, show none. */
    public Optional<DecimalMark> decimalMark() {
        boolean comma = formats.contains(ValueFormat.AMOUNT_COMMA);
        boolean point = formats.stream().anyMatch(WITH_POINT::contains);
        if (comma == point || formats.contains(ValueFormat.INTEGER) || hasBareCommas()) {
            return Optional.empty();
        }
        return Optional.of(comma ? DecimalMark.COMMA : DecimalMark.POINT);
    }

    /** Sets the decimal mark of the file, for values that show none. */
    public void setFileMark(DecimalMark mark) {
        fileMark = Optional.of(mark);
    }

    /** The decimal mark by which the values are read, if it matters. */
    Optional<DecimalMark> usedMark() {
        return shapes.areLists()
                ? Optional.empty()
                : decimalMark().or(() -> fileMark.filter(_ -> isAmbiguous()));
    }

    /**
     * Sets the decimal mark of earlier releases. Values such as 1.000 are in doubt if others
     * contradict it.
     */
    public void setEarlierMark(DecimalMark mark) {
        fileMark = Optional.of(mark);
        contradictsMark =
                !shapes.areLists()
                        && (hasBareCommas()
                                || (amounts.ambiguous().isPresent()
                                        && decimalMark().orElse(mark) != mark));
    }

    /**
     * Sets how earlier releases were read.
     *
     * @param nulls the chosen null words. The reader of CSV leaves quoted ones
     */
    public void setEarlier(ColumnFormat format, Set<String> nulls) {
        earlier = Optional.of(format);
        chosenNulls = nulls;
    }

    public Optional<ColumnFormat> earlier() {
        return earlier;
    }

    /** Whether a cell is null in the {@link #earlier} format. */
    public boolean wasNull(Object cell) {
        return chosenNulls.contains(cell) || (!hasStrings && isNullWord(cell));
    }

    /** Notes that the file has semicolons between its fields, as files with decimal commas do. */
    public void expectComma() {
        expectsComma = true;
    }

    /** Whether the values are like 2,2, which can be a list, and nothing shows a decimal comma. */
    private boolean hasBareCommas() {
        return formats.contains(ValueFormat.AMOUNT_COMMA)
                && formats.stream().noneMatch(WITH_POINT::contains)
                && !expectsComma
                && !amounts.hasPointOrCurrency()
                && !fileMark.equals(Optional.of(DecimalMark.COMMA));
    }

    /** Whether the values are numbers with a point, and others with a comma. */
    private boolean isAmbiguous() {
        return amounts.ambiguous().isPresent() && formats.containsAll(AMOUNTS);
    }

    /** Why the column is text although its values look like numbers. */
    public Optional<NumberDoubt> doubt() {
        if (amounts.isMixed() && formats.stream().anyMatch(AMOUNTS::contains)) {
            return Optional.of(NumberDoubt.CURRENCY);
        }
        boolean isUnclear = isAmbiguous() || (hasBareCommas() && shapes.separator().isEmpty());
        return contradictsMark || (isUnclear && fileMark.isEmpty())
                ? Optional.of(NumberDoubt.SEPARATOR)
                : Optional.empty();
    }

    /** Whether the column is text although most of its first values look like dates. */
    public boolean looksLikeDates() {
        return isText() && resemblance.hasDates();
    }

    /**
     * The first value that has made the column text, if most look like numbers or dates, and
     * neither its name, nor an option, nor a doubt explains that. Digits alone are a code.
     */
    public Optional<String> oddValue() {
        boolean isExplained =
                isNamedAsText
                        || chosenType.isPresent()
                        || earlier.isPresent()
                        || !declaredTypes.isEmpty()
                        || doubt().isPresent()
                        || hasUnclearDates();
        return resemblance
                .odd()
                .filter(text -> isText() && !isExplained && !text.matches("[0-9]+"));
    }

    /** Values that show the doubt. */
    public List<String> doubtful() {
        return doubt().filter(NumberDoubt.CURRENCY::equals).isPresent()
                ? amounts.examples()
                : amounts.ambiguous().or(amounts::withComma).stream().toList();
    }

    /** The currency of all values. */
    public Optional<String> currency() {
        return apparentFormat().filter(AMOUNTS::contains).flatMap(_ -> amounts.currency());
    }

    /** Whether the values can identify rows. Numbers in doubt are quantities or amounts. */
    public boolean isKeyable() {
        return doubt().isEmpty() && format().filter(ValueFormat::isKeyable).isPresent();
    }

    /** Sets the type of the property, instead of the one that all values fit. */
    public void setType(String type) {
        chosenType = Optional.of(type);
    }

    /**
     * Sets the type that a file declares. If files disagree, decimals get wider, and else the
     * values decide.
     */
    public void setDeclaredType(String type) {
        if (type.equals(Parquet.LOCAL_TIMES)) {
            hasLocalTimes = true;
            return;
        }
        declaredTypes.add(type);
        mustBeText |=
                type.equals(ValueFormat.TEXT.type()) || type.equals("Blob") || isDeclaredJson();
    }

    /** Whether its file has lists or objects as values. */
    public boolean hasNested() {
        return hasNested;
    }

    /** Whether its strings are JSON texts. */
    public boolean isDeclaredJson() {
        return declaredTypes.equals(Set.of("Json"));
    }

    /** The number of strings with whitespace around them. */
    public long padded() {
        return padded;
    }

    public String firstPadded() {
        return firstPadded;
    }

    /** The number of cells with NaN or an infinity, which count as null. */
    public long nonFinite() {
        return nonFinite;
    }

    /** Which of them occur. */
    public List<String> nonFiniteWords() {
        return List.copyOf(nonFiniteWords);
    }

    /** The type of the column in the schema language. */
    public String type() {
        return chosenType.or(this::declared).orElseGet(this::typeOfValues);
    }

    /**
     * The type as part of a key. pandas declares whole numbers as floats. Fractions in a text file
     * are strings, because 1.1 and 1.10 are different keys.
     */
    public String keyType() {
        if (chosenType.isEmpty()
                && declaredTypes.isEmpty()
                && !hasTypedCells
                && format().filter(WITH_POINT::contains).isPresent()) {
            return ValueFormat.TEXT.type();
        }
        String type = type();
        boolean fits = chosenType.isPresent() || !type.matches("F32|F64|Json|Blob|\\[.*");
        return fits ? type : format().orElse(ValueFormat.TEXT).type();
    }

    private Optional<String> declared() {
        if (declaredTypes.size() > 1
                && declaredTypes.stream().allMatch(type -> type.startsWith("Decimal("))) {
            return declaredTypes.stream()
                    .map(type -> (ValueType.Decimal) Schemas.property("p", type).type())
                    .reduce(ColumnProfile::wider)
                    .map(Object::toString);
        }
        return declaredTypes.stream()
                .findFirst()
                .filter(_ -> declaredTypes.size() == 1)
                .map(type -> type.startsWith("[") ? shapes.listType(type) : type);
    }

    /** Beyond the largest precision, the load rejects a value that does not fit. */
    private static ValueType.Decimal wider(ValueType.Decimal one, ValueType.Decimal other) {
        int scale = Math.max(one.scale(), other.scale());
        int whole = Math.max(one.precision() - one.scale(), other.precision() - other.scale());
        return new ValueType.Decimal(Math.min(ValueFormat.EXACT_DIGITS, whole + scale), scale);
    }

    private String typeOfValues() {
        ValueFormat format = format().orElse(ValueFormat.TEXT);
        return switch (format) {
            case DECIMAL, AMOUNT_POINT, AMOUNT_COMMA -> {
                int scale = scales.getOrDefault(format, 0);
                if (scale > ValueFormat.SCALE_MAX
                        || scale < 0
                        || wholeDigits > ValueFormat.WHOLE_DIGITS_MAX) {
                    yield exceedsDoubles || amounts.isMoney()
                            ? "Decimal(%d,%d)"
                                    .formatted(ValueFormat.EXACT_DIGITS, Math.max(0, scale))
                            : "F64";
                }
                if (scale == 0 && amounts.currency().isEmpty()) {
                    yield "I64";
                }
                boolean isExact =
                        amounts.isMoney() || wholeDigits + scale > ValueFormat.DOUBLE_DIGITS;
                yield !isExact ? "F64" : scale <= 2 ? "Decimal(18,2)" : "Decimal(18,4)";
            }
            case EXACT ->
                    "Decimal(%d,%d)"
                            .formatted(ValueFormat.EXACT_DIGITS, scales.getOrDefault(format, 0));
            case TEXT ->
                    hasStrings || values == 0 || !nullWords.isEmpty()
                            ? format.type()
                            : shapes.textType();
            default -> format.type();
        };
    }

    /**
     * The decimal type with the fewest digits that holds these numbers and those of another type.
     */
    public Optional<ValueType.Decimal> widened(ValueType.Decimal other) {
        Optional<ValueFormat> exact =
                apparentFormat()
                        .map(format -> format == ValueFormat.REAL ? ValueFormat.EXACT : format)
                        .filter(format -> format != ValueFormat.TEXT && NUMBERS.contains(format));
        int scale = Math.max(other.scale(), exact.map(scales::get).orElse(0));
        int precision = scale + Math.max(other.precision() - other.scale(), wholeDigits);
        return exact.filter(_ -> precision <= ValueFormat.EXACT_DIGITS)
                .map(_ -> new ValueType.Decimal(precision, scale));
    }

    private boolean isText() {
        return format().filter(ValueFormat.TEXT::equals).isPresent();
    }

    /** The words that mean null. A column of text has none. */
    public Set<String> nullWords() {
        Set<String> words = new TreeSet<>(isText() ? Set.of() : nullWords.keySet());
        words.remove("");
        return words;
    }

    /** The number of values that are not null. */
    public long values() {
        return isText()
                ? values + nullWords.values().stream().mapToLong(Long::longValue).sum()
                : values;
    }

    /** The hashes of all values if they hardly repeat. */
    public Optional<LongSet> distinct() {
        return distinct;
    }

    /** Whether the values repeat so often that there can only be few, such as countries. */
    public boolean hasFewValues() {
        return hasFewValues;
    }

    /** The number of values that an earlier row has, if {@link #distinct} is present. */
    public long repeated() {
        return repeated;
    }

    /**
     * The number in a cell of a column whose separators are in doubt.
     *
     * @param thousands whether 1.000 is a thousand
     */
    public static @Nullable Object ambiguous(@Nullable Object raw, boolean thousands) {
        if (raw == null || isNullWord(raw)) {
            return null;
        }
        Object number = Amounts.ambiguous(raw.toString().strip(), thousands);
        return number == null ? raw : number;
    }

    /**
     * The value of a cell as a load accepts it; null for a null word. A value of another format
     * stays as it is, so that the load names it.
     */
    public static @Nullable Object value(ValueFormat format, @Nullable Object cell) {
        Object raw = NonFinite.asNull(cell);
        if (raw == null) {
            return null;
        }
        if (format == ValueFormat.TEXT) {
            Object text = format.parse(raw);
            return text == null ? raw : text;
        }
        Object value = raw instanceof String text ? text.strip() : raw;
        if (value instanceof String text && NULL_WORDS.contains(text)) {
            return null;
        }
        Object parsed = format.parse(value);
        return parsed == null ? raw : parsed;
    }
}
