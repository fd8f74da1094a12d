/**
 * Spreads graphs over cells. A cell is one store, and no transaction spans two. The control cell
 * has the registry: {@link dev.hedgerow.cells.CellRegistry} and {@link
 * dev.hedgerow.cells.Placements}. Every server reaches it through its {@link
 * dev.hedgerow.cells.Directory}, and other cells through its {@link dev.hedgerow.cells.CellLink}.
 *
 * <p>Keys in subspace 30 of the control cell:
 *
 * <pre>
 * ("cell", cell)                    {state, name, tier}; never deleted
 * ("report", cell)                  its last heartbeat, as JSON
 * ("invitation", cell)              (hash of the join secret, expiry, instance that used it)
 * ("replaced", instance)            its heartbeats are refused
 * ("generation", cell)              grows with each restore; older stores are refused
 * ("tier", name)                    JSON
 * ("topology")                      counter: changes of cells, members and tiers
 * ("placement", graph)              see PlacementRows; a tombstone after a purge
 * ("name", tenant, name)            index: the graph that has or claims the name
 * ("deleted", tenant, name, graph)  index: graphs that can be undeleted
 * ("cell-graph", cell, graph)       index: graphs that the cell stores or receives
 * ("subgraph", parent, graph)       index
 * ("claimed", graph)                index: changes in doubt
 * ("moving", graph)                 index
 * ("slots", cell)                   counter: graphs without a parent
 * ("graphs", tenant [, actor])      counters for quotas
 * ("deleted-graphs", tenant)        counter
 * </pre>
 *
 * <p>And of every cell:
 *
 * <pre>
 * ("self")                          (number, key, receipt of the join token)
 * ("peers")                         the last topology, for a start without the control cell
 * ("own-generation")                of this store
 * ("control-generation")            the highest of the control cell that it has seen
 * ("left")                          the store is a copy outside its former fleet
 * ("outcome", graph)                (claim, whether it committed)
 * </pre>
 *
 * <p>Concurrent placements would conflict if they counted index entries, so they increment bounded
 * counters, which the commit checks (after O'Neil, "The Escrow Transactional Method", TODS 1986).
 */
@NullMarked
package dev.hedgerow.cells;

import org.jspecify.annotations.NullMarked;
