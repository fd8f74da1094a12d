package dev.hedgerow.database;

/**
 * The result of {@link Session#load}, {@link Session#revertTo} or {@link Session#unify}.
 *
 * @param commit the id of the new commit; the branch's head for a dry run, or if nothing changed
 * @param counts what changed, or what a dry run would change
 * @param replayed whether an earlier call with the same idempotency key made the commit
 */
public record WriteResult(String commit, Change.Counts counts, boolean replayed) {}
