/**
 * What a server may reach outside itself, and the credentials for it. Only the server's operator
 * allows a destination, and every use checks it again (OWASP, Server-Side Request Forgery
 * Prevention Cheat Sheet).
 */
@NullMarked
package dev.hedgerow.egress;

import org.jspecify.annotations.NullMarked;
