package dev.hedgerow.api;

import java.util.Optional;

/** A response that is one page of a list. */
public interface Paged {

    /** The {@code after} of the next page; empty on the last one. */
    Optional<String> next();
}
