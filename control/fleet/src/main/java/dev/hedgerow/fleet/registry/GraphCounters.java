package dev.hedgerow.fleet.registry;

import dev.hedgerow.fleet.Instance;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transaction.RowCounter;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Counters of the graphs on a volume and on an instance, and of the bytes that graphs without files
 * have reserved. Subgraphs do not count, but they reserve bytes.
 *
 * <p>A change of an instance comes before that of its volume, because the first calculation of the
 * instance's counter reads the volume's.
 */
public final class GraphCounters {
    private GraphCounters() {}

    public static long graphs(Reader reader, VolumeId volume) {
        return graphs(volume).read(reader);
    }

    public static long graphs(Reader reader, InstanceId instance) {
        return graphs(instance).read(reader);
    }

    public static long promisedBytes(Reader reader, VolumeId volume) {
        return promised(volume).read(reader);
    }

    /** The commit fails if the volume or its instance has more graphs by then. */
    public static void limit(Transaction tx, VolumeId volume, int slots, Instance holder) {
        graphs(holder.id()).add(tx, 0, holder.spec().capacity().graphs());
        graphs(volume).add(tx, 0, slots);
    }

    static void add(Transaction tx, VolumeId volume, long graphs, long promisedBytes) {
        if (graphs != 0) {
            VolumeRows.find(tx, volume)
                    .flatMap(row -> row.instance())
                    .ifPresent(holder -> graphs(holder).add(tx, graphs));
            graphs(volume).add(tx, graphs);
        }
        if (promisedBytes != 0) {
            promised(volume).add(tx, promisedBytes);
        }
    }

    /** Counts the graphs of a volume for another instance, before the index changes. */
    static void move(
            Transaction tx, VolumeId volume, Optional<InstanceId> from, Optional<InstanceId> to) {
        long graphs = graphs(volume).read(tx);
        from.ifPresent(holder -> graphs(holder).add(tx, -graphs));
        to.ifPresent(holder -> graphs(holder).add(tx, graphs));
    }

    private static RowCounter graphs(VolumeId volume) {
        return new RowCounter(
                Keys.graphCount(volume),
                reader -> sum(reader.stream(Keys.slotsOf(volume)), _ -> 1));
    }

    private static RowCounter graphs(InstanceId instance) {
        return new RowCounter(
                Keys.graphCount(instance),
                reader ->
                        sum(
                                reader.stream(Keys.volumesOf(instance)),
                                index -> graphs(reader, new VolumeId(Keys.last(index.key())))));
    }

    private static RowCounter promised(VolumeId volume) {
        return new RowCounter(
                Keys.promisedBytes(volume),
                reader -> sum(reader.stream(Keys.graphsOn(volume)), PlacementRows::promised));
    }

    private static long sum(Iterable<Reader.Entry> rows, ToLongFunction<Reader.Entry> value) {
        long sum = 0;
        for (Reader.Entry row : rows) {
            sum += value.applyAsLong(row);
        }
        return sum;
    }
}
