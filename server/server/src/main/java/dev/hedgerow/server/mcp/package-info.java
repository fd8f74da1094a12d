/**
 * The Model Context Protocol server: graphs as tools for agents, at {@code /mcp}.
 *
 * <p>{@code tools.yaml} describes the tools. Each is a request to the REST API within the process,
 * so an agent has the rights, limits and errors of every other caller. The endpoint is stateless:
 * any server answers any request. It speaks revision 2026-07-28 of the protocol, and 2025-11-25 and
 * earlier ones with clients that begin with {@code initialize}.
 */
@NullMarked
package dev.hedgerow.server.mcp;

import org.jspecify.annotations.NullMarked;
