/** Catalogs and snapshots over JDBC, and the drivers that the server's operator has added. */
@NullMarked
package dev.hedgerow.connectors.jdbc;

import org.jspecify.annotations.NullMarked;
