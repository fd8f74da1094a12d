/**
 * The Bolt protocol of Neo4j's drivers, versions 4.4 to 5.4, written from its specification
 * (neo4j.com/docs/bolt). {@link dev.hedgerow.bolt.BoltServer} is the entry point.
 *
 * <p>{@code net} accepts connections and splits their bytes into chunks. {@code session} has the
 * state machine, on one virtual thread for each connection. {@code packstream} has the encoding of
 * values, and {@code cluster} the routing tables and the forwarding of writes. All rights are
 * checked by the module {@code service}. Nothing here is stored.
 */
@NullMarked
package dev.hedgerow.bolt;

import org.jspecify.annotations.NullMarked;
