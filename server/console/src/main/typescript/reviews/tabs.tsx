/** The parts of a review with their numbers. All parts are on one page, so a tab scrolls to its part. */
import type { ReviewEffect } from "hedgerow-client/api";
import { count } from "../base/format";
import { Chip } from "../base/parts";

export function ReviewTabs({
    effect,
    conflicts,
    changes,
    comments,
    isCompared,
}: {
    effect: ReviewEffect;
    conflicts: number;
    changes: number;
    comments: number;
    /** Whether checks or watched queries run on the merge. */
    isCompared: boolean;
}) {
    const { failedChecks, masked, openConflicts, schema } = effect;
    const tabs = [
        {
            id: "effect",
            title: "Effect",
            exists: isCompared,
            note:
                failedChecks.length > 0 ? (
                    <Chip tone="bad">{count(failedChecks.length)} failing</Chip>
                ) : (
                    !isCompared && (masked ? "none failing" : "no checks")
                ),
        },
        { id: "schema", title: "Schema", exists: schema.length > 0, note: schema.length || "same" },
        {
            id: "conflicts",
            title: "Conflicts",
            exists: conflicts > 0,
            note: openConflicts > 0 ? <Chip tone="warn">{count(openConflicts)} open</Chip> : conflicts,
        },
        { id: "changes", title: "Changes", exists: true, note: count(changes) },
        { id: "conversation", title: "Conversation", exists: true, note: count(comments) },
    ].filter(({ id }) => !masked || (id !== "schema" && id !== "conflicts"));
    return (
        <div className="review-tabs" role="navigation" aria-label="Parts of the review">
            {tabs.map(({ id, title, exists, note }) => (
                <button
                    key={id}
                    type="button"
                    disabled={!exists}

                    onClick={() => document.getElementById(id)?.scrollIntoView()}
                >
                    {title} <span className="muted">{note}</span>
                </button>
            ))}
        </div>
    );
}
