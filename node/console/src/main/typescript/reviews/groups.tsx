/** The changes of a review in groups, of which a reviewer can leave some out. */
import { type FormEvent, useState } from "react";
import type { Change, ChangeGroup, Diff, LeaveOutResult, Review, ReviewEntry } from "../base/api";
import { count, plural } from "../base/format";
import { Button, Failure, Time } from "../base/parts";
import { newKey, request } from "../base/request";
import { Dialog } from "../dialog";
import { CHANGES, type Seen, changesPath, isStale, reviewPath, useGroupRows } from "./data";
import { Entries, EntryTexts } from "./entries";
import { ChangeRow, LeaveOutButton, type RowOptions, Sign } from "./row";
import { ChangeTable, ROWS_MIN, tableKey } from "./table";

/** Splits a list by a key, in the order in which the keys first occur. */
function partition<T>(all: T[], key: (each: T) => string): [string, T[]][] {
    const parts = new Map<string, T[]>();
    all.forEach((each) => parts.get(key(each))?.push(each) ?? parts.set(key(each), [each]));
    return [...parts];
}

/** The node gives each of many values a line of its own, for a terminal. */
const joined = (values: string[]): string[] =>
    values.join("\n").replaceAll(":\n  ", ": ").replaceAll("\n  ", ", ").split("\n");

function Group({ group, seen, options }: { group: ChangeGroup; seen: Seen; options: RowOptions }) {
    const { id, op, many, recreated, title, samples } = group;
    const [isClicked, setClicked] = useState(false);
    // a table that fits on one page says more than the distinct values of its columns
    const isOpen = isClicked || (many && !recreated && samples.length < group.rows && group.rows <= CHANGES);
    const all = useGroupRows(seen, id, isOpen);
    const rows = all.data?.pages.flatMap((page) => page.changes) ?? samples;
    const left = group.rows - rows.length;
    const more = left > 0 && (
        <Button
            small
            data-row
            className="more-rows"
            onClick={() => (isOpen ? void all.fetchNextPage({ cancelRefetch: false }) : setClicked(true))}
        >
            {all.isFetching ? "Reading …" : rows.length === 0 ? "Show them" : `Show ${count(left)} more`}
        </Button>
    );
    return (
        <div className="change-group">
            {many && (
                <div className="change-row">
                    <Sign op={op} />
                    <div className="change-head">
                        {recreated ? <span className="muted">{title}</span> : <b>{title}</b>}
                        {rows.length === 0 && more}
                    </div>
                    {options.leaveOut && <LeaveOutButton what={title!} onClick={() => options.leaveOut!(id, title!)} />}
                </div>
            )}
            {many
                ? partition(rows, tableKey).map(([key, changes]) => (
                      <ChangeTable key={key} changes={changes} options={options} />
                  ))
                : rows.map((change, index) => (
                      <ChangeRow
                          key={change.view.id}
                          change={change}
                          options={options}
                          group={index === 0 && title ? { id, title } : undefined}
                      />
                  ))}
            {left > 0 && group.values.length > 0 && <Lines of={joined(group.values)} total={0} />}
            {rows.length > 0 && more}
            {all.error && <Failure error={all.error} />}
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
    entry: ReviewEntry | undefined;
}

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
    const [dependents, setDependents] = useState<LeaveOutResult | null>(null);
    const [error, setError] = useState<Error | null>(null);
    const { id, what, entry } = chosen;
    const send = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget, (event.nativeEvent as SubmitEvent).submitter);
        const [reason, erase] = [form.get("reason"), form.has("erase")];
        const body = { ids: [id], ifFrom: seen.fromCommit, reason, withDependents: dependents !== null, erase };
        const path = `${reviewPath(seen.graph, seen.review)}/leave-out`;
        const result = await request<LeaveOutResult>("POST", path, { body, key: newKey() });
        if (result.commit) {
            onClose();
            onCommitted();
        } else {
            setDependents(result);
        }
    };
    const fail = (failure: Error) => {
        setError(failure);
        if (isStale(failure)) {
            onCommitted();
        }
    };
    // a second attempt would be about a text that the dialog does not show
    if (isStale(error)) {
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
        <Dialog label="Leave out" className="form-dialog" onClose={onClose}>
            <form onSubmit={(event) => void send(event).catch(fail)}>
                <h2>Leave out {entry ? "this change" : what}</h2>
                {entry && (
                    <div className="chosen-entry">
                        <EntryTexts of={entry} />
                    </div>
                )}
                <label htmlFor="leave-out-reason">Why? {author} reads this.</label>
                <input id="leave-out-reason" name="reason" maxLength={2000} autoFocus />
                {dependents && (
                    <div role="alert">
                        <p>{plural(dependents.dependents, "other change")} cannot stay without it:</p>
                        <Lines of={dependents.changes} total={unlisted(dependents.changes, dependents.dependents)} />
                    </div>
                )}
                {entry?.kind === "fact" && <p className="muted">{consequence(entry, author)}</p>}
                {error && <Failure error={error} />}
                <div className="row">
                    <Button primary type="submit">
                        {dependents ? `Leave out all ${count(dependents.rows)}` : "Leave out"}
                    </Button>
                    {entry?.erasable && (
                        <Button type="submit" name="erase" className="removed">
                            Leave out and erase
                        </Button>
                    )}
                    <Button onClick={onClose}>Cancel</Button>
                </div>
            </form>
        </Dialog>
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

/** The node lists so many changes. In a memory, one of them can be several rows. */
const LISTED = 100;

const unlisted = (changes: string[], rows: number): number =>
    changes.length === 0 || changes.length >= LISTED ? rows : 0;

const Lines = ({ of, total }: { of: string[]; total: number }) => (
    <ul className="change-lines">
        {of.map((line, index) => (
            <li key={index}>{line}</li>
        ))}
        {total > of.length && <li>… {plural(total - of.length, "row")}</li>}
    </ul>
);

export function Groups({
    groups,
    seen,
    author,
    mayMerge,
    options: given,
}: {
    groups: ChangeGroup[];
    seen: Seen;
    author: string;
    mayMerge: boolean;
    options: RowOptions;
}) {
    const [chosen, setChosen] = useState<Chosen | null>(null);
    const options = {
        ...given,
        whole: async (change: Change) => (await request<Diff>("GET", changesPath(seen, change.view.id))).changes[0]!,
        leaveOut: mayMerge
            ? (id: string, what: string) => setChosen({ id, what, entry: groups.find((each) => each.id === id)?.entry })
            : undefined,
    };
    // the button that had the focus goes with its row
    const onCommitted = () => {
        document.querySelector<HTMLElement>("#changes .chip")?.focus({ preventScroll: true });
        given.onCommitted();
    };
    return (
        <>
            <PlainGroups groups={groups.filter((group) => !group.entry)} seen={seen} options={options} />
            <Entries groups={groups.filter((group) => group.entry)} leaveOut={options.leaveOut} />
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

export const LeftOutSection = ({ review }: { review: Review }) =>
    review.leftOut && (
        <section>
            <h2>Left out</h2>
            {review.leftOut.map(({ commit, actor, at, reason, rows, changes }) => (
                <div key={commit} className="left-out">
                    <p>
                        <b>{actor}</b> {reason}{" "}
                        <span className="muted">
                            <Time of={at} />
                        </span>
                    </p>
                    <Lines of={changes} total={unlisted(changes, rows)} />
                </div>
            ))}
        </section>
    );
