package dev.hedgerow.schema;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.value.PropertyValidator;
import dev.hedgerow.schema.value.TupleConverter;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and validates rows of one type, as far as this needs no stored data. It is created once
 * for each type and schema. Thread-safe.
 */
public final class RowCheck {
    /** The maximum size of an encoded row. A value of the store has little more space. */
    public static final int ROW_BYTES_MAX = 1_000_000;

    /**
     * A check estimates a row at up to four times its size, so a smaller one is never too large.
     */
    public static final int UNCHECKED_BYTES = ROW_BYTES_MAX / 5;

    /**
     * Texts up to this length are counted with their maximum size, so that few are encoded twice.
     */
    private static final int SURELY_SMALL = 1000;

    private static final int SMALL = 16;

    /** No value without a length is larger; the largest is a time with the name of its zone. */
    private static final int OTHER_BYTES_MAX = 128;

    private static final int ID_MAX = 255;
    private static final Pattern EPOCH_DAY = Pattern.compile("-?[0-9]{1,7}");
    private static final Pattern EPOCH_MILLISECOND = Pattern.compile("-?[0-9]{1,15}");

    private final EntityType type;
    private final Map<String, PropertyValidator> columns = new LinkedHashMap<>();
    private final List<PropertyValidator> key;
    private final boolean hasLargeValues;
    private final boolean hasId;

    private RowCheck(EntityType type) {
        this.type = type;
        for (Property property : type.properties()) {
            columns.put(property.name(), new PropertyValidator(type, property));
        }
        this.key =
                type.key().stream().map(property -> new PropertyValidator(type, property)).toList();
        this.hasId =
                key.isEmpty()
                        && switch (type) {
                            case NodeType _ -> true;
                            case EdgeType edge -> edge.isMulti();
                        };
        this.hasLargeValues = type.properties().stream().anyMatch(p -> isLarge(p.type()));
    }

    private static boolean isLarge(ValueType type) {
        return switch (type) {
            case ValueType.Scalar.STRING, ValueType.Scalar.JSON, ValueType.Scalar.BLOB -> true;
            case ValueType.ListOf _, ValueType.VectorOf _, ValueType.OpenMap _ -> true;
            case ValueType.Scalar _, ValueType.Decimal _, ValueType.Enumeration _ -> false;
        };
    }

    public static RowCheck of(EntityType type) {
        return new RowCheck(type);
    }

    public EntityType type() {
        return type;
    }

    /** Which part of a row is given. */
    public enum Mode {
        /** A complete row. A missing property gets its default or null, or is refused. */
        WHOLE,
        /** Only the changes. A missing property keeps its value. */
        PARTIAL
    }

    /** The result of checking a raw row. */
    public sealed interface Outcome {}

    /**
     * A valid row.
     *
     * @param values typed, by number of the property, in the order of the type. WHOLE: every
     *     property that has a value. PARTIAL: the properties in the row, null to clear one.
     */
    public record Row(Map<Integer, @Nullable Object> values) implements Outcome {}

    /** All problems of the row. */
    public record Refused(List<Violation> violations) implements Outcome {
        public Refused {
            violations = List.copyOf(violations);
        }
    }

    /**
     * Checks a row.
     *
     * @param raw property to raw value; see {@link dev.hedgerow.schema.Values#typed}
     * @param place the position for violations
     */
    public Outcome check(Map<String, @Nullable Object> raw, String place, Mode mode) {
        var violations = new ArrayList<Violation>();
        for (String name : raw.keySet()) {
            if (!columns.containsKey(name)) {
                violations.add(
                        new Violation(
                                place,
                                "%s has no property `%s`".formatted(type.name(), name),
                                SpellingSuggester.fix(name, columns.keySet())));
            }
        }
        var values = new LinkedHashMap<Integer, @Nullable Object>();
        for (PropertyValidator propertyValidator : columns.values()) {
            Property property = propertyValidator.property();
            if (raw.containsKey(property.name())) {
                Object value =
                        propertyValidator.read(raw.get(property.name()), place, violations::add);
                if (value != null || mode == Mode.PARTIAL) {
                    values.put(property.number(), value);
                }
            } else if (mode == Mode.WHOLE) {
                missing(property, values, place, violations);
            }
        }
        return withSizes(values, place, violations);
    }

