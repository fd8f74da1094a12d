/**
 * The part of Graph Data Science 2.26 that GraphRAG applications use, written from its
 * documentation and behaviour. The language knows it only through {@link
 * dev.hedgerow.cypher.gds.Gds}.
 *
 * <p>The algorithms are those of {@code hedgerow.algo}. A {@link
 * dev.hedgerow.cypher.gds.Projection} is their input, copied from one version and kept in the
 * host's {@link dev.hedgerow.cypher.ProjectionCatalog}. It names its nodes by {@code id()}, which
 * is the same in all versions. An option that is not implemented is an error.
 */
@NullMarked
package dev.hedgerow.cypher.gds;

import org.jspecify.annotations.NullMarked;
