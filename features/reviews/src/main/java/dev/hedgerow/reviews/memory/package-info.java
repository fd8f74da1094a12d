/**
 * An open graph as the memory of agents (decision 0120): {@code (:Fact {text})-[:ABOUT]->(:Entity
 * {name})}, and links between entities.
 *
 * <p>A fact is never updated. It gets a random id, and its relationships in the commit that creates
 * it, so agents that add facts never conflict. An entity is unique by its name, from which its id
 * is derived, so merges join it. Times and authors are those of the commits.
 */
@NullMarked
package dev.hedgerow.reviews.memory;

import org.jspecify.annotations.NullMarked;
