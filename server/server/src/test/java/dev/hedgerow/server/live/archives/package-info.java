/** Tests of hibernation, backups and exports on a whole node. */
@NullMarked
package dev.hedgerow.server.live.archives;

import org.jspecify.annotations.NullMarked;
