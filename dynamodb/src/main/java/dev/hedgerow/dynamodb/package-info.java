/**
 * The Amazon DynamoDB API (version 2012-08-10) on the store, and its HTTP server.
 *
 * <p>{@link dev.hedgerow.dynamodb.Tables} is the entry point: it takes the name of an operation and
 * a body, and returns a status and a body. A request is parsed once. Errors are found in DynamoDB's
 * order: JSON, parameters, values, expressions, then what needs the table. All reads go through
 * {@code ReadExecutor}, which reads schemas and items from one snapshot. All writes are
 * transactions of the store. They also write the index entries of their items.
 *
 * <p>{@code TableLifecycleJob}, an operation, completes state changes of tables: it activates new
 * tables, backfills indexes and deletes data, in idempotent steps. Writers maintain a new index
 * from the transaction that requests it. Requests read it once the backfill is complete.
 *
 * <p>Stored format. Subspace 22, tables:
 *
 * <pre>
 *  ("table", name)                    {name, id, state, created, keys, indexes}, and the settings
 *                                      keys: ((name, type)… of the partition, (name, type)… of the order)
 *                                      index: {name, number, global, keys, projection, attributes,
 *                                             state, throughput, vector}
 *                                      throughput: (read units, write units, on-demand maximum of reads, of writes)
 *                                      vector: (attribute, dimensions, distance, ((name, type, partition key)…))
 *                                      settings: {throughput, encryptionKey, onDemandSince, deletionProtection,
 *                                                infrequentAccess, expiry, stream, recoverableSince}
 *                                      expiry: (attribute, number, state, changed in ms)
 *                                      stream: (id, view, created in ms)
 *  ("next id")                        (the number of the next table, stream or index)
 *  ("filled", table, number)          (the key of the last item that was added)
 *  ("counts", table)                  (counted in ms, ((number, items, bytes)…))
 *  ("tag", table, key)                (value)
 *  ("stream", table name, label)      (table name, stream, keys, commit that ended it or null)
 *  ("backup", table name, id)         (id, name, table's row, timestamp, created in ms, items, bytes); the key protects the timestamp
 *  ("restore", table)                 (source table, its name, backup or null, timestamp, done); protects the timestamp until it is done
 *  ("token", token)                   (SHA-256 of the request, expiry in ms)
 *  ("token expiry", ms, token)        ()
 * </pre>
 *
 * <p>Subspace 23, items. Each value is an item in the format of {@code value}:
 *
 * <pre>
 *  (table, 0, hash, partition key, sort key?)
 *  (table, index, hash, part of the partition key…, part of the sort key…, digest)
 *  (table, expiry, seconds, hash, partition key, sort key?)             ()
 * </pre>
 *
 * <p>In keys, S is a string, B is bytes, and N is a tuple with its encoding. The hash has 32 bits
 * of the partition key. The digest has 16 bytes of SHA-256 over the key of the item, and
 * distinguishes rows with equal index keys. An index entry contains the projected attributes. An
 * entry of a vector index also has the vector, as 32-bit floats in a binary value with an empty
 * name.
 *
 * <p>System tables have negative numbers and no rows here: {@link
 * dev.hedgerow.dynamodb.SystemTable}.
 *
 * <p>Subspace 24, stream records. Keys and both images are items:
 *
 * <pre>
 *  (stream, commit, position in it)      (event, expired, keys, before or null, after or null)
 * </pre>
 *
 * <h2>HTTP server</h2>
 *
 * <p>{@code DynamoDbServer} is the entry point. A connection ({@code http}) reads one request with
 * limits of size and time, and reads the next one only after the response is written. So pipelined
 * requests are answered in order, and a client that does not read meets backpressure. {@code
 * protocol} authenticates the request ({@code signature}, AWS Signature Version 4), finds the
 * operation and calls {@code Tables}. A request with a wrong signature never reaches a table.
 *
 * <p>Only {@code http} uses Netty. Event loops never block: they answer requests for few items from
 * memory, and send the response to a write when the store reports that it is durable. Requests that
 * can block, on the disk, on a conflict or on many items, run on virtual threads.
 */
@NullMarked
package dev.hedgerow.dynamodb;

import org.jspecify.annotations.NullMarked;
