/** Tests of hibernation, backups and exports on a whole server. */
@NullMarked
package dev.hedgerow.server.live.archives;

import org.jspecify.annotations.NullMarked;
