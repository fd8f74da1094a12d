/**
 * What all commands share: global options, the connection to the node, the current graph, and
 * errors.
 */
@NullMarked
package dev.hedgerow.cli.session;

import org.jspecify.annotations.NullMarked;
