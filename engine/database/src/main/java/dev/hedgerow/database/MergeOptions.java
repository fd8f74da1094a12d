package dev.hedgerow.database;

import dev.hedgerow.columns.SchemaValues;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The options of a merge, revert or cherry-pick. Immutable: start with {@link #DEFAULT}, and use
 * the copy that each method returns.
 *
 * {@snippet :
 * if (main.merge("trial") instanceof MergeOutcome.Conflicts(var conflicts, _)) {
 *     main.merge("trial", MergeOptions.DEFAULT
 *             .resolve(conflicts.getFirst(), Conflict.Side.OURS)
 *             .resolveAll(Conflict.Side.THEIRS));
 * }
 * }
 */
public final class MergeOptions {
    /** No resolutions and no conditions. */
    public static final MergeOptions DEFAULT =
            new MergeOptions(
                    Map.of(),
                    Optional.empty(),
                    MergeRequest.Heads.ANY,
                    Optional.empty(),
                    false,
                    "");

    /**
     * A value in the choice is still a Cypher value, because its stored form depends on the graph.
     */
    private record Decision(String digest, Resolution.Choice choice) {}

    private final Map<String, Decision> decisions;
    final Optional<Resolution> fallback;
    final MergeRequest.Heads heads;
    final Optional<String> key;
    final boolean isDryRun;
    final String reason;

    private MergeOptions(
            Map<String, Decision> decisions,
            Optional<Resolution> fallback,
            MergeRequest.Heads heads,
            Optional<String> key,
            boolean isDryRun,
            String reason) {
        this.decisions = decisions;
        this.fallback = fallback;
        this.heads = heads;
        this.key = key;
        this.isDryRun = isDryRun;
        this.reason = reason;
    }

    /**
     * Resolves a conflict by keeping one side. The resolution is ignored if a side has changed
     * since the conflict was reported.
     */
    public MergeOptions resolve(Conflict conflict, Conflict.Side side) {
        return with(conflict, choice(side));
    }

    /**
     * Resolves a property conflict like {@link #resolve}, but with a new value.
     *
     * @param value any {@linkplain Session parameter value}; null removes the property
     * @throws DatabaseException INVALID_REQUEST if Cypher has no type for the value
     */
    public MergeOptions resolveWithValue(Conflict conflict, @Nullable Object value) {
        return with(
                conflict,
                new Resolution.Value(
                        ApiErrors.translate(() ->
                                        JavaValues.parameters(
                                                Collections.singletonMap("value", value)))
                                .get("value")));
    }

    /**
     * Keeps one side in all conflicts that have no resolution of their own, except duplicates and
     * id collisions. {@link Conflict.Side#SUM} applies only to numbers.
     */
    public MergeOptions resolveAll(Conflict.Side side) {
        return new MergeOptions(decisions, Optional.of(choice(side)), heads, key, isDryRun, reason);
    }

    /**
     * Returns {@link MergeOutcome.HeadMoved} instead of merging unless this commit is the source
     * branch's head.
     *
     * @throws DatabaseException INVALID_REQUEST if the string is not a complete commit id
     */
    public MergeOptions ifSourceHead(String commit) {
        return new MergeOptions(
                decisions,
                fallback,
                new MergeRequest.Heads(Optional.of(parse(commit)), heads.into()),
                key,
                isDryRun,
                reason);
    }

    /** Like {@link #ifSourceHead}, for the session's branch. */
    public MergeOptions ifTargetHead(String commit) {
        return new MergeOptions(
                decisions,
                fallback,
                new MergeRequest.Heads(heads.from(), Optional.of(parse(commit))),
                key,
                isDryRun,
                reason);
    }

    /**
     * Commits at most once: for 24 hours, a repeated call returns the first commit.
     *
     * @param key 1 to 255 characters
     */
    public MergeOptions idempotencyKey(String key) {
        return new MergeOptions(decisions, fallback, heads, Optional.of(key), isDryRun, reason);
    }

    /**
     * Merges although a check of the branch fails. The commit's message gets the reason.
     *
     * @throws DatabaseException INVALID_REQUEST if it has more than 1,000 characters
     */
    public MergeOptions reason(String reason) {
        return new MergeOptions(
                decisions,
                fallback,
                heads,
                key,
                isDryRun,
                ApiErrors.translate(() -> CheckResult.reason(Optional.of(reason))));
    }

    /**
     * Writes nothing and runs no checks. A merge that would succeed returns {@link
     * MergeOutcome.Mergeable}.
     */
    public MergeOptions dryRun() {
        return new MergeOptions(decisions, fallback, heads, key, true, reason);
    }

    private MergeOptions with(Conflict conflict, Resolution.Choice choice) {
        var all = new LinkedHashMap<>(decisions);
        all.put(conflict.id(), new Decision(conflict.digest(), choice));
        return new MergeOptions(all, fallback, heads, key, isDryRun, reason);
    }

    Map<String, Resolution> resolutions(boolean isOpen, String actor) {
        var resolutions = new LinkedHashMap<String, Resolution>();
        decisions.forEach((id, decision) -> {
            MergeConflict.requireResolvable(id);
            Resolution.Choice choice =
                    decision.choice() instanceof Resolution.Value value
                            ? new Resolution.Value(SchemaValues.rawProperty(value.raw(), isOpen))
                            : decision.choice();
            resolutions.put(id, new Resolution.Decision(decision.digest(), choice, actor));
        });
        return resolutions;
    }

    private static Resolution.Choice choice(Conflict.Side side) {
        return switch (side) {
            case BASE -> new Resolution.Base();
            case OURS -> new Resolution.Ours();
            case THEIRS -> new Resolution.Theirs();
            case SUM -> new Resolution.Sum();
        };
    }

    private static CommitTimestamp parse(String commit) {
        return CommitTimestamp.parse(commit)
                .orElseThrow(() ->
                        new DatabaseException(
                                ErrorCode.INVALID_REQUEST,
                                "The expected head must be a complete commit id, got '%.100s'"
                                        .formatted(commit)));
    }
}
