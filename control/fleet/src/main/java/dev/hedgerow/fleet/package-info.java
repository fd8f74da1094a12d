/**
 * The machines of a cell: instances (running nodes) and volumes (disks, each attached to one
 * instance at a time).
 *
 * <p>{@link dev.hedgerow.fleet.Fleet} is the entry point. All state is in rows of the store. A
 * {@link dev.hedgerow.fleet.Transitions} table defines the states of a row and the transitions
 * between them. {@link dev.hedgerow.fleet.VolumeProvider} is the interface for disks, and {@link
 * dev.hedgerow.fleet.LocalVolumes} implements it with directories.
 *
 * <p>Keys in subspace 17. A value is a tuple that begins with the number of its format:
 *
 * <pre>
 * ("instance", instance)                     the row of an instance
 * ("beat", instance)                         its last heartbeat, in no transaction's way
 * ("volume", volume)                         the row of a volume
 * ("space", volume)                          size and free bytes as last reported
 * ("instance-volume", instance, volume)      index: attaching or attached there
 * </pre>
 *
 * <p>The epoch of a volume is a fencing token (Burrows, "The Chubby Lock Service", OSDI 2006,
 * section 2.4): every attach raises it, first in the row and then in the manifest on the volume,
 * which rejects an older epoch.
 */
@NullMarked
package dev.hedgerow.fleet;

import org.jspecify.annotations.NullMarked;
