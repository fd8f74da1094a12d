/**
 * The test runner behind {@code ./hedgerow test}.
 *
 * <p>Maven runs the tests of a module only after those of all its dependencies, which leaves a core
 * idle. So Maven only builds, and writes each module's class path to {@code target/test.classpath}.
 * The runner then feeds test classes to two worker JVMs, from opposite ends of one deque: the
 * multi-process tests of the top modules overlap with the single-threaded tests of the bottom ones,
 * and both workers finish together without a table of durations.
 *
 * <p>A worker reads class names from its standard input and answers with {@code WorkerEvent}s. The
 * output of each class goes to {@code target/test-logs}.
 */
@NullMarked
package dev.hedgerow.harness.runner;

import org.jspecify.annotations.NullMarked;
