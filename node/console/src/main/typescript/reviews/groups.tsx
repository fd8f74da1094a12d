/** The changes of a review in groups, of which a reviewer can leave some out. */
import { type FormEvent, useState } from "react";
import type { Change, ChangeGroup, Diff, LeaveOutResult, Review, ReviewEntry } from "../base/api";
import { count, plural } from "../base/format";
import { Button, Failure, Time } from "../base/parts";
import { newKey, request } from "../base/request";
import { Dialog } from "../dialog";
import { type Seen, changesPath, isStale, reviewPath, useGroupRows } from "./data";
import { Entries, EntryTexts } from "./entries";
import { ChangeRow, LeaveOutButton, type RowOptions, Sign } from "./row";

function Group({ group, seen, options }: { group: ChangeGroup; seen: Seen; options: RowOptions }) {
    const { id, op, many, title, samples } = group;
    const [isOpen, setOpen] = useState(false);
    const all = useGroupRows(seen, id, isOpen);
    const rows = all.data?.pages.flatMap((page) => page.changes) ?? samples;
    const left = group.rows - rows.length;
    return (
        <div className="change-group">
            {many && (
                <div className="change-row">
                    <Sign op={op} />
                    <b className="change-head">{title}</b>
                    {options.leaveOut && <LeaveOutButton what={title!} onClick={() => options.leaveOut!(id, title!)} />}
                </div>
            )}
            {rows.map((change, index) => (
                <ChangeRow
                    key={change.view!.id}
                    change={change}
                    options={options}
                    group={index === 0 && !many && title ? { id, title } : undefined}
                />
            ))}
            {left > 0 && group.values.length > 0 && <Lines of={group.values} total={0} />}
            {left > 0 && (
                <Button
                    small
                    data-row
                    className="more-rows"
                    onClick={() => (isOpen ? void all.fetchNextPage({ cancelRefetch: false }) : setOpen(true))}
                >
                    {all.isFetching ? "Reading …" : `Show ${count(left)} more`}
                </Button>
            )}
            {all.error && <Failure error={all.error} />}
        </div>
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
        whole: async (change: Change) => (await request<Diff>("GET", changesPath(seen, change.view!.id))).changes[0]!,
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
            {groups.map(
                (group) => !group.entry && <Group key={group.id} group={group} seen={seen} options={options} />,
            )}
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
