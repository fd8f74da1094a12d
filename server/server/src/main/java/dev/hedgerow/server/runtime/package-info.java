/**
 * The composition root of a server: configuration, identity, and the order in which components
 * start and stop. Components are created with {@code new}, from the bottom up.
 *
 * <p>The data directory:
 *
 * <pre>
 * store/      all data
 * identity    the ids of the instance and its volume, the incarnation and the volume's epoch
 * volumes/    files that are derived from the store; a start creates the directory if it is missing
 * token       the administrator's access token, readable by the owner only
 * logs/       rotated log files
 * uploads/    files of forms while they are read, and rows of loads while they are sorted
 * .gitignore  keeps the token out of Git
 * libraries/  native libraries, unpacked once
 * scratch/    the temporary directory of the process, emptied at each start
 * server.json the address of the server, while it runs
 * ports       the last ports of a managed server
 * restored    a mark in a restored directory, until its first start
 * </pre>
 */
@NullMarked
package dev.hedgerow.server.runtime;

import org.jspecify.annotations.NullMarked;
