/**
 * What {@code LOAD CSV} reads: files in the folders and on the hosts that the node's operator has
 * allowed, and by default nothing.
 *
 * <p>A query's URL comes from a caller, so each use checks the real path of a file, and the name
 * and resolved address of a host, again after each redirect. The node connects to the address that
 * it has checked, which is why it does not use the JDK's HTTP client: that resolves the name once
 * more (DNS rebinding; OWASP, "Server Side Request Forgery Prevention Cheat Sheet").
 */
@NullMarked
package dev.hedgerow.server.csv;

import org.jspecify.annotations.NullMarked;
