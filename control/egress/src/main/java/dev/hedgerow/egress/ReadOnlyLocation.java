package dev.hedgerow.egress;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.File;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A location whose files belong to another store. */
record ReadOnlyLocation(Location shared) implements Location {
    @Override
    public List<File> list() {
        return shared.list();
    }

    @Override
    public InputStream read(String name) {
        return shared.read(name);
    }

    @Override
    public void write(String name, byte[] content) {
        throw refusal();
    }

    @Override
    public void delete(String name) {
        throw refusal();
    }

    /** Purges nothing: only the store that owns the files deletes their versions. */
    @Override
    public boolean purge(Predicate<String> names) {
        return false;
    }

    private HedgerowException refusal() {
        return HedgerowException.of(
                Failure.WRONG_STATE,
                "This server is a restored copy, and only reads %s. Take its graphs elsewhere with 'hedgerow graph dump'"
                        .formatted(shared));
    }

    @Override
    public String toString() {
        return shared.toString();
    }

    @Override
    public Optional<byte[]> find(String name, int bytesMax) {
        return shared.find(name, bytesMax);
    }

    @Override
    public boolean compareAndSet(String name, Optional<byte[]> expected, byte[] content) {
        throw refusal();
    }
}
