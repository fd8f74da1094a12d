/** The stdio transport of the Model Context Protocol, as a proxy to a server's {@code /mcp}. */
@NullMarked
package dev.hedgerow.cli.agent;

import org.jspecify.annotations.NullMarked;
