package dev.hedgerow.store.storage;

import dev.hedgerow.disk.Storage;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;

/** A RocksDB iterator, which keeps the storage open until it is closed. */
final class RocksCursor implements Storage.Cursor {
    private final RocksStorage storage;
    private final RocksIterator iterator;
    private final List<AbstractNativeReference> owned;
    private boolean open = true;
    private boolean missed;

    private final byte[] head = new byte[1];

    /** The current key, decoded on demand. */
    private byte @Nullable [] key;

    /**
     * @param owned native objects that the iterator refers to, which are closed after it
     */
    RocksCursor(RocksStorage storage, RocksIterator iterator, List<AbstractNativeReference> owned) {
        this.owned = owned;
        this.storage = storage;
        this.iterator = iterator;
    }

    @Override
    public void seek(byte[] key) {
        this.key = null;
        iterator.seek(key);
    }

    @Override
    public void seekBack(byte[] key) {
        this.key = null;
        iterator.seekForPrev(key);
    }

    @Override
    public void next() {
        this.key = null;
        iterator.next();
    }

    @Override
    public void previous() {
        this.key = null;
        iterator.prev();
    }

    @Override
    public boolean valid() {
        missed = false;
        if (iterator.isValid()) {
            return true;
        }
        try {
            iterator.status();
        } catch (RocksDBException e) {
            missed = isIncomplete(e.getStatus());
            if (!missed) {
                throw storage.failed(e, "read");
            }
        }
        return false;
    }

    @Override
    public boolean missed() {
        return missed;
    }

    @Override
    public byte[] key() {
        byte[] here = key == null ? iterator.key() : key;
        key = here;
        return here;
    }

    @Override
    public byte[] value() {
        return iterator.value();
    }

    @Override
    public int key(byte[] into, int at) {
        return iterator.key(into, at, into.length - at);
    }

    @Override
    public int value(byte[] into, int at) {
        return iterator.value(into, at, into.length - at);
    }

    @Override
    public byte valueHead() {
        var _ = iterator.value(head);
        return head[0];
    }

    @Override
    public void close() {
        if (open) {
            open = false;
            iterator.close();
            owned.forEach(AbstractNativeReference::close);
            storage.end();
        }
    }

    private static boolean isIncomplete(@Nullable Status status) {
        return status != null && status.getCode() == Status.Code.Incomplete;
    }
}
