/** The changes of a review in groups, of which a reviewer can leave some out. */
import { useEffect, useState } from "react";
import type {
    Change,
    ChangeGroup,
    ChangeOutline,
    Diff,
    LeaveOutResult,
    Review,
    ReviewEntry,
} from "hedgerow-client/api";
import { STAY } from "../base/action";
import { count, plural } from "../base/format";
import { Button, Failure } from "../base/parts";
import { request } from "../base/request";
import { write } from "../base/write";
import { Dialog } from "../dialog";
import { Field, FormDialog } from "../form";
import { ColumnSummaries } from "./columns";
import { CHANGES, type Seen, changesPath, isStale, reviewPath, useGroupRows } from "./data";
import { Entries, EntryTexts } from "./entries";
import { ChangeRow, Comments, Ends, RowActions, type RowOptions, Sign, commentsOn } from "./row";
import { StepGroups } from "./steps";
import { ChangeTable, ROWS_MIN, tableKey } from "./table";
import { CommentForm, type Topic } from "./timeline";

/** Splits a list by a key, in the order in which the keys first occur. */
function partition<T>(all: T[], key: (each: T) => string): [string, T[]][] {
    const parts = new Map<string, T[]>();
    all.forEach((each) => parts.get(key(each))?.push(each) ?? parts.set(key(each), [each]));
    return [...parts];
}

/** The samples of a group, or one page of its rows, with the buttons that lead to the others. */
function usePage(group: ChangeGroup, seen: Seen) {
    const { id, many, recreated, samples } = group;
    const [chosen, setChosen] = useState<number | null>(null);
    const isOpen = chosen !== null || (many && !recreated && samples.length < group.rows && group.rows <= CHANGES);
    const { data, error, hasNextPage, isFetching, fetchNextPage } = useGroupRows(seen, id, isOpen);
    const pages = data?.pages ?? [];
    // After a leave-out, this also returns to the page that the reviewer was reading.
    useEffect(() => {
        if (hasNextPage && !isFetching && !error && pages.length <= (chosen ?? 0)) {
            void fetchNextPage({ cancelRefetch: false });
        }
    });
    const index = Math.min(chosen ?? 0, pages.length - 1);
    const rows = pages[index]?.changes ?? samples;
    const skipped = pages.slice(0, index).reduce((sum, page) => sum + page.changes.length, 0);
    const pager = rows.length < group.rows && (
        <div className="group-pager">
            {(data || (many && !recreated)) && (
                <span className="muted">
                    Rows {count(skipped + 1)}–{count(skipped + rows.length)} of {count(group.rows)}
                </span>
            )}
            {data && (
                <Button small disabled={index === 0} onClick={() => setChosen(index - 1)}>
                    Previous
                </Button>
            )}
            <Button small data-row disabled={data && !pages[index]!.next} onClick={() => setChosen(index + 1)}>
                {data ? "Next" : isFetching ? "Loading …" : many ? "Browse all" : "Show relationships"}
            </Button>
        </div>
    );
    return { rows, pager, error };
}

function Group({ group, seen, options: given }: { group: ChangeGroup; seen: Seen; options: RowOptions }) {
    const { id, op, many, moved, recreated, title } = group;
    const { rows, pager, error } = usePage(group, seen);
    const { leaveOut } = given;
    const options = { ...given, leaveOut: leaveOut && ((row: string, what: string) => leaveOut(row, what, moved)) };
    const summary = <ColumnSummaries {...{ group, seen, options }} />;
    return (
        <div className="change-group">
            {(many || moved) && (
                <div className="change-row">
                    <Sign op={op} />
                    <div className="change-head">
                        {recreated ? <span className="muted">{title}</span> : <b>{title}</b>}
                    </div>
                    <RowActions id={id} what={title!} options={given} />
                    <Comments of={commentsOn(options, id)} />
                </div>
            )}
            {many ? (
                <>
                    {summary}
                    {pager}
                    {partition(rows, moved ? () => id : tableKey).map(([key, changes]) => (
                        <ChangeTable key={key} changes={changes} options={options} isSummarized />
                    ))}
                </>
            ) : (
                <>
                    {rows.map((change) => (
                        <ChangeRow
                            key={change.view.id}
                            change={change}
                            options={options}
                            group={change.view.nodes.length === 1 && title ? { id, title } : undefined}
                        />
                    ))}
                    {pager && summary}
                    {pager}
                </>
            )}
            {error && <Failure error={error} />}
        </div>
    );
}

