/** Keys and certificates in the PEM format (RFC 7468), and the TLS context for a join request. */
@NullMarked
package dev.hedgerow.cluster.tls;

import org.jspecify.annotations.NullMarked;
