package dev.hedgerow.schema;

import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.store.Reader.Entry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A node or relationship of an open graph. Such a graph is stored as a typed one:
 *
 * <pre>
 * node Node { id: Uuid &#64;key  labels: [String]  identity: [String]?  properties: Map }
 * node RetiredId { id: Uuid &#64;key }
 * edge Relationship: Node -> Node { &#64;key(type, id)  id: Uuid  type: String  identity: [String]?  properties: Map }
 * </pre>
 *
 * An entity that {@code MERGE} creates, or that has the values of a uniqueness constraint, gets an
 * id that is derived from these values. So two branches create the same entity. If the values
 * change later, the entity keeps its id and the id is retired: it is never derived again, because a
 * merge would take the new entity for the old one.
 *
 * <p>The id of a deleted entity is derived again. Each creation therefore adds a random
 * <i>incarnation</i> to the identity, by which a merge tells the two entities apart.
 *
 * @param labels in the order of their addition; for a relationship, its type
 * @param identity what the id was derived from: {@code :Label} and {@code .property}, sorted, after
 *     {@code #incarnation}. Empty for a random id.
 */
public record OpenRow(
        UUID id, List<String> labels, List<String> identity, OpenValues.ByName properties) {
    public static final String NODE = "Node";
    public static final String RELATIONSHIP = "Relationship";
    public static final String RETIRED = "RetiredId";

    // the numbers of the properties of these types
    public static final int ID = 1;
    public static final int LABELS = 2;
    public static final int IDENTITY = 3;
    public static final int PROPERTIES = 4;

    public static final int LABELS_MAX = 64;

    private static final String INCARNATION = "#";
    private static final int CAPTION_MAX = 3;
    private static final int CAPTION_CHARACTERS = 60;
    private static final Pattern UUID_TEXT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}");
    private static final Pattern TIME_TEXT =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:[-+:.\\dZ]{2,24}");
    private static final List<String> NAMING = List.of("name", "title", "id", "uuid");

    public OpenRow {
        labels = List.copyOf(labels);
        identity = List.copyOf(identity);
    }

    /** Whether these are the nodes or the relationships of an open graph. */
    public static boolean isOpen(EntityType type) {
        List<Property> all = type.properties();
        return !all.isEmpty() && all.getLast().type() instanceof ValueType.OpenMap;
    }

    /** The row with these values by number. */
    public static OpenRow of(Map<Integer, Object> values) {
        if (values instanceof ByNumber view) {
            return view.row;
        }
        return new OpenRow(
                (UUID) Objects.requireNonNull(values.get(ID)),
                names(values.get(LABELS)),
                names(values.get(IDENTITY)),
                (OpenValues.ByName) values.getOrDefault(PROPERTIES, OpenValues.ByName.EMPTY));
    }

    /** The labels, the type or the identity of a row. */
    @SuppressWarnings("unchecked") // the type of the property says so
    public static List<String> names(@Nullable Object value) {
        return switch (value) {
            case String type -> List.of(type);
            case List<?> list -> (List<String>) List.copyOf(list);
            case null, default -> List.of();
        };
    }

    /** The values by number. */
    public Map<Integer, Object> values(boolean isNode) {
        return new ByNumber(this, isNode);
    }

    /**
     * A view, so that the steps of a commit share one row instead of converting it back and forth.
     */
    private static final class ByNumber extends AbstractMap<Integer, Object> {
        private final OpenRow row;
        private final Object names;

        ByNumber(OpenRow row, boolean isNode) {
            this.row = row;
            this.names = isNode ? row.labels : row.labels.getFirst();
        }

        @Override
        public @Nullable Object get(@Nullable Object key) {
            return switch (key instanceof Integer number ? number : 0) {
                case ID -> row.id;
                case LABELS -> names;
                case IDENTITY -> row.identity.isEmpty() ? null : row.identity;
                case PROPERTIES -> row.properties;
                default -> null;
            };
        }

        @Override
        public boolean containsKey(@Nullable Object key) {
            return get(key) != null;
        }

        @Override
        public int size() {
            return row.identity.isEmpty() ? 3 : 4;
        }

        @Override
        public List<Object> values() {
            return row.identity.isEmpty()
                    ? List.of(row.id, names, row.properties)
                    : List.of(row.id, names, row.identity, row.properties);
        }

        @Override
        public Set<Entry<Integer, Object>> entrySet() {
            var all = new LinkedHashMap<Integer, Object>();
            for (int number = ID; number <= PROPERTIES; number++) {
                all.computeIfAbsent(number, this::get);
            }
            return Collections.unmodifiableSet(all.entrySet());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ByNumber view
                    ? names.equals(view.names) && row.equals(view.row)
                    : super.equals(other);
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }
    }

    /** The identity that consists of these labels and properties. */
    public static List<String> identity(Collection<String> labels, Collection<String> properties) {
        var parts = new ArrayList<String>();
        for (String label : labels) {
            parts.add(":" + label);
        }
        for (String name : properties) {
            parts.add("." + name);
        }
        parts.sort(null);
        return List.copyOf(parts);
    }

    /**
     * The identity from the first of the {@link #constraints} of uniqueness whose values an entity
     * has; else empty.
     */
    public static List<String> identity(
            List<LabelRule> constraints, Collection<String> labels, Predicate<String> hasProperty) {
        for (LabelRule rule : constraints) {
            if (rule.kind().isUnique()
                    && labels.contains(rule.label())
                    && (rule.properties().size() == 1
                            ? hasProperty.test(rule.properties().getFirst())
                            : rule.properties().stream().allMatch(hasProperty))) {
                // Most constraints have one property, whose part sorts before that of the label.
                return rule.properties().size() == 1
                        ? List.of("." + rule.properties().getFirst(), ":" + rule.label())
                        : identity(List.of(rule.label()), rule.properties());
            }
        }
        return List.of();
    }

    /**
     * The rules of a type that properties can violate, by name. Indexes, of which there can be
     * thousands, are none.
     */
    public static List<LabelRule> constraints(EntityType type) {
        var rules = new ArrayList<LabelRule>();
        for (Constraint each : type.constraints()) {
            each.labelRule().filter(rule -> rule.kind().isOnValues()).ifPresent(rules::add);
        }
        rules.sort(Comparator.comparing(LabelRule::name));
        return List.copyOf(rules);
    }

    /** The present values of the identity, in a canonical text. */
    public String identityText() {
        var text = new StringBuilder();
        for (String part : identity) {
            if (part.startsWith(INCARNATION)) {
                continue;
            }
            String name = part.substring(Math.min(1, part.length()));
            Object value =
                    part.startsWith(":") ? (Object) labels.contains(name) : properties.get(name);
            text.append(OpenValues.canonical(part))
                    .append(value == null ? "null" : OpenValues.canonical(value))
                    .append(',');
        }
        return text.toString();
    }

    /** The part of an identity that is its incarnation; empty if it has none. */
    public static String incarnation(List<String> identity) {
        for (String part : identity) {
            if (part.startsWith(INCARNATION)) {
                return part;
            }
        }
        return "";
    }

    /**
     * The id to which {@code unify} moves an entity whose id collides. Forks of a branch compute
     * the same one, so they keep sharing the entity, and a merge can tell the move from a deletion.
     *
     * @param ends the new ones of a relationship that moves with a node; otherwise empty
     */
    public static UUID separatedId(UUID id, List<String> identity, List<UUID> ends) {
        String name = id + incarnation(identity) + ends;
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** An incarnation of 62 random bits. */
    public static String newIncarnation(Ids ids) {
        return INCARNATION
                + Long.toString(
                        ids.uuid().getLeastSignificantBits() & Long.MAX_VALUE, Character.MAX_RADIX);
    }

    /** An identity with another {@link #incarnation}. */
    public static List<String> incarnated(List<String> identity, String incarnation) {
        var parts = new ArrayList<>(identity);
        parts.removeIf(part -> part.startsWith(INCARNATION));
        if (!parts.isEmpty() && !incarnation.isEmpty()) {
            parts.addFirst(incarnation);
        }
        return parts;
    }

    /** Whether the id must be retired when the row changes to this one. */
    public boolean losesIdentityTo(OpenRow after) {
        return !identity.isEmpty()
                && !hasIdentityOf(after)
                && !identityText().equals(after.identityText());
    }

    /** Most changes leave the values of the identity alone, and need no canonical text. */
    private boolean hasIdentityOf(OpenRow other) {
        for (String part : identity) {
            String name = part.substring(Math.min(1, part.length()));
            if (part.startsWith(":")
                    ? labels.contains(name) != other.labels.contains(name)
                    : !ColumnView.agree(properties, other.properties, name)) {
                return false;
            }
        }
        return identity.equals(other.identity);
    }

    /**
     * Derives ids with HMAC-SHA-256 (RFC 2104), cut to a UUID of version 8 (RFC 9562). Not
     * thread-safe.
     */
    public static final class DerivedIds {
        /**
         * The number of ids that one identity has. When all are taken, an entity gets a random one.
         */
        public static final int ATTEMPTS = 4;

        private static final int VERSION = 8;

        private static final int BLOCK_BYTES = 64;
        private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.UTF_8);
        private static final byte[] EMPTY_HEAD =
                ("0" + List.of(new UUID(0, 0), new UUID(0, 0))).getBytes(StandardCharsets.UTF_8);

        // The states after the padded keys, which javax.crypto.Mac hashes again for every id.
        // They never change, so copies share them.
        private final MessageDigest inner;
        private final MessageDigest outer;

        /** The start of a relationship's message: the attempt, and the list of its ends. */
        private final byte[] head = EMPTY_HEAD.clone();

        // The last relationship that no property identifies, and the rest of its message. A table
        // has many like it.
        private @Nullable OpenRow last;
        private byte[] tail = {};

        /** Whether an id has the form of a derived one. */
        public static boolean isDerived(UUID id) {
            return id.version() == VERSION;
        }

        public DerivedIds(Schema schema) {
            try {
                inner = MessageDigest.getInstance("SHA-256");
                outer = MessageDigest.getInstance("SHA-256");
                byte[] key = ("id " + schema.seed()).getBytes(StandardCharsets.UTF_8);
                for (byte each :
                        Arrays.copyOf(
                                key.length > BLOCK_BYTES ? inner.digest(key) : key, BLOCK_BYTES)) {
                    inner.update((byte) (each ^ 0x36));
                    outer.update((byte) (each ^ 0x5c));
                }
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        private DerivedIds(MessageDigest inner, MessageDigest outer) {
            this.inner = inner;
            this.outer = outer;
        }

        /** An instance for another thread, without hashing the key again. Thread-safe. */
        public DerivedIds copy() {
            return new DerivedIds(inner, outer);
        }

        private UUID ofMessage(byte[] first, byte[] second) {
            try {
                var message = (MessageDigest) inner.clone();
                message.update(first);
                var hash =
                        ByteBuffer.wrap(
                                ((MessageDigest) outer.clone()).digest(message.digest(second)));
                return new UUID(
                        (hash.getLong() & ~0xF000L) | 0x8000L,
                        (hash.getLong() >>> 2) | Long.MIN_VALUE);
            } catch (CloneNotSupportedException e) {
                throw new IllegalStateException(e);
            }
        }

        /**
         * Whether a row's id was derived from other values than it has. Its deletion retires the
         * id, because a revert or cherry-pick can have changed the values without doing so.
         */
        public boolean isLost(OpenRow row, List<UUID> ends) {
            return !row.identity().isEmpty()
                    && IntStream.range(0, ATTEMPTS)
                            .noneMatch(attempt -> of(row, ends, attempt).equals(row.id()));
        }

        /**
         * An id for the identity of a row, whose own id is ignored.
         *
         * @param ends the ids of the nodes of a relationship, or none
         * @param attempt from 0, less than {@link #ATTEMPTS}
         */
        public UUID of(OpenRow row, List<UUID> ends, int attempt) {
            if (ends.isEmpty()) {
                return ofText(attempt + "[]" + row.identityText());
            }
            if (last == null
                    || !last.identity.equals(row.identity)
                    || !last.labels.equals(row.labels)) {
                // A writer chooses the identity, which need not name the type of a relationship.
                tail =
                        (OpenValues.canonical(row.type()) + row.identityText())
                                .getBytes(StandardCharsets.UTF_8);
                last =
                        row.identity.stream()
                                        .anyMatch(part ->
                                                !part.startsWith(":")
                                                        && !part.startsWith(INCARNATION))
                                ? null
                                : row;
            }
            head[0] = (byte) ('0' + attempt);
            spell(ends.getFirst(), "0[".length());
            spell(ends.getLast(), head.length / 2 + ", ".length());
            return ofMessage(head, tail);
        }

        /** Writes the digits of {@link UUID#toString} into the head. */
        private void spell(UUID id, int from) {
            long bits = id.getMostSignificantBits();
            for (int digit = 0, at = from; digit < 32; digit++, at++) {
                at += head[at] == '-' ? 1 : 0;
                bits = digit == 16 ? id.getLeastSignificantBits() : bits;
                head[at] = DIGITS[(int) (bits >>> 60)];
                bits <<= 4;
            }
        }

        /**
         * The first ids of the nodes that one label and property identify, by its canonical value.
         */
        public Function<String, UUID> ofNodes(String label, String property) {
            String head = "0[]" + OpenValues.canonical("." + property);
            String tail = "," + OpenValues.canonical(":" + label) + "true,";
            return value -> ofText(head + value + tail);
        }

        private UUID ofText(String text) {
            return ofMessage(text.getBytes(StandardCharsets.UTF_8), new byte[0]);
        }
    }

    /**
     * What the row violates, of the limits and of the {@link #constraints} that need no other row.
     */
    public List<Violation> violations(List<LabelRule> constraints, String place) {
        var violations = new ArrayList<Violation>();
        problemOfNames(labels, properties.names())
                .ifPresent(problem -> violations.add(new Violation(place, problem)));
        if (!hasWellFormedIdentity()) {
            violations.add(
                    new Violation(
                            place,
                            "invalid identity " + identity,
                            "write each element of 'identity' as ':Label' or '.property'"));
        }
        constraints.forEach(rule -> rule.violation(this, place).ifPresent(violations::add));
        return violations;
    }

    /** Whether another row has the same labels, identity and names of properties. */
    public boolean hasNamesOf(OpenRow other, List<String> otherNames) {
        return labels.equals(other.labels)
                && identity.equals(other.identity)
                && properties.names().equals(otherNames);
    }

    private boolean hasWellFormedIdentity() {
        for (String part : identity) {
            if (!part.startsWith(":") && !part.startsWith(".") && !part.startsWith(INCARNATION)) {
                return false;
            }
        }
        return true;
    }

    /** Why an entity cannot have these names; empty if it can. */
    public static Optional<String> problemOfNames(
            Collection<String> labels, Collection<String> properties) {
        if (labels.size() > LABELS_MAX
                || (labels.size() > 1 && ValueMap.setOf(labels).size() < labels.size())) {
            return Optional.of(
                    "a node must have at most %d labels, without duplicates".formatted(LABELS_MAX));
        }
        for (Collection<String> names : List.of(labels, properties)) {
            for (String name : names) {
                Optional<String> problem = OpenValues.problemOfName(name);
                if (problem.isPresent()) {
                    return problem;
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The properties that name the entity: of its identity, or else one that usually names things.
     */
    public Map<String, Object> naming() {
        List<String> shown =
                identity.stream()
                        .filter(part -> part.startsWith("."))
                        .map(part -> part.substring(1))
                        .filter(properties::containsKey)
                        .limit(CAPTION_MAX)
                        .toList();
        // frameworks for agents identify by a UUID, which tells a person nothing
        boolean isOpaque =
                properties.containsKey("name")
                        && shown.stream()
                                .allMatch(name ->
                                        properties.get(name) instanceof String text
                                                && UUID_TEXT.matcher(text).matches());
        var naming = new LinkedHashMap<String, Object>();
        (shown.isEmpty() || isOpaque
                        ? NAMING.stream().filter(properties::containsKey).limit(1).toList()
                        : shown)
                .forEach(name -> naming.put(name, Objects.requireNonNull(properties.get(name))));
        return naming;
    }

    /** The relationship type or the first label, or else {@link #NODE}. */
    public String type() {
        return labels.isEmpty() ? NODE : labels.getFirst();
    }

    /** Whether a value is a UUID or a timestamp as text, which tells a person nothing. */
    private static boolean isOpaque(Object value) {
        return value instanceof String text
                && (UUID_TEXT.matcher(text).matches() || TIME_TEXT.matcher(text).matches());
    }

    private static String beginning(String text) {
        return text.codePointCount(0, text.length()) <= CAPTION_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, CAPTION_CHARACTERS)) + "…";
    }

    /** The longest string of a row that nothing but a UUID names, with its property. */
    public Optional<Map.Entry<String, Object>> captionText() {
        return naming().values().stream().allMatch(OpenRow::isOpaque)
                ? properties.entrySet().stream()
                        .filter(each ->
                                each.getValue() instanceof String text
                                        && !text.isBlank()
                                        && !isOpaque(text))
                        .max(Comparator.comparingInt(each -> each.getValue().toString().length()))
                : Optional.empty();
    }

    /**
     * The row for people: {@code Entity {name: "Ada"}}. A row that only a UUID names shows the
     * beginning of its longest string.
     */
    public String caption() {
        Map<String, Object> naming = naming();
        captionText()
                .ifPresent(each -> {
                    naming.clear();
                    naming.put(each.getKey(), beginning(each.getValue().toString()));
                });
        String label = type();
        return naming.isEmpty()
                ? label + " " + id
                : label
                        + naming.entrySet().stream()
                                .map(each ->
                                        each.getKey()
                                                + ": "
                                                + OpenValues.canonical(each.getValue()))
                                .collect(Collectors.joining(", ", " {", "}"));
    }
}