    /**
     * Checks the values of one property in a batch of rows.
     *
     * @param refused gets the rows for which {@link #check} has the problems
     */
    public ElementVector check(Property property, RawVector raw, BitSet refused) {
        return new ElementVector(
                raw, Objects.requireNonNull(columns.get(property.name()))::write, refused);
    }

    /** The same for generated ids, which can be null. Rows with unusual ones are refused too. */
    public static ElementVector ids(RawVector raw, BitSet refused) {
        return new ElementVector(raw, RowCheck::id, refused);
    }

    private static boolean id(RawVector raw, int row, TupleWriter out) {
        if (raw.kind(row) == RawVector.Kind.TEXT) {
            out.text(raw.text(), raw.textFrom(row), raw.textTo(row));
            int bytes = raw.textTo(row) - raw.textFrom(row);
            return bytes > 0 && bytes <= ID_MAX;
        }
        if (raw.kind(row) == RawVector.Kind.INTEGER) {
            out.element(Long.toString(raw.integer(row)));
        }
        return raw.isNull(row) || raw.kind(row) == RawVector.Kind.INTEGER;
    }

    /**
     * Like {@link #check} for values that have the types of their properties already.
     *
     * @param typed by number of the property; null for no value
     */
    public Outcome checkTyped(Map<Integer, @Nullable Object> typed, String place, Mode mode) {
        var violations = new ArrayList<Violation>();
        var values = new LinkedHashMap<Integer, @Nullable Object>();
        for (PropertyValidator validator : columns.values()) {
            int number = validator.property().number();
            if (typed.containsKey(number)) {
                Object value = validator.check(typed.get(number), place, violations::add);
                if (value != null || mode == Mode.PARTIAL) {
                    values.put(number, value);
                }
            } else if (mode == Mode.WHOLE) {
                missing(validator.property(), values, place, violations);
            }
        }
        return withSizes(values, place, violations);
    }

    /**
     * Whether a row that a statement has changed surely passes {@link #checkTyped}, which has the
     * problems of the others. It reads only changed values that have a rule.
     *
     * @param before null for a new row
     */
    public boolean accepts(@Nullable Map<Integer, Object> before, Map<Integer, Object> after) {
        for (PropertyValidator validator : columns.values()) {
            if (!accepts(validator, before, after)) {
                return false;
            }
        }
        return (!hasLargeValues
                        || sizeMax(after instanceof ColumnView<Integer> ? after : after.values())
                                <= ROW_BYTES_MAX)
                && (before != null
                        || key.size() < 2
                        || keyBytes(keyOf(after)) <= KeyCodec.BYTES_MAX);
    }

    private static boolean accepts(
            PropertyValidator validator,
            @Nullable Map<Integer, Object> before,
            Map<Integer, Object> after) {
        if (validator.property().nullable() && !validator.hasRules()) {
            return true;
        }
        Integer number = validator.property().number();
        return after.containsKey(number)
                ? !validator.hasRules()
                        || (before != null && ColumnView.agree(before, after, number))
                        || validator.accepts(Objects.requireNonNull(after.get(number)))
                : validator.property().nullable();
    }

    private Outcome withSizes(
            Map<Integer, @Nullable Object> values, String place, List<Violation> violations) {
        if (violations.isEmpty() && hasLargeValues && sizeMax(values.values()) > ROW_BYTES_MAX) {
            rowSize(values, place, violations);
        }
        if (violations.isEmpty() && key.size() > 1) {
            List<Object> parts = keyOf(values);
            if (parts.size() == key.size()) {
                keySize(parts, place, violations);
            }
        }
        return violations.isEmpty()
                ? new Row(Collections.unmodifiableMap(values))
                : new Refused(violations);
    }

