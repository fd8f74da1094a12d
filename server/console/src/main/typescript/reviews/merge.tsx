/** Whether the branch can be merged now, and the actions of the reviewer. */
import { type ReactNode, useState } from "react";
import { Bot, CircleAlert, CircleCheck, CircleDot, CircleX, GitMerge, Undo2 } from "lucide-react";
import type { Approvals, Review, ReviewEffect } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { useCaller } from "../base/data";
import { plural, short } from "../base/format";
import { Button, Link, Time, dropSecondClick } from "../base/parts";
import { go } from "../base/place";
import { write } from "../base/write";
import { isStale, reviewPath, useOpenReviews } from "./data";

function Gate({
    tone,
    icon,
    title,
    children,
}: {
    tone: string;
    icon: ReactNode;
    title: ReactNode;
    children?: ReactNode;
}) {
    return (
        <div className="gate">
            <span className={tone}>{icon}</span>
            <span>
                {title}
                {children && <small>{children}</small>}
            </span>
        </div>
    );
}

function ApprovalGate({ needed, users, overridden }: Approvals) {
    const lacks = users.length < needed;
    const count = needed ? `${users.length} of ${plural(needed, "approval")}` : plural(users.length, "approval");
    return (
        <Gate
            tone={lacks ? "changed" : "added"}
            icon={lacks ? <CircleDot /> : <CircleCheck />}
            title={overridden ? `${count}, overridden by an administrator` : count}
        >
            {users.join(", ")}
        </Gate>
    );
}

/** The places of violations that concern no single row. */
const WHOLE_MERGE: Record<string, string> = {
    schema: "The schemas cannot be merged",
    history: "The merge base is gone",
};

function Gates({ effect, into, isCurrent }: { effect: ReviewEffect; into: string; isCurrent: boolean }) {
    const { checksNotRun, openConflicts, violations } = effect;
    const failedChecks = effect.failedChecks.filter((name) => !Object.hasOwn(checksNotRun, name));
    return (
        <>
            {failedChecks.length > 0 && (
                <Gate tone="removed" icon={<CircleX />} title={`${plural(failedChecks.length, "check")} failed`}>
                    {failedChecks.join(", ")}
                </Gate>
            )}
            {Object.entries(checksNotRun).map(([name, reason]) => (
                <Gate key={name} tone="removed" icon={<CircleX />} title={`${name} could not run`}>
                    {reason}
                </Gate>
            ))}
            {openConflicts > 0 && (
                <Gate tone="changed" icon={<CircleDot />} title={`${plural(openConflicts, "open conflict")}`}>
                    Choose a value for each.
                </Gate>
            )}
            {violations.length > 0 && (
                <Gate
                    tone="removed"
                    icon={<CircleX />}
                    title={
                        WHOLE_MERGE[violations[0]!.place] ??
                        `${plural(violations.length, "row")} would break the schema`
                    }
                >
                    {!(violations[0]!.place in WHOLE_MERGE) && `${violations[0]!.place}: `}
                    {violations[0]!.problem}
                </Gate>
            )}
            {effect.otherBranches.length > 0 && (
                <Gate
                    tone={effect.foreignCommits ? "removed" : "changed"}
                    icon={effect.foreignCommits ? <CircleX /> : <CircleAlert />}
                    title={`It brings commits of ${effect.otherBranches.slice(0, 10).join(", ")}${
                        effect.otherBranchCount > 10 ? `, and ${effect.otherBranchCount - 10} more` : ""
                    }`}
                >
                    {effect.foreignCommits ?? "They count as merged afterwards, also if this branch has undone them."}
                </Gate>
            )}
            {effect.changedChecks.length > 0 && (
                <Gate
                    tone="changed"
                    icon={<CircleAlert />}
                    title={`The merge changes ${plural(effect.changedChecks.length, "check")}`}
                >
                    {effect.changedChecks.join(", ")}
                </Gate>
            )}
            {effect.datasetWarning && (
                <Gate tone="changed" icon={<CircleAlert />} title="The merge affects imports or migrations">
                    They are listed under “Changes”.
                </Gate>
            )}
            {effect.brokenQueries.length > 0 && (
                <Gate
                    tone="changed"
                    icon={<CircleAlert />}
                    title={`${plural(effect.brokenQueries.length, "saved query", "saved queries")} would fail`}
                >
                    {effect.brokenQueries.join(", ")}
                </Gate>
            )}
            <Gate
                tone={isCurrent ? "added" : "changed"}
                icon={isCurrent ? <CircleCheck /> : <CircleAlert />}
                title={isCurrent ? "The preview is current" : "The preview is out of date"}
            >
                <code>
                    {into} {short(effect.intoCommit)}
                </code>{" "}
                <code>branch {short(effect.fromCommit)}</code>
            </Gate>
        </>
    );
}

