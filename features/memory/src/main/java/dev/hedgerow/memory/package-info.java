/**
 * An open graph as the memory of agents (docs/internals/reviews.md): {@code (:Fact {text, scope?,
 * when?, pinned?, earlier?})-[:ABOUT]->(:Entity {name})}, and links between entities. A scope has
 * its own {@code (:ScopedEntity {name, scope})} nodes, and {@code Visibility} selects what it
 * reads.
 *
 * <p>A fact has a random id, so agents that add facts never conflict. A replacement updates it, so
 * two replacements do. An entity is unique by its name, from which its id is derived, so merges
 * join it. Times and authors are those of the commits.
 *
 * <p>The graph is ordinary, and a writer with other tools can store anything in it. So every reader
 * here checks the types of the properties, and cuts their lengths.
 *
 * <p>{@code MemoryResource} has the routes. {@code Remember}, {@code Forget} and {@code Recall} run
 * Cypher with the caller's rights on a {@code MemoryView}. {@code FactChanges} shows a review as
 * facts. {@link dev.hedgerow.reviews.StandingBranches} has the overview of how the branch of an
 * agent follows {@code main} and is reviewed.
 */
@NullMarked
package dev.hedgerow.memory;

import org.jspecify.annotations.NullMarked;