    /**
     * Completes a checked part of a row to a complete row, as {@link #check} with WHOLE does.
     *
     * @param given typed, by number of the property; null for no value
     */
    public Outcome complete(Map<Integer, @Nullable Object> given, String place) {
        var violations = new ArrayList<Violation>();
        var values = new LinkedHashMap<Integer, @Nullable Object>();
        for (PropertyValidator propertyValidator : columns.values()) {
            Property property = propertyValidator.property();
            Object value = given.get(property.number());
            if (value != null) {
                values.put(property.number(), value);
            } else if (!given.containsKey(property.number())) {
                missing(property, values, place, violations);
            }
        }
        return violations.isEmpty()
                ? new Row(Collections.unmodifiableMap(values))
                : new Refused(violations);
    }

    private void missing(
            Property property,
            Map<Integer, @Nullable Object> values,
            String place,
            List<Violation> violations) {
        if (property.defaultValue().isPresent()) {
            values.put(property.number(), property.defaultValue().get());
        } else if (property.isRequired()) {
            violations.add(
                    Objects.requireNonNull(columns.get(property.name()))
                            .missing(
                                    place,
                                    "`%s` is missing; every %s needs a value (%s)"
                                            .formatted(
                                                    property.name(), type.name(), property.type()))
                            .of(property.name()));
        }
    }

    private void rowSize(
            Map<Integer, @Nullable Object> values, String place, List<Violation> violations) {
        long bytes = 0;
        for (Object value : values.values()) {
            bytes += value == null ? 0 : size(TupleConverter.element(value));
        }
        if (bytes > ROW_BYTES_MAX) {
            violations.add(
                    new Violation(
                            place,
                            "the row has %,d bytes; the limit is %,d"
                                    .formatted(bytes, ROW_BYTES_MAX)));
        }
    }

    /**
     * An upper bound of the encoded size, which saves most rows their encoding. Escapes double at
     * most.
     */
    private static long sizeMax(@Nullable Object value) {
        return OTHER_BYTES_MAX
                + switch (value) {
                    case null -> 0;
                    case String text -> 4L * text.length();
                    case Long _, UUID _ -> 0;
                    case ColumnView<?> view -> 4 * view.bytes();
                    case OpenValues.Encoded properties -> sizeMax(properties.decoded());
                    case OpenValues.Decoded properties -> {
                        long bytes = 0;
                        for (int i = 0; i < properties.size(); i++) {
                            bytes +=
                                    4L * properties.name(i).length() + sizeMax(properties.value(i));
                        }
                        yield bytes;
                    }
                    case Json json -> 4L * json.text().length();
                    case Blob blob -> 2L * blob.bytes().length;
                    case VectorValue vector -> 2L * Float.BYTES * vector.components().length;
                    case FloatList floats -> (2L * Double.BYTES) * floats.size();
                    case Collection<?> list -> {
                        long bytes = 0;
                        for (Object each : list) {
                            bytes += sizeMax(each);
                        }
                        yield bytes;
                    }
                    default -> 0;
                };
    }

    private static long size(Object element) {
        return switch (element) {
            case String text when text.length() < SURELY_SMALL -> 4L * text.length();
            case String _, byte[] _, Tuple _ -> Tuple.of(element).encode().length;
            default -> SMALL;
        };
    }

    private List<Object> keyOf(Map<Integer, ? extends @Nullable Object> values) {
        var parts = new ArrayList<Object>();
        for (PropertyValidator propertyValidator : key) {
            Object value = values.get(propertyValidator.property().number());
            if (value != null) {
                parts.add(value);
            }
        }
        return parts;
    }

    private int keyBytes(List<Object> values) {
        return KeyCodec.encode(type.key(), values).encode().length;
    }