/** The number of changes, or what else there is to merge. */
const mergeText = ({ schema, datasets, recreated }: ReviewEffect, changes: number): string =>
    changes > 0 || schema.length + datasets.length + recreated === 0
        ? `Merge ${plural(changes, "change")}`
        : schema.length > 0
          ? "Merge the schema"
          : datasets.length > 0
            ? "Merge the dataset changes"
            : "Merge the equal rows";

const OUTDATED = "The review has changed: show the new changes first";

/** What a reviewer can answer instead of a merge. */
type Answer = "request-changes" | "close";

function AnswerForm({
    answer,
    author,
    busy,
    onSend,
    onCancel,
}: {
    answer: Answer;
    author: string;
    busy: boolean;
    onSend: (text: string) => void;
    onCancel: () => void;
}) {
    const [text, setText] = useState("");
    return (
        <form
            className="return"
            onSubmit={(event) => {
                event.preventDefault();
                onSend(text);
            }}
        >
            <label htmlFor="answer">
                {answer === "request-changes"
                    ? `What should ${author} change?`
                    : `Why is it not merged? ${author} reads this.`}
            </label>
            <textarea
                id="answer"
                autoFocus
                required
                rows={4}
                maxLength={2000}
                value={text}
                onChange={(event) => setText(event.target.value)}
            />
            <Button primary type="submit" disabled={busy}>
                {answer === "request-changes" ? "Request changes" : "Reject the changes"}
            </Button>
            <Button onClick={onCancel}>Cancel</Button>
        </form>
    );
}

export function MergeCard({
    graph,
    review,
    effect,

    isCurrent,
    changes,
    onStale,
}: {
    graph: string;
    review: Review;
    effect: ReviewEffect;
    /** Whether the reviewer sees what would be merged now. */
    isCurrent: boolean;
    changes: number;
    /** The review has moved on, so that it was not rejected. */
    onStale: () => void;
}) {
    const action = useAction();
    const caller = useCaller().data;
    const [reason, setReason] = useState("");
    const [answer, setAnswer] = useState<Answer | null>(null);
    const failed = effect.failedChecks.length > 0;
    const { needed = 0, users = [] } = review.approvals ?? {};
    const lacksApprovals = users.length < needed;
    const needsReason = failed || lacksApprovals || effect.foreignCommits !== undefined;
    const { refusals = {} } = review;
    const offersApproval =
        caller !== undefined && (needed > 0 || caller.user === caller.name) && !users.includes(caller.name);
    const mergeRefusal =
        refusals.merge ??
        (!isCurrent ? OUTDATED : needsReason && reason.trim() === "" ? "Enter a reason to merge anyway" : undefined);
    const approveRefusal = refusals.approve ?? (isCurrent ? undefined : OUTDATED);
    const reasons = new Set([mergeRefusal, offersApproval && approveRefusal, refusals.resolve, refusals.close]);
    const unless = (refusal: string | undefined) => ({ disabled: action.busy || !!refusal, title: refusal });
    const path = reviewPath(graph, review.id);
    const seen = { ifFrom: effect.fromCommit, ifResolutions: effect.resolutions };
    const merge = () =>
        action.run(() => write("POST", `${path}/merge`, { ...seen, ...(needsReason ? { reason } : {}) }));
    const send = (text: string) =>
        action.run(async () => {
            const body =
                answer === "request-changes"
                    ? { message: text, ifFrom: effect.fromCommit, ifInto: effect.intoCommit }
                    : { reason: text, ifFrom: review.standing ? effect.fromCommit : undefined };
            await write("POST", `${path}/${answer}`, body).catch((error: unknown) => {
                if (isStale(error)) {
                    onStale();
                }
                throw error;
            });
            setAnswer(null);
        });
    return (
        <section className="card merge-card">
            <h2>
                <GitMerge /> Merge into {review.into}
            </h2>
            {review.standing && (
                <Gate tone="muted" icon={<Bot />} title={`The memory of ${review.author}`}>
                    This review covers its branch up to {short(effect.fromCommit)}, and rejecting it removes these
                    changes from the agent's memory.
                </Gate>
            )}
            {review.notAutomatic && (
                <Gate tone="changed" icon={<CircleAlert />} title="Not merged automatically">
                    {review.notAutomatic}
                </Gate>
            )}
            {review.approvals && <ApprovalGate {...review.approvals} />}
            {effect.stale && effect.stale.summary !== review.notAutomatic && (
                <Gate tone="changed" icon={<CircleAlert />} title="Stale changes">
                    {effect.stale.summary}
                </Gate>
            )}
            <Gates effect={effect} into={review.into} isCurrent={isCurrent} />
            {needsReason && !refusals.merge && (
                <label className="reason">
                    Reason to merge{" "}
                    {failed
                        ? "although a check fails"
                        : lacksApprovals
                          ? "without the approvals"
                          : "the commits of others"}
                    <input
                        value={reason}
                        maxLength={1000}
                        onChange={(event) => setReason(event.target.value)}
                        placeholder="The commit records it"
                    />
                </label>
            )}
            {answer === null ? (
                <div className="merge-actions" onClickCapture={dropSecondClick}>
                    <Button primary {...unless(mergeRefusal)} onClick={() => void merge()}>
                        {action.busy ? "Working …" : mergeText(effect, changes)}
                    </Button>
                    {offersApproval && (
                        <Button
                            {...unless(approveRefusal)}
                            onClick={() => void action.run(() => write("POST", `${path}/approve`, seen))}
                        >
                            Approve
                        </Button>
                    )}
                    <Button {...unless(refusals.resolve)} onClick={() => setAnswer("request-changes")}>
                        Request changes
                    </Button>
                    <Button {...unless(refusals.close)} onClick={() => setAnswer("close")}>
                        Reject
                    </Button>
                    {[...reasons].map(
                        (text) =>
                            text && (
                                <p key={text} className="refusal">
                                    {text}
                                </p>
                            ),
                    )}
                </div>
            ) : (
                <AnswerForm
                    answer={answer}
                    author={review.author}
                    busy={action.busy}
                    onCancel={() => setAnswer(null)}
                    onSend={(text) => void send(text)}
                />
            )}
            {action.status}
        </section>
    );
}

