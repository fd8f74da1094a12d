/**
 * {@code hedgerow apply}: deploys a directory of migrations and stored queries, or one schema, to
 * many graphs (docs/internals/graphs.md).
 *
 * <p>{@link SourceTree} parses the files, and finds what a branch lacks. {@link Deployment} commits
 * that with the caller's rights. {@link dev.hedgerow.database.host.ApplyToGraphs} pages through the
 * graphs and reports. The only state is the record of applied migrations in each branch. A {@link
 * DeployedSource} precedes the migrations; it starts in all graphs of a page before the first one
 * is awaited.
 */
@NullMarked
package dev.hedgerow.core.apply;

import org.jspecify.annotations.NullMarked;
