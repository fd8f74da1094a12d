package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class LastModifiedTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final KeyRange RANGE = KeyRange.below(SPACE, Tuple.of("watched"));

    private final Environment environment = Environment.system();
    private final Store store =
            Stores.open(new MemoryDisk(environment.clock()).attach(), environment);

    @AfterEach
    void close() {
        store.close();
    }

    private CommitTimestamp write(String place) {
        return store.transact(
                        TransactionOptions.DEFAULT,
                        tx -> {
                            tx.put(SPACE.key(place, 1), new byte[] {1});
                            return true;
                        })
                .stamp();
    }

    @Test
    void lastChangeIsTheLastCommitThatChangedTheRange() {
        var change = store.lastModified(RANGE);
        CommitTimestamp first = write("watched");
        assertThat(change.stamp()).isEqualTo(first);
        write("elsewhere");
        assertThat(change.stamp()).isEqualTo(first);
        assertThat(write("watched")).isEqualTo(change.stamp());
    }

    /** Versionstamped keys follow all others in the entry. */
    @Test
    void changeIsFoundAmongKeysThatDoNotAscend() {
        var change = store.lastModified(RANGE);
        CommitTimestamp commit =
                store.transact(
                                TransactionOptions.DEFAULT,
                                tx -> {
                                    List.of("a", "x", "y", "z")
                                            .forEach(name -> tx.put(SPACE.key(name), Tuple.of()));
                                    tx.putVersionstamped(
                                            SPACE,
                                            Tuple.of("watched", Tuple.COMMIT_STAMP),
                                            Tuple.of());
                                    return true;
                                })
                        .stamp();
        assertThat(change.stamp()).isEqualTo(commit);
    }

    @Test
    void earlierCommitCountsAsAChange() {
        CommitTimestamp before = write("elsewhere");
        assertThat(store.lastModified(RANGE).stamp()).isEqualTo(before);
    }

    @Test
    void rowsOfALoadChangeTheRangeWhenTheyAppear() {
        var change = store.lastModified(RANGE);
        try (var load = store.bulkLoad(List.of(RANGE))) {
            load.put(SPACE.key("watched", 2), new byte[] {1});
            load.finish();
            CommitTimestamp published =
                    store.transact(
                                    TransactionOptions.DEFAULT,
                                    tx -> {
                                        tx.publish(load);
                                        return true;
                                    })
                            .stamp();
            assertThat(change.stamp()).isEqualTo(published);
        }
    }
}
