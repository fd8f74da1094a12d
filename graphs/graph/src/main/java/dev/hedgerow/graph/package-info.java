/**
 * A typed, versioned property graph, as a layer on the MVCC store in the manner of FoundationDB's
 * Record Layer (Chrysafis et al., SIGMOD 2019).
 *
 * <p>{@code Graphs} is the catalog. A {@code Graph} writes, creates branches, merges, lists its
 * history and opens {@code GraphView}s. The module {@code schema} has the schema language and the
 * typed values.
 *
 * <p>Every writer passes its sorted changes through the pipeline of {@code commit}, which checks
 * them as a whole, and writes rows, indexes, log entry and head. A small commit is one transaction.
 * That reads the row of the branch, the rows that it changes and what the constraints need. Log
 * entry and head are blind versionstamped writes, so writers of different keys do not conflict.
 *
 * <p>A write also maintains the indexes of its types, without a read. After a schema change, {@code
 * IndexBackfill} fills new indexes. Until an index is complete, {@code Finder} reads all rows.
 *
 * <p>A branch is a fork point and a copy-on-write overlay ({@code BranchOverlay}): a read looks in
 * the branch, then in its ancestors as of the fork points, of which {@code KeySummaries} let it
 * skip most. A merge ({@code MergeBase}, {@code MergeResolver}, {@code ThreeWayMerge}) reads only
 * keys that the log lists as changed. A merge that does not fit into a transaction uses a bulk load
 * ({@code BulkMerge}), as a large load does.
 *
 * <p>The subpackages are layers, and each uses only those before it: {@code conversion}, {@code
 * storage}, {@code index}, {@code branch}, {@code open}, {@code commit}, {@code write}, {@code
 * load.rows}, {@code load.tables}, {@code load}, {@code baseline}, {@code migration}, {@code
 * merge}, {@code dataset}, {@code erase} and {@code archive}. {@code merge.value} uses none. This
 * package has the types that they share, and the facade above them.
 *
 * <p>Subspace 18. Braces denote named fields. Types, properties and constraints are stored by
 * number. The number of a branch is never reused, and main is 0. The key of a node is a tuple of
 * its key properties, or its generated id.
 *
 * <pre>
 * 'name' tenant name                         graph id
 * 'released' tenant name                     id of the graph that has moved away under this name
 * 'graph' graph                              {tenant, name, actor, created, removed, cell if moved}
 * 'deleted' tenant graph                     when a graph was deleted that can be undeleted
 * 'unlisted' graph                           as 'graph', while a restored graph has no name yet
 * graph 'v' version                          schema, as {@code Schemas.encode}
 * graph 'vp' version                         the versions from which it was made: one, or two merged
 * graph 'vn' 0                               the newest indexed schema version, next number of a type
 * graph 'vn' type                            next numbers of a property and a rule, bit set of dropped properties
 * graph 'vo' type digest number              number: it was given to a PartOrigin with this SHA-256; type is 0 for a type
 * graph 'b' name                             {number, schema, actor, created, base, parent, protected,
 *                                            selfMerge, private, approvals, admitsCreator, pendingSchema,
 *                                            hasSource}; base and parent are (number, name, up to which stamp)
 * graph 'bc'                                 number of the next branch
 * graph 'bt', graph 'bt' actor               counter: named branches
 * graph 'bu' actor                           counter: detached branches
 * graph 'bv' actor                           counter: protected merge bases
 * graph 'bn' branch                          name of a branch or tag, until it is dropped
 * graph 'bf' branch                          base of a branch that has been forked
 * graph 'bl' stamp                           branch of a commit that was not made on main
 * graph 'bw' branch                          empty: a detached branch that may be dropped
 * graph 'bk' branch                          name and row of a deleted branch that a fork or merge can need
 * graph 'bd' branch                          a dropped branch whose rows are yet to be removed: the
 *                                            stamp up to which its versions stay
 * graph 'bm' holder branch                   the same stamp, while only the holder's history reads it
 * graph 'bh' name                            the row of a branch while its graph is deleted
 * graph 'fi'                                 written by the import whose commit is an initial baseline
 * graph 'hk'                                 the secret key of id(): two numbers
 * graph 'ee'                                 counter: the epoch, which grows when old commits change
 * graph 'eb' hash                            empty: an erased node, which imports and pushes must not create
 * graph 'eb' 'v' hash hash                   empty: an erased value of a row, which imports must not write
 * graph 'ef'                                 fencing token of erasures
 * graph 'em' digest model                    computed vector of a text with this SHA-256: floats
 * graph 'en'                                 generation: the number of stored batches of vectors
 * graph 'el' generation                      hash codes of the texts of that batch
 * graph 'es' erasure                         what an erasure removes, until it ends
 * graph 'er' erasure kind                    counter: the versions that it has removed
 * graph 'g' name                             a tag: the fields of a branch, and {commit, message}
 * graph 'gc', graph 'gc' actor               number of tags
 * graph 't'                                  home of idempotency keys
 * graph branch 'n' type key…                 node: byte 01, then the row's tuple; or byte 02, and the
 *                                            tuple ends with the commit that a backfill preserves
 * graph branch 'e' type (from) (to) key…     edge: the same
 * graph branch 'i' type (to) (from) key…     byte 01
 * graph branch 'u' type constraint values…   key of the node, or from, to and key of the edge
 * graph branch 'x' type index values… (key)  byte 01; the key is that of the row within its type
 * graph branch 'y' type index                true, or false and the key of the last row entered
 * graph branch 'p' 0                         progress of the backfill for the pending schema
 * graph branch 'q'                           counter: the millisecond until which that backfill waits
 * graph branch 'c' type                      counter: nodes or edges more than below
 * graph branch 'z' type stamp commit         erased rows in the versions of 'c' from commit to stamp
 * graph branch 'o'                           (type, property…)… that belong to the source of main
 * graph branch 'h'                           stamp of the newest commit
 * graph branch 'l' stamp                     actor, message, merge parent or null, schema version,
 *                                            counts, changed keys or null, and more: see CommitCodec
 * graph branch 'k' stamp chunk               changed keys of a large commit, or of a load
 * graph branch 'm' branch                    up to which stamp this one has that branch's commits by
 *                                            merges, also through others; the commit of the merge;
 *                                            the number of the next branch at that time
 * graph branch 'f' branch                    name of a branch whose parent this one is
 * graph branch 'v' branch [stamp end]        stamp, end: this one holds that state of that branch, for
 *                                            the branches up to the number end; 0 for itself
 * graph branch 'w' stamp                     who is charged for the protection of this state
 * graph branch 'j' stamp holder end          empty: a hold on that state
 * graph branch 'r' other                     nothing: the other branch has rows that name this one
 * graph branch 's' branch                    empty: that branch is a fork of this one, or has merged it
 * </pre>
 *
 * <p>In a branch with ancestors, an empty value is a tombstone, which hides the row below. Every
 * write reads the row of its branch, which names the schema version. A schema migration and the
 * deletion of the branch or graph change this row.
 */
@NullMarked
package dev.hedgerow.graph;

import org.jspecify.annotations.NullMarked;
