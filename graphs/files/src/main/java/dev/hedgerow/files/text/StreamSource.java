package dev.hedgerow.files.text;

import dev.hedgerow.files.RowSource;
import java.util.OptionalLong;

/** A source that delegates its name, progress and closing to one {@link Input}. */
interface StreamSource extends RowSource {
    Input input();

    @Override
    default String name() {
        return input().name();
    }

    @Override
    default long bytesRead() {
        return input().bytesRead();
    }

    @Override
    default OptionalLong bytesTotal() {
        return input().bytesTotal();
    }

    @Override
    default void close() {
        input().close();
    }
}
