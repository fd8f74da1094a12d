package dev.hedgerow.connectors;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * A lazy {@code flatMap}. The iterator of a stream would buffer each part, which here is a whole
 * table.
 */
public final class FlatIterator<A, B> implements Iterator<B> {
    private final Iterator<A> parts;
    private final Function<A, Iterator<B>> open;
    private Iterator<B> current = Collections.emptyIterator();

    public FlatIterator(Iterator<A> parts, Function<A, Iterator<B>> open) {
        this.parts = parts;
        this.open = open;
    }

    @Override
    public boolean hasNext() {
        while (!current.hasNext() && parts.hasNext()) {
            current = open.apply(parts.next());
        }
        return current.hasNext();
    }

    @Override
    public B next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return current.next();
    }
}
