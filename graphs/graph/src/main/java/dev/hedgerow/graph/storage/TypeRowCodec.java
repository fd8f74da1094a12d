package dev.hedgerow.graph.storage;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.ColumnView;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.KeyCodec;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowCodec;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.TupleWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Codecs and checks for the rows of one node or relationship type. They are created once for each
 * type.
 */
public final class TypeRowCodec {
    /** The first byte of a row. A row is never empty, because an empty value is a tombstone. */
    public static final byte FORMAT = 1;

    /** The first byte of a row that was written without a commit. Its last pair is its version. */
    private static final byte REWRITTEN = 2;

    private final EntityType type;
    private final boolean isOpen;
    private final RowCheck check;
    private final RowCodec codec;
    private final List<Constraint.Unique> uniques;
    private final List<Constraint.Index> indexes;
    private final List<LabelRule> constraints;
    private final Map<String, Set<String>> indexedByLabel = new HashMap<>();

    public TypeRowCodec(EntityType type) {
        this.type = type;
        this.isOpen = OpenRow.isOpen(type);
        this.check = RowCheck.of(type);
        this.codec = new RowCodec(type.shape());
        this.uniques = type.shape().uniques();
        this.indexes =
                type.shape().indexes().stream()
                        .filter(index -> index.isOrdered(type.shape()))
                        .toList();
        this.constraints = OpenRow.constraints(type);
        type.constraints().stream()
                .flatMap(each -> each.labelRule().stream())
                .filter(rule -> rule.kind().hasIndex())
                .forEach(rule ->
                        indexedByLabel
                                .computeIfAbsent(rule.label(), _ -> new LinkedHashSet<>())
                                .addAll(rule.properties()));
    }

    /** See {@link OpenRow#constraints}. */
    public List<LabelRule> constraints() {
        return constraints;
    }

    /** The properties of an open graph by which queries can seek within a label. */
    public Set<String> indexed(String label) {
        return indexedByLabel.getOrDefault(label, Set.of());
    }

    public EntityType type() {
        return type;
    }

    public RowCheck check() {
        return check;
    }

    public List<Constraint.Unique> uniques() {
        return uniques;
    }

    /** The indexes with entries in the order of their values. */
    public List<Constraint.Index> indexes() {
        return indexes;
    }

    /** Decodes the values, by number of the property, without nulls. */
    public Map<Integer, Object> decode(byte[] row) {
        return codec.decode(Tuple.decode(row, 1));
    }

    /** Encodes the row. A null is written if the property would get its default without it. */
    public byte[] encode(Map<Integer, Object> values) {
        TupleWriter row = begun();
        codec.write(values, row);
        return row.bytes();
    }

    /** A row for a backfill, which makes no commit and so must keep the version of the old row. */
    public static byte[] rewritten(byte[] row, Entry old) {
        byte[] version = Tuple.of(Integer.MAX_VALUE, version(old).value()).encode();
        byte[] rewritten =
                ByteBuffer.allocate(row.length + version.length).put(row).put(version).array();
        rewritten[0] = REWRITTEN;
        return rewritten;
    }

    /** The stored elements of a row by number of the property, whatever its schema version. */
    public static Map<Integer, @Nullable Object> elements(byte[] row) {
        Tuple stored = Tuple.decode(row, 1);
        var elements = new LinkedHashMap<Integer, @Nullable Object>();
        for (int i = 0; i < stored.size(); i += 2) {
            elements.put(Math.toIntExact(stored.number(i)), stored.get(i + 1));
        }
        return elements;
    }

    /** A stored row without some properties; empty if it has a value for none of them. */
    public static Optional<byte[]> without(byte[] row, Set<?> properties) {
        Map<Integer, @Nullable Object> elements = elements(row);
        if (properties.stream().allMatch(number -> elements.get(number) == null)) {
            return Optional.empty();
        }
        var kept = new ArrayList<@Nullable Object>();
        // a null stays, because a missing number would get the property's filler
        elements.forEach((number, element) -> {
            kept.add(number);
            kept.add(properties.contains(number) ? null : element);
        });
        byte[] next = stored(Tuple.ofAll(kept));
        next[0] = row[0];
        return Optional.of(next);
    }

    /** The commit that wrote a row. */
    public static CommitTimestamp version(Entry row) {
        if (row.value().length == 0 || row.value()[0] != REWRITTEN) {
            return row.stamp();
        }
        Tuple pairs = Tuple.decode(row.value(), 1);
        return new CommitTimestamp(pairs.number(pairs.size() - 1));
    }

    /** The stored form of the result of a {@link RowCodec}. */
    public static byte[] stored(Tuple pairs) {
        TupleWriter row = begun();
        row.elements(pairs);
        return row.bytes();
    }

    private static TupleWriter begun() {
        var row = new TupleWriter();
        row.encoded(new byte[] {FORMAT}, 0, 1);
        return row;
    }

