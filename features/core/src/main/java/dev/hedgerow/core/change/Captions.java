package dev.hedgerow.core.change;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MaskedRows;
import dev.hedgerow.graph.Node;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Values;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The captions of the nodes that some changes name. Nodes whose captions look the same get their
 * keys, so that none can pose as another. Thread-safe once it is {@linkplain #complete complete}.
 */
public final class Captions {
    /** The code points of a caption, without its ellipsis. */
    public static final int LENGTH_MAX = 80;

    private static final List<String> NAMING =
            List.of(
                    "name",
                    "title",
                    "label",
                    "caption",
                    "full_name",
                    "display_name",
                    "subject",
                    "id");

    /** Cyrillic and Greek letters, and digits, above the Latin letters that they resemble. */
    private static final String CONFUSABLE = "авсеһніјкморԛѕтухԁԝαβεζηικμνορτυχϲ01il";

    private static final String PROTOTYPES = "abcehhljkmopqstyxdwabezhlkmnoptyxcolll";

    private static final char[] PROTOTYPE_OF = prototypesByLetter();

    private static final Pattern IGNORED = Pattern.compile("[\\p{M}\\p{Z}]");

    private final Map<String, String> properties;
    private final MaskedRows rows;
    private final Map<NodeKey, String> texts = new HashMap<>();
    private final Map<NodeKey, String> labels = new HashMap<>();
    private final Map<NodeKey, String> warnings = new HashMap<>();
    private final Map<String, String> shared = new HashMap<>();
    private final Set<NodeKey> ends = new LinkedHashSet<>();
    private final Set<NodeKey> ambiguous = new HashSet<>();

    /** The properties that have given captions or are unique, and the nodes that they name. */
    private final Set<String> naming = new TreeSet<>();

    private final Set<NodeKey> named = new HashSet<>();

    /** The nodes that have their caption in the state before the changes too. */
    private final Set<NodeKey> earlier = new HashSet<>();

    /** Counts the nodes of the state before the changes. */
    @FunctionalInterface
    public interface Census {
        /**
         * For each of the captions, the number of nodes with a property that has the same {@link
         * #skeleton} in its first {@link #LENGTH_MAX} code points.
         *
         * @return empty if it could not read all nodes
         */
        Optional<ToIntFunction<String>> count(Set<String> properties, Set<String> captions);
    }

    /**
     * @param properties by label, the one that names its nodes
     */
    public Captions(Map<String, String> properties) {
        this(properties, HiddenProperties.NONE);
    }

    /**
     * @param hidden of the nodes that {@link #complete} reads
     */
    public Captions(Map<String, String> properties, HiddenProperties hidden) {
        this.properties = properties;
        this.rows = new MaskedRows(hidden);
    }

    public void add(ChangedRow row) {
        if (row.change().key() instanceof NodeKey node) {
            texts.put(node, text(node, row.last()));
            property(row.last())
                    .filter(name -> !row.differing().contains(name) || row.after().isEmpty())
                    .ifPresent(_ -> earlier.add(node));
        } else {
            ends.addAll(row.nodes());
        }
    }

    /**
     * Reads the ends of relationships that have not changed.
     *
     * @param views the first one that has a node names it
     */
    public Captions complete(List<GraphView> views) {
        for (NodeKey end : ends) {
            if (!texts.containsKey(end)) {
                earlier.add(end);
            }
            texts.computeIfAbsent(
                    end,
                    _ ->
                            views.stream()
                                    .flatMap(view -> RowViews.find(view, end).stream())
                                    .map(rows::node)
                                    .findFirst()
                                    .map(node ->
                                            text(
                                                    end,
                                                    ChangedRow.State.of(
                                                            node.type(), node.values())))
                                    .orElseGet(() -> Excerpts.cut(key(end), LENGTH_MAX)));
        }
        ends.clear();
        var seen = new HashMap<String, NodeKey>();
        texts.forEach((node, text) -> {
            NodeKey other = seen.putIfAbsent(skeleton(text), node);
            if (other != null) {
                ambiguous.addAll(List.of(node, other));
            }
        });
        return this;
    }

    /**
     * Also gives their keys to the nodes whose captions other nodes of the graph have. If that
     * cannot be found out, all get them.
     */
    public Captions distinguish(Census census) {
        if (ambiguous.containsAll(named)) {
            return this;
        }
        Set<String> wanted = named.stream().map(this::uncut).collect(Collectors.toSet());
        var columns = new TreeSet<>(naming);
        columns.addAll(NAMING);
        columns.addAll(properties.values());
        Optional<ToIntFunction<String>> counts = census.count(columns, wanted);
        for (NodeKey node : named) {
            int own = earlier.contains(node) ? 1 : 0;
            if (counts.isEmpty() || counts.get().applyAsInt(uncut(node)) > own) {
                ambiguous.add(node);
            }
        }
        return this;
    }

    /** The caption without its ellipsis. */
    private String uncut(NodeKey node) {
        String text = text(node);
        return text.codePointCount(0, text.length()) > LENGTH_MAX
                ? text.substring(0, text.length() - 1)
                : text;
    }

    /**
     * A form that is equal for texts that look alike: a subset of the skeleton of Unicode TR 39.
     */
    public static String skeleton(String text) {
        String plain =
                isAscii(text)
                        ? text.replace(" ", "")
                        : IGNORED.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                                .replaceAll("");
        char[] letters = plain.toLowerCase(Locale.ROOT).toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] < PROTOTYPE_OF.length) {
                letters[i] = PROTOTYPE_OF[letters[i]];
            }
        }
        return new String(letters);
    }

    private static char[] prototypesByLetter() {
        var table = new char[CONFUSABLE.chars().max().orElseThrow() + 1];
        for (int letter = 0; letter < table.length; letter++) {
            int place = CONFUSABLE.indexOf(letter);
            table[letter] = place < 0 ? (char) letter : PROTOTYPES.charAt(place);
        }
        return table;
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0x7f) {
                return false;
            }
        }
        return true;
    }

    /**
     * The property that names a node: the configured one, a usual one, a unique one, or its main
     * text.
     */
    Optional<String> property(ChangedRow.State node) {
        Map<String, Object> values = node.properties();
        Predicate<String> isSet = name -> isText(values.get(name));
        Predicate<String> isReadable =
                isSet.and(
                        name -> !ValueTexts.isIdentifier(Objects.requireNonNull(values.get(name))));
        Comparator<String> byLength =
                Comparator.comparingInt(name -> String.valueOf(values.get(name)).length());
        return node.labels().stream()
                .flatMap(label -> Stream.ofNullable(properties.get(label)))
                .filter(name -> canBeChosen(values.get(name)))
                .findFirst()
                .or(() -> NAMING.stream().filter(isReadable).findFirst())
                .or(() -> node.unique().stream().filter(isReadable).min(byLength))
                .or(() ->
                        values.keySet().stream()
                                .filter(name -> values.get(name) instanceof String)
                                .filter(isReadable)
                                .max(byLength))
                // The generated id of an open graph looks like the application's own, and is not.
                .or(() -> Stream.of("id", "uuid").filter(isSet).findFirst());
    }

    private static boolean isText(@Nullable Object value) {
        return value instanceof Number || (value instanceof String text && !text.isBlank());
    }

    private static boolean canBeChosen(@Nullable Object value) {
        return isText(value) || value instanceof Boolean || value instanceof LocalDate;
    }

    /** The first conventional caption property, such as {@code name}, among these. */
    public static Optional<String> conventional(List<String> properties) {
        return NAMING.stream().filter(properties::contains).findFirst();
    }

    /** The caption of a relationship; empty unless its type has a chosen property with a value. */
    public Optional<String> ofRelationship(String type, Map<String, Object> values) {
        return Optional.ofNullable(properties.get(type))
                .map(values::get)
                .filter(Captions::canBeChosen)
                .map(value -> Excerpts.cut(value.toString(), LENGTH_MAX));
    }

    /** The caption of one node, whatever others have; empty if only its key names it. */
    public Optional<String> name(ChangedRow.State node) {
        return property(node)
                .map(name -> Excerpts.cut(String.valueOf(node.properties().get(name)), LENGTH_MAX));
    }

    /** Whether a text is the caption of a node, whole or as it is shown. */
    public boolean names(ChangedRow.State node, String text) {
        return property(node)
                .map(name -> String.valueOf(node.properties().get(name)))
                .filter(whole -> whole.equals(text) || Excerpts.cut(whole, LENGTH_MAX).equals(text))
                .isPresent();
    }

    /** Whether a reader expects the caption of a node to be this property. */
    boolean isUsual(ChangedRow node, String property) {
        return NAMING.contains(property)
                || node.last().labels().stream().map(properties::get).anyMatch(property::equals)
                || (!node.isOpen() && node.last().unique().contains(property));
    }

    /** The {@link #line} of a changed node, and its earlier caption if an update replaces that. */
    public String line(ChangedRow node) {
        NodeKey key = node.nodes().getFirst();
        return line(key)
                + node.before()
                        .flatMap(old -> property(old).map(old.properties()::get))
                        .map(value -> Excerpts.cut(String.valueOf(value), LENGTH_MAX))
                        .filter(old -> !old.equals(text(key)))
                        .map(old -> " (was %s)".formatted(ValueTexts.of(old)))
                        .orElse("");
    }

    private String text(NodeKey key, ChangedRow.State node) {
        labels.put(key, shared.computeIfAbsent(node.label(), label -> label));
        Optional<String> property = property(node);
        String text = caption(key, node, property);
        MixedScripts.of(Excerpts.cut(text, LENGTH_MAX))
                .map(scripts -> "mixes " + scripts)
                .or(() -> mixedKey(key.key(), node))
                .ifPresent(warning -> warnings.put(key, warning));
        // a key would only repeat a caption that is the key
        if (property.isPresent() && !text.equals(key(key))) {
            naming.add(property.get());
            // Its caption can be what identifies another node.
            node.unique().stream()
                    .filter(name -> node.properties().get(name) instanceof String)
                    .forEach(naming::add);
            named.add(key);
        }
        return Excerpts.cut(text, LENGTH_MAX);
    }

    private static String caption(NodeKey key, ChangedRow.State node, Optional<String> property) {
        return property.map(name -> String.valueOf(node.properties().get(name)))
                .orElseGet(() -> key(key));
    }

    /** A warning about the first part of a row's key, or unique value, that mixes scripts. */
    static Optional<String> mixedKey(List<Object> key, ChangedRow.State row) {
        return Stream.concat(key.stream(), unique(row).values().stream())
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .flatMap(text ->
                        MixedScripts.of(text)
                                .map(scripts ->
                                        "key %s mixes %s"
                                                .formatted(
                                                        ValueTexts.of(
                                                                Excerpts.cut(text, LENGTH_MAX)),
                                                        scripts))
                                .stream())
                .findFirst();
    }

    private static Map<String, Object> unique(ChangedRow.State row) {
        var values = new TreeMap<String, Object>();
        for (String name : row.unique()) {
            Optional.ofNullable(row.properties().get(name))
                    .ifPresent(value -> values.put(name, value));
        }
        return values;
    }

    /**
     * What identifies a node for a reader, besides its key: the labels, the caption and the unique
     * values. It does not depend on the nodes that were added.
     */
    public String identity(Node node) {
        var state = ChangedRow.State.of(node.type(), node.values());
        String caption = caption(node.entity(), state, property(state));
        return ValueTexts.of(
                List.of(state.label(), Excerpts.cut(caption, LENGTH_MAX), unique(state)));
    }

    private static String key(NodeKey node) {
        return node.key().stream()
                .map(each -> String.valueOf(Values.toJson(each, false)))
                .collect(Collectors.joining(", "));
    }

    /** Whether the caption of a node only repeats its key. */
    public boolean isKey(NodeKey node) {
        return text(node).equals(Excerpts.cut(key(node), LENGTH_MAX));
    }

    /** The caption without its key, by which rows are ordered. */
    public String text(NodeKey node) {
        return Objects.requireNonNull(texts.get(node));
    }

    /** The {@link #line} of one node, or a relationship with those of its two ends. */
    public String subject(List<NodeKey> nodes, String type) {
        return nodes.stream().map(this::line).collect(Collectors.joining(" -" + type + "-> "));
    }

    /** The label and the caption, with the key if it needs one. */
    public String line(NodeKey node) {
        return ChangeViews.text(of(node));
    }

    ChangeView.Caption of(NodeKey node) {
        return new ChangeView.Caption(
                labels.getOrDefault(node, ValueTexts.escaped(node.type())),
                ValueTexts.escaped(text(node)),
                Optional.of(node)
                        .filter(ambiguous::contains)
                        .map(_ ->
                                (node.type().equals(OpenRow.NODE)
                                                ? ""
                                                : ValueTexts.escaped(node.type()))
                                        + ValueTexts.of(node.key())),
                Optional.ofNullable(warnings.get(node)));
    }
}