const DONE = { insert: "created", update: "changed", delete: "deleted" };

/** The groups that are single rows of one label share a table. */
function PlainGroups({ groups, seen, options }: { groups: ChangeGroup[]; seen: Seen; options: RowOptions }) {
    return partition(groups, ({ id, title, samples }) => (title ? id : tableKey(samples[0]!))).map(([key, alike]) =>
        alike.length < ROWS_MIN ? (
            alike.map((group) => <Group key={group.id} group={group} seen={seen} options={options} />)
        ) : (
            <div key={key} className="change-group">
                <div className="change-row">
                    <Sign op={alike[0]!.op} />
                    <b className="change-head">
                        <bdi>{`${alike[0]!.samples[0]!.view.label} ${DONE[alike[0]!.op]}`}</bdi>
                    </b>
                </div>
                <ChangeTable changes={alike.flatMap((group) => group.samples)} options={options} />
            </div>
        ),
    );
}

interface Chosen {
    id: string;
    what: string;
    isHalfOfMove: boolean;
    entry: ReviewEntry | undefined;
}

/** @param selectable whether each row has a checkbox that adds its id to the form */
const Outlines = ({ of, total, selectable }: { of: ChangeOutline[]; total: number; selectable?: boolean }) => (
    <ul className="outlines" tabIndex={0}>
        {of.map(({ id, op, label, nodes }) => (
            <li key={id}>
                <label className="change-head">
                    {selectable && <input type="checkbox" name="also" value={id} />}
                    <Sign op={op} />
                    <span>
                        <Ends of={nodes} /> {nodes.length > 1 && <bdi className="muted">{label}</bdi>}
                    </span>
                </label>
            </li>
        ))}
        {total > of.length && <li className="muted">and {count(total - of.length)} more</li>}
    </ul>
);

function LeaveOutDialog({
    seen,
    author,
    chosen,
    onClose,
    onCommitted,
}: {
    seen: Seen;
    author: string;
    chosen: Chosen;
    onClose: () => void;
    onCommitted: () => void;
}) {
    const [ids, setIds] = useState([chosen.id]);
    const [warning, setWarning] = useState<LeaveOutResult | null>(null);
    const [isOutdated, setOutdated] = useState(false);
    const { what, entry, isHalfOfMove } = chosen;
    const send = async (form: FormData) => {
        const [reason, erase] = [form.get("reason"), form.has("erase")];
        const added = form.getAll("also") as string[];
        // Added rows can have dependents and counterparts that the reviewer has not seen yet.
        const isConfirmed = warning !== null && added.length === 0;
        const body = {
            ids: [...ids, ...added],
            ifFrom: seen.fromCommit,
            reason,
            erase,
            withDependents: isConfirmed && !form.has("half"),
            splitMoves: isConfirmed,
        };
        const path = `${reviewPath(seen.graph, seen.review)}/leave-out`;
        const result = await write<LeaveOutResult>("POST", path, body).catch((error: unknown) => {
            if (isStale(error)) {
                setOutdated(true);
                onCommitted();
            }
            throw error;
        });
        if (result.commit) {
            onClose();
            return onCommitted();
        }
        setIds(body.ids);
        setWarning(result);
        return STAY;
    };
    // a second attempt would be about a text that the dialog does not show
    if (isOutdated) {
        return (
            <Dialog label="Leave out" className="form-dialog" onClose={onClose}>
                <form method="dialog">
                    <h2>Nothing was left out</h2>
                    <p role="alert">The review has changed since you read it. The page now shows its new state.</p>
                    <div className="row">
                        <Button primary type="submit" autoFocus>
                            Read it again
                        </Button>
                    </div>
                </form>
            </Dialog>
        );
    }
    return (
        <FormDialog
            title={`Leave out ${entry ? "this change" : what}`}
            submit={warning && warning.rows > 1 ? `Leave out all ${count(warning.rows)}` : "Leave out"}
            buttons={
                <>
                    {isHalfOfMove && warning?.dependents === 1 && (
                        <Button type="submit" name="half">
                            Only this half
                        </Button>
                    )}
                    {entry?.erasable && (
                        <Button type="submit" name="erase" className="removed">
                            Leave out and erase
                        </Button>
                    )}
                </>
            }
            onSubmit={send}
            onClose={onClose}
        >
            {entry && (
                <div className="chosen-entry">
                    <EntryTexts of={entry} />
                </div>
            )}
            <Field label={`Why? ${author} reads this.`} name="reason" maxLength={2000} />
            {warning && warning.dependents > 0 && (
                <div role="alert">
                    <p>
                        {isHalfOfMove && "This is half of a move. "}
                        {plural(warning.dependents, "other change")} will be left out with it:
                    </p>
                    <Outlines of={warning.changes} total={warning.dependents} />
                </div>
            )}
            {warning && warning.counterpartCount > 0 && (
                <div role="alert">
                    <p>
                        This may be half of a moved relationship, so a node could end up with both relationships or
                        neither. Select any of these to leave them out too:
                    </p>
                    <Outlines of={warning.counterparts} total={warning.counterpartCount} selectable />
                </div>
            )}
            {entry?.kind === "fact" && <p className="muted">{consequence(entry, author)}</p>}
        </FormDialog>
    );
}

