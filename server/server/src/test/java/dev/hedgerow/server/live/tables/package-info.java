/** Tests of tables and their access keys on a whole server. */
@NullMarked
package dev.hedgerow.server.live.tables;

import org.jspecify.annotations.NullMarked;