/** A busy server leaves the effect out. */
export function NoEffectCard({ review }: { review: Review }) {
    return (
        <section className="card merge-card">
            <h2>
                <GitMerge /> Merge into {review.into}
            </h2>
            <Gate tone="changed" icon={<CircleAlert />} title="The server is too busy to compute the merge">
                The page asks again.
            </Gate>
        </section>
    );
}

/** The end of a review, and the way back. */
export function EndCard({ graph, review }: { graph: string; review: Review }) {
    const action = useAction();
    const undo = () =>
        action.run(async () => {
            const opened = await write<Review>("POST", `${reviewPath(graph, review.id)}/undo`);
            go({ view: "review", graph, id: opened.id });
        });
    const merged = review.state === "merged";
    const open = useOpenReviews(graph).data;
    const waiting = open?.filter((each) => each.standing && each.state === "open" && each.id !== review.id);
    const next = review.standing && (waiting?.find((each) => each.from === review.from) ?? waiting?.at(-1));
    return (
        <section className="card merge-card">
            <h2>
                <GitMerge /> {merged ? `Merged into ${review.into}` : "Closed without a merge"}
            </h2>
            <Gate
                tone={merged ? "added" : "muted"}
                icon={merged ? <CircleCheck /> : <CircleAlert />}
                title={
                    <>
                        by {review.endedBy}
                        {review.endedAt && (
                            <>
                                , <Time of={review.endedAt} />
                            </>
                        )}
                    </>
                }
            >
                {review.merged && (
                    <Link to={{ view: "query", graph, at: review.merged }}>
                        <code>{review.merged}</code>
                    </Link>
                )}
            </Gate>
            {review.approvals && <ApprovalGate {...review.approvals} />}
            {review.undoing ? (
                <div className="merge-actions" onClickCapture={dropSecondClick}>
                    <Link className="button" to={{ view: "review", graph, id: review.undoing }}>
                        <Undo2 /> Open the undo, #{review.undoing}
                    </Link>
                </div>
            ) : (
                review.merged && (
                    <div className="merge-actions" onClickCapture={dropSecondClick}>
                        <Button
                            disabled={action.busy || !!review.refusals?.undo}
                            onClick={() => void undo()}
                            title="Opens a review that reverts to the state before"
                        >
                            <Undo2 /> Undo
                        </Button>
                        {review.refusals?.undo && <p className="refusal">{review.refusals.undo}</p>}
                    </div>
                )
            )}
            {next && (
                <div className="merge-actions" onClickCapture={dropSecondClick}>
                    <Link className="button primary" to={{ view: "review", graph, id: next.id }}>
                        Next review: #{next.id}
                    </Link>
                </div>
            )}
            {action.status}
        </section>
    );
}
