/**
 * Hedgerow in a program: {@link dev.hedgerow.database.Database#open} opens a directory, and a
 * {@link dev.hedgerow.database.Session} runs Cypher, searches, and makes branches and merges.
 *
 * <p>This package is the whole embedded API; its subpackages and the other modules are internal.
 * Calls block, and fail with a {@link dev.hedgerow.database.DatabaseException}. Arguments must not
 * be null unless they are annotated. Results are immutable copies. Everything except a {@link
 * dev.hedgerow.database.Transaction} is thread-safe.
 *
 * <p>The library opens no port, never exits the JVM, installs no signal handler or shutdown hook,
 * and prints nothing: its loggers {@code dev.hedgerow} and {@code org.apache.lucene} in {@code
 * java.util.logging} are off unless the program has given them a level. Start the JVM with {@code
 * --enable-native-access=ALL-UNNAMED}, or it warns about RocksDB.
 */
@NullMarked
package dev.hedgerow.database;

import org.jspecify.annotations.NullMarked;
