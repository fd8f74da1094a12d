package dev.hedgerow.store.version;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;

/**
 * Delays the reads of one reader until this server has their groups up to its timestamp. The
 * methods throw NOT_READY if that takes too long.
 *
 * <p>They return a number that grows when the reader needs entries that its cursor may not have.
 */
public interface GroupBarrier {
    /** For a timestamp up to which everything is applied. */
    GroupBarrier NONE =
            new GroupBarrier() {
                @Override
                public int await(Key key) {
                    return 0;
                }

                @Override
                public int await(KeyRange keys) {
                    return 0;
                }
            };

    int await(Key key);

    int await(KeyRange keys);
}
