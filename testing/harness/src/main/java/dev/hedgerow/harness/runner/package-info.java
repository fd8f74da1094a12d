/**
 * The test runner behind {@code ./hedgerow test} (docs/internals/testing.md).
 *
 * <p>Maven runs the tests of a module only after those of all its dependencies, which leaves cores
 * idle, and starts a JVM for each module. So Maven only builds, and writes each module's class path
 * to {@code target/test.classpath}. A {@code TestRun} then:
 *
 * <ol>
 *   <li>drops the classes that have passed with the same {@code Inputs} ({@code ResultCache});
 *   <li>partitions the others into groups of modules that can share a JVM ({@code JvmGroup});
 *   <li>feeds them to one worker JVM for each CPU ({@code Scheduler}).
 * </ol>
 *
 * <p>A worker reads class names from its standard input and answers with {@code WorkerEvent}s. The
 * output of each class goes to {@code target/test-logs}, and its JUnit XML report to {@code
 * target/test-reports}.
 */
@NullMarked
package dev.hedgerow.harness.runner;

import org.jspecify.annotations.NullMarked;
