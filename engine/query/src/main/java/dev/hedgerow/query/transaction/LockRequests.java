package dev.hedgerow.query.transaction;

import dev.hedgerow.columns.WritableVersion;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.UniqueClaims;
import dev.hedgerow.query.transaction.LockTable.Request;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a statement. Each is named by a 64-bit hash in which, as in Cypher, 1 equals 1.0.
 *
 * <ul>
 *   <li>Each entity that it touched, exclusively.
 *   <li>The types of these entities and of its unique values, shared. A batch locks its type
 *       exclusively, and nothing else (intention locks: Gray et al., "Granularity of Locks", VLDB
 *       1975).
 *   <li>The key of a node: shared for a new relationship, exclusively for its deletion.
 *   <li>Each pattern that a {@code MERGE} created, and each unique value that it took or gave up,
 *       exclusively.
 * </ul>
 */
final class LockRequests {
    private static final long ROW = 1;
    private static final long KEY = 2;
    private static final long PATTERN = 3;
    private static final long UNIQUE = 4;
    private static final long TYPE = 0;

    private LockRequests() {}

    /** In the order of their hashes. */
    static List<Request> of(
            WritableVersion.Changes changes, List<Object> merged, List<UniqueClaims.Value> unique) {
        var requests = new ArrayList<Request>();
        var types = new HashSet<String>();
        Consumer<EntityKey> lockRow =
                key -> {
                    requests.add(new Request(mix(ROW, hash(key)), false, key));
                    if (types.add(key.type())) {
                        requests.add(ofType(key.type(), true));
                    }
                };
        changes.unchanged().forEach(lockRow);
        var ends = new HashSet<EntityKey>();
        for (Change row : changes.rows()) {
            if (!WriteSet.hasRandomId(row) && !Schema.isSystem(row.key().type())) {
                lockRow.accept(row.key());
            } else if (!unique.isEmpty() && types.add(row.key().type())) {
                requests.add(ofType(row.key().type(), true));
            }
            if (row instanceof Change.OfNode && row.kind() == Change.Kind.DELETED) {
                requests.add(new Request(mix(KEY, hash(row.key())), false, row.key()));
            }
            for (EntityKey end : WriteSet.newEnds(row)) {
                if (ends.add(end)) {
                    requests.add(new Request(mix(KEY, hash(end)), true, end));
                }
            }
        }
        merged.forEach(pattern ->
                requests.add(
                        new Request(mix(PATTERN, hash(pattern)), false, "the pattern of a MERGE")));
        unique.forEach(value ->
                requests.add(
                        new Request(
                                mix(UNIQUE + value.type(), hash(value.values().encode())),
                                false,
                                "a unique value")));
        requests.sort(Comparator.comparingLong(Request::hash));
        return requests;
    }

    static Request ofType(String type, boolean isShared) {
        return new Request(mix(TYPE, hash(type)), isShared, new LockTable.WholeType(type));
    }

    private static long hash(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case String text -> {
                long hash = text.length();
                for (int i = 0; i < text.length(); i++) {
                    hash = mix(hash, text.charAt(i));
                }
                yield hash;
            }
            case Long number ->
                    Double.doubleToLongBits(number.doubleValue())
                            + (number - (long) number.doubleValue());
            case Number number -> Double.doubleToLongBits(number.doubleValue() + 0.0);
            case UUID id -> mix(id.getMostSignificantBits(), id.getLeastSignificantBits());
            case EntityKey.NodeKey node -> mix(hash(node.type()), hash(node.key()));
            case EntityKey.EdgeKey edge ->
                    hash(List.of(edge.type(), edge.from(), edge.to(), edge.key()));
            case List<?> list -> {
                long hash = list.size();
                for (Object each : list) {
                    hash = mix(hash, hash(each));
                }
                yield hash;
            }
            case Set<?> set -> set.stream().mapToLong(each -> mix(0, hash(each))).sum();
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .mapToLong(each -> mix(hash(each.getKey()), hash(each.getValue())))
                            .sum();
            case byte[] bytes -> {
                long hash = bytes.length;
                for (byte each : bytes) {
                    hash = mix(hash, each);
                }
                yield hash;
            }
            default -> value.hashCode();
        };
    }

    /** With the finalizer of SplitMix64 (Steele et al., OOPSLA 2014). */
    private static long mix(long state, long value) {
        long bits = (state + 1) * 0x9e3779b97f4a7c15L + value;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