    /** Whether these are the nodes or relationships of an open graph. */
    public boolean isOpen() {
        return isOpen;
    }

    /**
     * What a complete row of an open graph violates. A part of a row does not tell which rules
     * apply.
     */
    public List<Violation> violations(@Nullable Map<Integer, Object> values, String location) {
        return values != null && isOpen()
                ? OpenRow.of(values).violations(constraints, location)
                : List.of();
    }

    /** The values of a row in a unique constraint, for messages. */
    public String describe(Tuple taken) {
        Constraint.Columns columns = columns(taken).orElseThrow();
        if (columns.rule().isPresent()) {
            LabelRule rule = columns.rule().get();
            String values = "values %s in the %s".formatted(taken.from(1).elements(), rule);
            // neomodel recognizes a duplicate by these words
            return rule.isOfNodes()
                    ? values
                    : "%s (one already exists with type `%s` and property `%s`)"
                            .formatted(
                                    values, rule.label(), String.join("`, `", rule.properties()));
        }
        var text = new StringJoiner(" and ");
        int at = 1;
        if (columns.source()) {
            text.add("source");
            at++;
        }
        if (columns.target()) {
            text.add("target");
            at++;
        }
        List<Property> properties = type.shape().properties(columns);
        List<Object> values = EntityKeyCodec.decode(properties, taken.from(at));
        for (int i = 0; i < values.size(); i++) {
            text.add("`%s` (%s)".formatted(properties.get(i).name(), values.get(i)));
        }
        return text.toString();
    }

    /** The columns of the constraint to which a unique entry belongs; empty for a pending one. */
    public Optional<Constraint.Columns> columns(Tuple taken) {
        return uniques.stream()
                .filter(unique -> unique.number() == taken.number(0))
                .findFirst()
                .map(Constraint.Unique::columns);
    }

    /** Whether an update leaves alone all that the constraint names, so that its entry stays. */
    public boolean keeps(
            Constraint.Unique unique,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        if (before == null || after == null) {
            return false;
        }
        Optional<LabelRule> rule = unique.columns().rule();
        if (rule.isEmpty()) {
            return agree(before, after, unique.columns().properties());
        }
        OpenRow old = OpenRow.of(before);
        OpenRow now = OpenRow.of(after);
        return old.labels().equals(now.labels())
                && agree(old.properties(), now.properties(), rule.get().properties());
    }

    private static <K> boolean agree(Map<K, Object> one, Map<K, Object> other, List<K> keys) {
        for (K key : keys) {
            if (!ColumnView.agree(one, other, key)) {
                return false;
            }
        }
        return true;
    }

    /** The entry in the constraint; empty if one of the values is null. */
    public Optional<Tuple> unique(
            Constraint.Unique unique, Ref ref, @Nullable Map<Integer, Object> values) {
        if (values == null) {
            return Optional.empty();
        }
        Tuple taken = Tuple.of(unique.number());
        Constraint.Columns columns = unique.columns();
        if (columns.rule().isPresent()) {
            return columns.rule()
                    .get()
                    .values(OpenRow.of(values))
                    .map(Tuple::ofAll)
                    .map(taken::with);
        }
        if (ref instanceof Ref.EdgeRef edge) {
            taken = columns.source() ? taken.with((Object) edge.from()) : taken;
            taken = columns.target() ? taken.with((Object) edge.to()) : taken;
        }
        for (Property property : type.shape().properties(columns)) {
            Object value = values.get(property.number());
            if (value == null) {
                return Optional.empty();
            }
            taken = taken.with(EntityKeyCodec.encode(List.of(property), List.of(value)));
        }
        return Optional.of(taken);
    }

    /** The entry in the index; empty if the row does not exist. */
    public Optional<Tuple> indexEntry(
            Constraint.Index index, Ref ref, @Nullable Map<Integer, Object> values) {
        return values == null
                ? Optional.empty()
                : Optional.of(indexPrefix(index, ref, values).with((Object) ref.tuple()));
    }

    /**
     * The prefix of the index entries of all rows with these values. Relationships also share the
     * ends of the columns.
     */
    public Tuple indexPrefix(
            Constraint.Index index,
            @Nullable Ref ref,
            Map<Integer, ? extends @Nullable Object> values) {
        Tuple prefix = Tuple.of(index.number());
        Constraint.Columns columns = index.columns();
        if (ref instanceof Ref.EdgeRef edge) {
            prefix = columns.source() ? prefix.with((Object) edge.from()) : prefix;
            prefix = columns.target() ? prefix.with((Object) edge.to()) : prefix;
        }
        var held = new ArrayList<@Nullable Object>();
        columns.properties().forEach(number -> held.add(values.get(number)));
        return prefix.with(KeyCodec.index(held));
    }
}
