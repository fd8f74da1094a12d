/**
 * Decides, on every system, which JVM runs a command and with which options
 * (docs/internals/clients.md).
 *
 * <p>A shim finds Java, runs {@link Launcher} in a small JVM, and executes the command line that it
 * prints. The shim is {@code bin/hedgerow}, or on Windows the package {@code hedgerow_server} of
 * the wheels.
 *
 * <p>Every command waits for this code, which runs cold. It therefore uses no other module, and no
 * lambdas, regular expressions or format strings, whose bootstrap would double its time.
 */
@NullMarked
package dev.hedgerow.cli.launcher;

import org.jspecify.annotations.NullMarked;
