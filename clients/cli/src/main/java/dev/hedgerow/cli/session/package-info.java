/**
 * What all commands share: global options, the connection to the server, the current graph, and
 * error reporting.
 */
@NullMarked
package dev.hedgerow.cli.session;

import org.jspecify.annotations.NullMarked;
