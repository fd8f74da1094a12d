/**
 * The control plane that places graphs: instances (running nodes), volumes (disks, each attached to
 * one instance at a time) and placements (the volume of a graph's projection).
 *
 * <p>{@link dev.hedgerow.fleet.Fleet} is the entry point. All state is in rows of the store. A
 * {@link dev.hedgerow.fleet.Transitions} table defines the states of a row and the transitions
 * between them. {@link dev.hedgerow.fleet.VolumeProvider} is the interface for disks, and {@link
 * dev.hedgerow.fleet.LocalVolumes} implements it with directories. The address of a graph is never
 * stored twice: a placement names its volume, the volume its instance, and the instance its
 * address. {@link dev.hedgerow.fleet.Fleet#locate} reads the three in one transaction, so attaching
 * a volume elsewhere reroutes all its graphs.
 *
 * <p>Keys in subspace 17. A value is a tuple that begins with the number of its format:
 *
 * <pre>
 * ("instance", instance)                     the row of an instance
 * ("beat", instance)                         its last heartbeat, in no transaction's way
 * ("tier-instance", tier, instance)          index
 * ("volume", volume)                         the row of a volume
 * ("space", volume)                          size and free bytes as last reported
 * ("tier-volume", tier, volume)              index: the candidates of a placement
 * ("instance-volume", instance, volume)      index: attaching, attached or detaching there
 * ("placement", graph)                       the row of a placement; a tombstone once deleted
 * ("volume-graph", volume, subgraph, graph)  index: slots, then subgraphs; bytes promised
 * ("volume-graphs", volume)                  counter: the taken slots
 * ("volume-promised", volume)                counter: the promised bytes
 * ("instance-graphs", instance)              counter: the taken slots of its volumes
 * ("parent-graph", parent, graph)            index: the subgraphs of a graph
 * ("owner-graph", tenant, owner, graph)      index
 * </pre>
 *
 * <p>Concurrent placements would conflict if they counted index entries, so they increment bounded
 * counters, which the commit checks (after O'Neil, "The Escrow Transactional Method", TODS 1986).
 * The epoch of a volume is a fencing token (Burrows, "The Chubby Lock Service", OSDI 2006, section
 * 2.4): every attach raises it, first in the row and then in the manifest on the volume, which
 * rejects an older epoch.
 */
@NullMarked
package dev.hedgerow.fleet;

import org.jspecify.annotations.NullMarked;
