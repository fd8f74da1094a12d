package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.GraphData.RelationshipSet;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Entities that lie about their number and their indexes, so that the planner chooses for a small
 * graph what it would choose for any other one. They are for planning only.
 */
record FalseStatistics(EntitySet real, long seed) implements NodeSet, RelationshipSet {
    static GraphData of(GraphData graph, long seed) {
        return (GraphData)
                Proxy.newProxyInstance(
                        GraphData.class.getClassLoader(),
                        new Class<?>[] {GraphData.class},
                        (_, method, arguments) -> {
                            Object result = method.invoke(graph, arguments);
                            return result instanceof EntitySet entities
                                    ? new FalseStatistics(entities, seed)
                                    : result;
                        });
    }

    /** The same number whenever it is asked. */
    private double random(long question) {
        return new SplittableRandom(seed + 31 * real.size() + 1_000_003 * question).nextDouble();
    }

    @Override
    public long size() {
        return (long) Math.pow(10, random(0) * (real instanceof NodeSet ? 4 : 6));
    }

    @Override
    public boolean isIndexed(String property) {
        return random(property.hashCode()) < 0.6;
    }

    @Override
    public boolean isOrdered(String property) {
        return real.isOrdered(property);
    }

    @Override
    public boolean isKey(Set<String> properties) {
        return ((NodeSet) real).isKey(properties);
    }

    @Override
    public boolean contains(long entity) {
        return real.contains(entity);
    }

    @Override
    public Cursor scan() {
        return real.scan();
    }

    @Override
    public NeighbourCursor neighbours(Direction direction) {
        return ((RelationshipSet) real).neighbours(direction);
    }
}
