package dev.hedgerow.graph;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The numbers of inserted, changed and deleted rows of a commit by type. Relationships that were
 * deleted with a node count as deleted. Rows without a change do not count.
 */
public record Counts(Map<String, OfType> byType) {
    public static final Counts NONE = new Counts(Map.of());

    public Counts {
        byType = Collections.unmodifiableMap(new TreeMap<>(byType));
    }

    /** The counts of one type. */
    public record OfType(long inserted, long updated, long deleted) {
        public static final OfType NONE = new OfType(0, 0, 0);

        public long total() {
            return inserted + updated + deleted;
        }

        public OfType plus(Change.Kind kind) {
            return plus(kind, 1);
        }

        public OfType plus(Change.Kind kind, long rows) {
            return switch (kind) {
                case INSERTED -> new OfType(inserted + rows, updated, deleted);
                case UPDATED -> new OfType(inserted, updated + rows, deleted);
                case DELETED -> new OfType(inserted, updated, deleted + rows);
            };
        }
    }

    /** The counts of the type, which are zero if it has no changes. */
    public OfType of(String type) {
        return byType.getOrDefault(type, OfType.NONE);
    }

    /** The number of changed rows of all types. */
    public long total() {
        long total = 0;
        for (OfType each : byType.values()) {
            total += each.total();
        }
        return total;
    }

    /** The counts of two commits together. */
    public Counts plus(Counts other) {
        var sums = new TreeMap<>(byType);
        other.byType.forEach((type, more) ->
                sums.merge(
                        type,
                        more,
                        (a, b) ->
                                new OfType(
                                        a.inserted + b.inserted,
                                        a.updated + b.updated,
                                        a.deleted + b.deleted)));
        return new Counts(sums);
    }

    /** These counts without some of their rows. Types without any other row are dropped. */
    public Counts minus(Counts part) {
        var rest = new TreeMap<String, OfType>();
        byType.forEach((type, all) -> {
            OfType less = part.of(type);
            if (all.total() > less.total()) {
                rest.put(
                        type,
                        new OfType(
                                all.inserted - less.inserted,
                                all.updated - less.updated,
                                all.deleted - less.deleted));
            }
        });
        return new Counts(rest);
    }

    /** A mutable counter for {@link Counts}. */
    public static final class Tally {
        private final Map<String, OfType> byType = new TreeMap<>();

        public void add(String type, Change.Kind kind) {
            byType.put(type, byType.getOrDefault(type, OfType.NONE).plus(kind));
        }

        /** Adds the types of another tally, which this one must not have. */
        public void addAll(Tally other) {
            byType.putAll(other.byType);
        }

        public Counts counts() {
            return new Counts(byType);
        }
    }
}
