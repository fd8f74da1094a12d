/**
 * The command line {@code hedgerow}, which uses the Java client.
 *
 * <p>{@code Main} creates the commands. Each class {@code …Commands} has the subcommands of one
 * noun, a method each. They call the client and print through {@code Session}. Results go to
 * standard output, progress and errors to standard error. An error is one sentence, followed by
 * each problem. The exit code is 1 for a failure, 2 for invalid usage, 3 for not found, 4 for a
 * conflict, 5 for rejected input, 6 for missing permissions, and 7 for an unavailable server.
 */
@NullMarked
package dev.hedgerow.cli;

import org.jspecify.annotations.NullMarked;