function consequence({ text, before, erasable }: ReviewEntry, author: string): string {
    if (text === undefined) {
        return `The fact stays, and ${author} recalls it again.`;
    }
    if (before.length > 0) {
        return "The old text returns. The refused text stays in the history of the branch.";
    }
    return `The history of the branch keeps what is left out.${
        erasable ? " Erasing also removes the fact from all commits and files. That is permanent." : ""
    }`;
}

/** @param selectionRefusal why no row can be left out or commented on */
export function Groups({
    groups,
    seen,
    review,
    selectionRefusal,
    options: given,
}: {
    groups: ChangeGroup[];
    seen: Seen;
    review: Review;
    selectionRefusal: string | undefined;
    options: RowOptions;
}) {
    const { author, endedAt, refusals = {} } = review;
    const offersLeaveOut = !endedAt && !seen.since && !refusals.resolve;
    const leaveOutRefusal = offersLeaveOut ? (refusals.leaveOut ?? selectionRefusal) : undefined;
    const [topic, setTopic] = useState<Topic | null>(null);
    const [chosen, setChosen] = useState<Chosen | null>(null);
    const options = {
        ...given,
        comments: (review.timeline ?? [])
            .filter(({ change, text }) => change && text)
            .map((each) => ({ ...each, isEarlier: each.commit !== seen.fromCommit })),
        whole: async (change: Change) => (await request<Diff>("GET", changesPath(seen, change.view.id))).changes[0]!,
        comment:
            refusals.comment || selectionRefusal ? undefined : (id: string, what: string) => setTopic({ id, what }),
        leaveOutRefusal,
        leaveOut:
            offersLeaveOut && !leaveOutRefusal
                ? (id: string, what: string, isHalfOfMove = false) =>
                      setChosen({ id, what, isHalfOfMove, entry: groups.find((each) => each.id === id)?.entry })
                : undefined,
    };
    // the button that had the focus goes with its row
    const onCommitted = () => {
        document.querySelector<HTMLElement>("#changes .chip")?.focus({ preventScroll: true });
        given.onCommitted();
    };
    return (
        <>
            {leaveOutRefusal && <p className="refusal">{leaveOutRefusal}</p>}
            {/* An open review has its resolutions beside their conflicts. */}
            <StepGroups groups={groups.filter(({ kind }) => endedAt || kind !== "resolution")} />
            <PlainGroups
                groups={groups.filter(({ kind, entry }) => kind === "rows" && !entry)}
                seen={seen}
                options={options}
            />
            <Entries groups={groups.filter((group) => group.entry)} options={options} />
            {topic && (
                <Dialog label="Comment" className="form-dialog" onClose={() => setTopic(null)}>
                    <CommentForm
                        review={review}
                        seen={endedAt ? undefined : seen}
                        topic={topic}
                        onClose={() => setTopic(null)}
                    />
                </Dialog>
            )}
            {chosen && (
                <LeaveOutDialog
                    {...{ seen, author, chosen }}
                    onClose={() => setChosen(null)}
                    onCommitted={() => setTimeout(onCommitted)}
                />
            )}
        </>
    );
}
