package dev.hedgerow.cypher;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where {@code LOAD CSV} reads from. It decides which URLs are allowed. Thread-safe. */
@FunctionalInterface
public interface CsvSource {
    /** Allows no URL. */
    CsvSource NONE =
            (_, _, _) -> {
                throw HedgerowException.of(
                        Failure.FORBIDDEN,
                        "LOAD CSV is not allowed here. Send it as an ordinary query to a server that allows file access.");
            };

    /**
     * @param account pays for buffers; its checkpoint fails at the query's deadline
     */
    Records open(String url, char delimiter, ResourceAccount account);

    /** The content of a file, for another format than CSV. It fails like {@link #open}. */
    default InputStream bytes(String url, ResourceAccount account) {
        throw HedgerowException.of(
                Failure.FORBIDDEN,
                "Queries cannot read files here. Send an ordinary query to a server that allows file access.");
    }

    /** The records of one file. */
    interface Records extends AutoCloseable {
        /**
         * The fields of the next record, with null for one that is empty and unquoted; null at the
         * end.
         */
        @Nullable List<@Nullable String> next();

        @Override
        void close();
    }
}
