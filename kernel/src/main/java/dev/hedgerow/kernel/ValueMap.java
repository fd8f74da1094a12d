package dev.hedgerow.kernel;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map in insertion order whose keys a caller chooses, such as lists or values of mixed types.
 *
 * <p>{@code HashMap} bounds collisions only among comparable keys of one class (JEP 180). This map
 * relies on that for strings, which cache their hash codes, and gives all other keys a {@link
 * TableHash}. Not thread-safe.
 */
public final class ValueMap<K, V> extends AbstractMap<K, V> {
    private final Map<Object, V> entries = new LinkedHashMap<>();

    private record Seeded(@Nullable Object key, int hash) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Seeded seeded && Objects.equals(key, seeded.key);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** An empty set with the same properties. */
    public static <E> Set<E> newSet() {
        return Collections.newSetFromMap(new ValueMap<>());
    }

    /** Replaces {@code Set.copyOf}, whose linear probing has no bound, not even for strings. */
    public static <E> Set<E> setOf(Collection<? extends E> elements) {
        if (elements.size() <= 1) {
            return elements.isEmpty() ? Set.of() : Set.of(elements.iterator().next());
        }
        Set<E> copy = newSet();
        copy.addAll(elements);
        return Collections.unmodifiableSet(copy);
    }

    /** Replaces {@code Map.copyOf}, for the same reason. */
    public static <K, V> Map<K, V> copyOf(Map<? extends K, ? extends V> map) {
        var copy = new ValueMap<K, V>();
        copy.putAll(map);
        return Collections.unmodifiableMap(copy);
    }

    private static Object seeded(@Nullable Object key) {
        return key instanceof String text
                ? text
                : new Seeded(key, Long.hashCode(TableHash.ofValue(key)));
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return entries.containsKey(seeded(key));
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return entries.get(seeded(key));
    }

    @Override
    public @Nullable V put(K key, V value) {
        return entries.put(seeded(key), value);
    }

    @Override
    public @Nullable V putIfAbsent(K key, V value) {
        return entries.putIfAbsent(seeded(key), value);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        return entries.remove(seeded(key));
    }

    @Override
    public void clear() {
        entries.clear();
    }

    /** A view that cannot change the map. */
    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return entries.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return entries.entrySet().stream().map(ValueMap.this::plain).iterator();
            }
        };
    }

    // Only put has stored keys, and each was a K.
    @SuppressWarnings({"unchecked", "NullAway"})
    private Entry<K, V> plain(Entry<Object, V> entry) {
        Object key = entry.getKey() instanceof Seeded seeded ? seeded.key() : entry.getKey();
        return new SimpleImmutableEntry<>((K) key, entry.getValue());
    }
}
