package dev.hedgerow.schema;

/** How a merge resolves a property that both sides changed: {@code @merge(policy)}. */
public enum MergePolicy {
    /** The value of the target branch. */
    OURS,
    /** The value of the merged branch. */
    THEIRS,
    /** The elements of both lists. */
    UNION,
    /** The greater value. */
    MAX,
    /** A person resolves the conflict. This is the default. */
    MANUAL
}
