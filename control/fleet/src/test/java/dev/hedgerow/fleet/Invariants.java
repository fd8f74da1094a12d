package dev.hedgerow.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import java.util.Set;
import java.util.TreeSet;

/** Invariants of the registry: indexes are exactly what follows from the rows. */
final class Invariants {
    private static final Subspace FLEET = new Subspace(17, "fleet");

    private Invariants() {}

    static void check(Store store) {
        var rows = new TreeSet<Key>();
        var actual = new TreeSet<Key>();
        var expected = new TreeSet<Key>();

        store.transact(tx -> {
            for (Reader.Entry entry : tx.stream(KeyRange.all(FLEET))) {
                switch (entry.key().tuple().string(0)) {
                    case "instance", "beat", "volume", "space" -> rows.add(entry.key());

                    default -> actual.add(entry.key());
                }
            }
            rows.forEach(key -> expect(tx, key, expected));

            return rows.size();
        });
        assertThat(actual).isEqualTo(expected);
    }

    private static void expect(Reader reader, Key key, Set<Key> expected) {
        if (key.tuple().string(0).equals("volume")) {
            Volume volume = VolumeRows.require(reader, new VolumeId(Keys.last(key)));
            volume.instance().ifPresent(by -> expected.add(Keys.instanceVolume(by, volume.id())));
            assertThat(volume.instance().isPresent())
                    .isEqualTo(volume.state() == VolumeState.ATTACHED);
        }
    }
}