    private void keySize(List<Object> values, String place, List<Violation> violations) {
        int bytes = keyBytes(values);
        if (bytes > KeyCodec.BYTES_MAX) {
            violations.add(
                    new Violation(
                            place,
                            "the key of the %s has %d bytes; the limit is %d"
                                    .formatted(type.name(), bytes, KeyCodec.BYTES_MAX)));
        }
    }

    /** The result of checking a raw key. */
    public sealed interface KeyOutcome {}

    /** A valid key, one typed value for each property of the key. */
    public record Key(List<Object> values) implements KeyOutcome {
        public Key {
            values = List.copyOf(values);
        }
    }

    /** All problems of the key. */
    public record RefusedKey(List<Violation> violations) implements KeyOutcome {
        public RefusedKey {
            violations = List.copyOf(violations);
        }
    }

    /**
     * Parses the values of the type's key, as a relationship has them for its ends.
     *
     * @param given one value for each property of the key, a generated id, or an id as OmniGraph
     *     writes it: for a composite key a JSON array in a string, and for a date or a time the
     *     text of its epoch day or millisecond
     * @param place the position for violations
     */
    public KeyOutcome key(List<Object> given, String place) {
        if (hasId) {
            return id(given, place);
        }
        List<Object> raw =
                key.size() > 1 && given.size() == 1 && given.getFirst() instanceof String id
                        ? parts(id)
                        : given;
        var violations = new ArrayList<Violation>();
        if (raw.size() != key.size()) {
            String names = String.join(", ", type.key().stream().map(Property::name).toList());
            violations.add(
                    new Violation(
                            place,
                            "the key of %s must have one value for each of (%s), got %d values"
                                    .formatted(type.name(), names, raw.size())));
            return new RefusedKey(violations);
        }
        var values = new ArrayList<Object>(raw.size());
        for (int i = 0; i < raw.size(); i++) {
            Object value =
                    key.get(i)
                            .read(
                                    withTime(key.get(i).property(), raw.get(i)),
                                    place,
                                    violations::add);
            if (value != null) {
                values.add(value);
            }
        }
        if (violations.isEmpty() && key.size() > 1) {
            keySize(values, place, violations);
        }
        return violations.isEmpty() ? new Key(values) : new RefusedKey(violations);
    }

    /** The values in an id that is a JSON array; else the id alone. */
    public static List<Object> parts(String id) {
        Optional<JsonTree> json = id.startsWith("[") ? JsonTree.parse(id) : Optional.empty();
        return json.isPresent()
                        && json.get().root() instanceof List<?> parts
                        && parts.stream().allMatch(Objects::nonNull)
                ? List.copyOf(parts)
                : List.of(id);
    }

    private static Object withTime(Property property, Object raw) {
        boolean isDate = property.type() == ValueType.Scalar.DATE;
        if (!(isDate || property.type() == ValueType.Scalar.DATE_TIME)
                || !(raw instanceof String text)
                || !(isDate ? EPOCH_DAY : EPOCH_MILLISECOND).matcher(text).matches()
                || Values.typed(property, raw, "") instanceof Values.Typed) {
            return raw;
        }
        long number = Long.parseLong(text);
        return (isDate ? LocalDate.ofEpochDay(number) : Instant.ofEpochMilli(number)).toString();
    }

    private KeyOutcome id(List<Object> raw, String place) {
        Object only = raw.size() == 1 ? raw.getFirst() : "";
        // files of other products have whole numbers as ids
        if ((only instanceof Long ? only.toString() : only) instanceof String id
                && !id.isEmpty()
                && id.length() <= ID_MAX
                && JsonTree.isWellFormed(id)) {
            return new Key(List.of(id));
        }
        return new RefusedKey(
                List.of(
                        new Violation(
                                place,
                                "%s has no key, so it must be identified by its id, a string of 1 to %d characters"
                                        .formatted(type.name(), ID_MAX))));
    }
}
