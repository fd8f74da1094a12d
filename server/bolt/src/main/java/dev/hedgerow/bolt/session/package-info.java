/**
 * The server's side of a Bolt connection.
 *
 * <p>A {@link dev.hedgerow.bolt.session.Session} runs on one virtual thread, and uses blocking
 * calls. It takes chunks from an {@link dev.hedgerow.bolt.session.Inbox}, and writes to a {@link
 * dev.hedgerow.bolt.session.Link}: a socket, or a tunnel from another member. Only two events reach
 * it from outside, and both cancel its statement: a {@code RESET} has arrived, or the client is
 * gone.
 *
 * <p>Queries push their rows, and clients pull them. So a query that has sent the rows of one
 * {@code PULL} waits for the next request inside its sink, without a query slot. Only if the client
 * begins another statement first is the rest of the result buffered.
 */
@NullMarked
package dev.hedgerow.bolt.session;

import org.jspecify.annotations.NullMarked;
