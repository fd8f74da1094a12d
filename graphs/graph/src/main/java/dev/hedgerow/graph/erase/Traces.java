package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.ImportMappings;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognizes a {@link Subject} in keys, rows and texts. */
public final class Traces {
    /**
     * A shorter key, such as {@code 1}, is a word of too many texts that have nothing to do with
     * it.
     */
    private static final int WORD_MIN = 4;

    private static final Pattern SPACES = Pattern.compile("\\s+");

    private final Subject subject;
    private final Set<NodeRef> nodes;
    private final Map<Integer, EntityType> affected = new TreeMap<>();
    private final Map<Integer, Set<Integer>> properties = new HashMap<>();
    private final Map<Integer, Set<Integer>> rules = new HashMap<>();
    private final Set<String> propertyNames = new HashSet<>();
    private final Set<String> typeNames = new HashSet<>();
    private final Set<String> keyWords = new HashSet<>();
    private final Set<String> keyTexts = new HashSet<>();

    Traces(Subject subject, TypeHistory schemas) {
        this.subject = subject;
        this.nodes = new HashSet<>(subject.nodes());
        for (Subject.PropertyRef property : subject.properties()) {
            properties
                    .computeIfAbsent(property.type(), _ -> new HashSet<>())
                    .add(property.number());
            schemas.of(property.type()).forEach(type -> addProperty(type, property.number()));
        }
        subject.types()
                .forEach(type -> schemas.of(type).forEach(each -> typeNames.add(each.name())));
        subject.words().stream().filter(word -> word.length() >= WORD_MIN).forEach(keyWords::add);
        for (NodeRef node : subject.nodes()) {
            List<Object> key =
                    EntityKeyCodec.decode(schemas.of(node.type()).getLast().key(), node.key());
            keyTexts.add(new EntityKey.NodeKey("", key).toString());
            key.stream()

                    // Searching each text for the thousands of opaque ids of a batch would take too
                    // long.
                    .filter(_ -> subject.batch().isEmpty())
                    .map(String::valueOf)
                    .filter(word -> word.length() >= WORD_MIN)
                    .forEach(keyWords::add);
        }
        schemas.types().stream()
                .filter(this::isAffected)
                .forEach(type -> affected.put(type.number(), type));
    }

    private void addProperty(EntityType type, int number) {
        type.shape().find(number).map(Property::name).ifPresent(propertyNames::add);
        for (Constraint rule : type.constraints()) {
            if (rule.properties().contains(number)) {
                rules.computeIfAbsent(type.number(), _ -> new HashSet<>()).add(rule.number());
            }
        }
    }

    private boolean isAffected(EntityType type) {
        Set<Integer> numbers =
                type instanceof EdgeType edge
                        ? new HashSet<>(List.of(edge.from().number(), edge.to().number()))
                        : Set.of(type.number());
        return hasType(type.number())
                || type.number() == Schema.BASELINE.number()
                || type.number() == Schema.DATASET.number()
                || properties.containsKey(type.number())
                || subject.nodes().stream().anyMatch(node -> numbers.contains(node.type()));
    }

    /**
     * The types whose keys or rows can have a trace: relationships first, so that none loses its
     * end.
     */
    List<EntityType> types() {
        return affected.values().stream()
                .sorted(Comparator.comparing(type -> type instanceof NodeType))
                .toList();
    }

    /** False if earlier batches had further nodes. */
    public boolean hasAllNodes() {
        return subject.batch().map(Subject.Batch::isFirst).orElse(true);
    }

    boolean hasNodes() {
        return !subject.nodes().isEmpty();
    }

    /** Whether whole rows go, and not only values. */
    boolean hasRows() {
        return hasNodes() || !subject.types().isEmpty();
    }

    boolean hasType(int type) {
        return subject.types().contains(type);
    }

    /** Whether all entries of an index or a unique constraint go. */
    boolean hasRule(int type, long rule) {
        return hasType(type) || rules.getOrDefault(type, Set.of()).contains(Math.toIntExact(rule));
    }

    /** Whether the node or relationship goes. */
    boolean has(Ref ref) {
        return hasType(ref.type())
                || switch (ref) {
                    case NodeRef node when node.type() == Schema.BASELINE.number() ->
                            has(Baseline.subject(node));
                    case NodeRef node -> nodes.contains(node);
                    case EdgeRef edge ->
                            affected.get(edge.type()) instanceof EdgeType type
                                    && (has(new NodeRef(type.from().number(), edge.from()))
                                            || has(new NodeRef(type.to().number(), edge.to())));
                };
    }

    /** The stored row without the erased properties; empty if it has none of them. */
    Optional<byte[]> stripped(Ref ref, byte[] row) {
        if (ref.type() == Schema.DATASET.number()) {
            return ImportMappings.withoutKeys(row);
        }
        boolean isBaseline = ref.type() == Schema.BASELINE.number();
        Set<Integer> numbers = properties.get((isBaseline ? Baseline.subject(ref) : ref).type());
        if (numbers == null || row.length == 0) {
            return Optional.empty();
        }
        return isBaseline ? Baseline.without(row, numbers) : TypeRowCodec.without(row, numbers);
    }

    /** Whether the id of a merge conflict can be about the subject. */
    public boolean isInConflict(String id) {
        return keyTexts.stream().anyMatch(id::contains)
                || typeNames.stream().anyMatch(name -> id.startsWith(name + "["))
                || propertyNames.stream().anyMatch(name -> id.endsWith("]." + name));
    }

    /** Whether a text has a key or name of the erased node as a word, in any case. */
    public boolean isNamedIn(String text) {
        String plain = plain(text);
        return keyWords.stream()
                .map(Traces::plain)
                .filter(word -> !word.isBlank())
                .anyMatch(word -> hasWord(plain, word) || isCut(plain, word));
    }

    /** Without case, line breaks and the escapes of a literal. */
    private static String plain(String text) {
        return SPACES.matcher(text.toLowerCase(Locale.ROOT).replace("\\", "")).replaceAll(" ");
    }

    /** A default message is cut, perhaps within a name. */
    private static boolean isCut(String text, String word) {
        return text.endsWith("…")
                && IntStream.range(WORD_MIN, word.length())
                        .anyMatch(length ->
                                text.regionMatches(text.length() - 1 - length, word, 0, length));
    }

    /**
     * Whether a statement, which is the default message of its commit, names an erased property.
     */
    boolean isSetBy(String message) {
        return propertyNames.stream().anyMatch(word -> hasWord(message, word));
    }

    private static boolean hasWord(String text, String word) {
        for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            if (!isWordCharacter(text, at - 1) && !isWordCharacter(text, at + word.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWordCharacter(String text, int index) {
        return index >= 0
                && index < text.length()
                && Character.isLetterOrDigit(text.charAt(index))
                && !isWithoutSpaces(text.charAt(index));
    }

    /** Chinese and Japanese do not separate words. */
    private static boolean isWithoutSpaces(char letter) {
        return Character.isIdeographic(letter)
                || Character.UnicodeScript.of(letter) == Character.UnicodeScript.HIRAGANA;
    }
}
