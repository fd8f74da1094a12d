/**
 * The machines of a cell: instances (running servers) and volumes (disks, each attached to one
 * instance at a time).
 *
 * <p>{@link dev.hedgerow.fleet.Fleet} is the entry point. All state is in rows of the store. A
 * {@link dev.hedgerow.fleet.Transitions} table defines the states of a row and the transitions
 * between them. The module {@code machines} attaches real disks; this one only records them.
 *
 * <p>Keys in subspace 17. Values are named fields:
 *
 * <pre>
 * ("instance", instance)                     the row of an instance
 * ("beat", instance)                         its last heartbeat, in no transaction's way
 * ("volume", volume)                         the row of a volume
 * ("space", volume)                          size and free bytes as last reported
 * ("instance-volume", instance, volume)      index: attached there
 * </pre>
 *
 * <p>The epoch of an instance is a fencing token (Burrows, "The Chubby Lock Service", OSDI 2006,
 * section 2.4). Each start raises it and the epoch of its volume in one transaction. The data
 * directory records the volume's epoch afterwards, so a store with a lower one is an older copy.
 */
@NullMarked
package dev.hedgerow.fleet;

import org.jspecify.annotations.NullMarked;
