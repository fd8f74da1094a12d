/**
 * The picocli commands. Each class has the subcommands of one noun, such as {@code graph} or {@code
 * table}.
 */
@NullMarked
package dev.hedgerow.cli.command;

import org.jspecify.annotations.NullMarked;
