package dev.hedgerow.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a write: its commit and the changed rows.
 *
 * @param counts the numbers of inserted, changed and deleted rows by type
 * @param replayed whether this is the first response to a repeated request
 * @param dryRun whether this is a dry run. {@code commit} is then the head.
 * @param diff the changed rows, if the request asked for them. After a commit it is absent, and
 *     never partial, if they are more than 100,000 or do not fit into memory: read the diff of
 *     {@code commit} then
 * @param read for a load, the number of rows read, also rows without a change
 * @param schema for a merge, a revert and its dry run, what changes in the schema, including
 *     indexes and constraints
 * @param queries for a revert to an earlier state and its dry run, what changes in the checks and
 *     stored queries
 * @param warnings for a load or an import, that the branch is now too large to query or may have
 *     duplicates, and what to do
 */
public record WriteResult(
        String graph,
        String branch,
        String commit,
        Map<String, Counts> counts,
        boolean replayed,
        Optional<Boolean> dryRun,
        Optional<List<History.Change>> diff,
        Optional<Long> read,
        Optional<List<String>> schema,
        Optional<List<String>> queries,
        Optional<List<String>> warnings) {
    /** The same result with the steps of a schema change, if there are any. */
    public WriteResult with(List<String> steps) {
        return new WriteResult(
                graph,
                branch,
                commit,
                counts,
                replayed,
                dryRun,
                diff,
                read,
                Optional.of(steps).filter(all -> !all.isEmpty()),
                queries,
                warnings);
    }

    /** The same result with the changes of checks and stored queries, if there are any. */
    public WriteResult withQueries(List<String> changes) {
        return new WriteResult(
                graph,
                branch,
                commit,
                counts,
                replayed,
                dryRun,
                diff,
                read,
                schema,
                Optional.of(changes).filter(all -> !all.isEmpty()),
                warnings);
    }

    /** The result of a commit. */
    public static WriteResult committed(
            String graph,
            String branch,
            String commit,
            Map<String, Counts> counts,
            boolean replayed) {
        return new WriteResult(
                graph,
                branch,
                commit,
                counts,
                replayed,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public WriteResult withDiff(List<History.Change> changes) {
        return new WriteResult(
                graph,
                branch,
                commit,
                counts,
                replayed,
                dryRun,
                Optional.of(changes),
                read,
                schema,
                queries,
                warnings);
    }

    public WriteResult withWarning(Optional<String> warning) {
        return new WriteResult(
                graph,
                branch,
                commit,
                counts,
                replayed,
                dryRun,
                diff,
                read,
                schema,
                queries,
                warning.map(text ->
                                Stream.concat(warnings.orElse(List.of()).stream(), Stream.of(text))
                                        .toList())
                        .or(() -> warnings));
    }

    public WriteResult withRead(long rows) {
        return new WriteResult(
                graph,
                branch,
                commit,
                counts,
                replayed,
                dryRun,
                diff,
                Optional.of(rows),
                schema,
                queries,
                warnings);
    }
}
