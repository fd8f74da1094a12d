package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The types of a schema in the order in which a load writes them: nodes first. */
public record LoadedTypes(List<LoadedType> nodes, List<LoadedType> edges) {
    public static LoadedTypes of(BranchOverlay branchOverlay, RowMapper rowMapper) {
        return of(branchOverlay, rowMapper, new SourceLocations());
    }

    static LoadedTypes of(
            BranchOverlay branchOverlay, RowMapper rowMapper, SourceLocations locations) {
        return new LoadedTypes(
                inOrder(branchOverlay, rowMapper, rowMapper.schema().storedNodes(), locations),
                inOrder(branchOverlay, rowMapper, rowMapper.schema().edges(), locations));
    }

    private static List<LoadedType> inOrder(
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            Iterable<? extends EntityType> types,
            SourceLocations locations) {
        var byNumber = new TreeMap<Integer, LoadedType>();
        for (EntityType type : types) {
            byNumber.put(
                    type.number(), new LoadedType(branchOverlay, rowMapper.of(type), locations));
        }
        return List.copyOf(byNumber.values());
    }

    public List<LoadedType> all() {
        return Stream.concat(nodes.stream(), edges.stream()).toList();
    }

    /** The counters of each type. */
    public Counts counts() {
        var counts = new HashMap<String, Counts.OfType>();
        for (LoadedType type : all()) {
            if (type.counts().total() > 0) {
                counts.put(type.type().name(), type.counts());
            }
        }
        return new Counts(counts);
    }

    /** The changes of the counters. */
    public Map<Key, Long> deltas(BranchKeys space) {
        var deltas = new LinkedHashMap<Key, Long>();
        for (LoadedType type : all()) {
            long delta = type.counts().inserted() - type.counts().deleted();
            if (delta != 0) {
                deltas.put(space.count(type.type().number()), delta);
            }
        }
        return deltas;
    }
}
