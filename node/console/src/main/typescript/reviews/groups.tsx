/** The changes of a review in groups, of which a reviewer can leave some out. */
import { type FormEvent, useState } from "react";
import type { Change, ChangeGroup, Diff, LeaveOutResult, Review } from "../base/api";
import { count, plural } from "../base/format";
import { Button, Failure, Time } from "../base/parts";
import { newKey, request } from "../base/request";
import { Dialog } from "../dialog";
import { type Seen, changesPath, reviewPath, useGroupRows } from "./data";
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

function LeaveOutDialog({
    seen,
    author,
    chosen,
    onClose,
    onCommitted,
}: {
    seen: Seen;
    author: string;
    chosen: { id: string; what: string };
    onClose: () => void;
    onCommitted: () => void;
}) {
    const [dependents, setDependents] = useState<LeaveOutResult | null>(null);
    const [error, setError] = useState<Error | null>(null);
    const send = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        const reason = new FormData(event.currentTarget).get("reason");
        const body = { ids: [chosen.id], ifFrom: seen.fromCommit, reason, withDependents: dependents !== null };
        const path = `${reviewPath(seen.graph, seen.review)}/leave-out`;
        const result = await request<LeaveOutResult>("POST", path, { body, key: newKey() });
        if (result.commit) {
            onClose();
            onCommitted();
        } else {
            setDependents(result);
        }
    };
    return (
        <Dialog label="Leave out" className="form-dialog" onClose={onClose}>
            <form onSubmit={(event) => void send(event).catch(setError)}>
                <h2>Leave out {chosen.what}</h2>
                <label htmlFor="leave-out-reason">Why? {author} reads this.</label>
                <input id="leave-out-reason" name="reason" maxLength={2000} autoFocus />
                {dependents && (
                    <div role="alert">
                        <p>{plural(dependents.dependents, "other change")} cannot stay without it:</p>
                        <Lines of={dependents.changes} total={dependents.dependents} />
                    </div>
                )}
                {error && <Failure error={error} />}
                <div className="row">
                    <Button primary type="submit">
                        {dependents ? `Leave out all ${count(dependents.rows)}` : "Leave out"}
                    </Button>
                    <Button onClick={onClose}>Cancel</Button>
                </div>
            </form>
        </Dialog>
    );
}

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
    const [chosen, setChosen] = useState<{ id: string; what: string } | null>(null);
    const options = {
        ...given,
        whole: async (change: Change) => (await request<Diff>("GET", changesPath(seen, change.view!.id))).changes[0]!,
        leaveOut: mayMerge ? (id: string, what: string) => setChosen({ id, what }) : undefined,
    };
    // the button that had the focus goes with its row
    const onCommitted = () => {
        document.querySelector<HTMLElement>("#changes .chip")?.focus();
        given.onCommitted();
    };
    return (
        <>
            {groups.map((group) => (
                <Group key={group.id} group={group} seen={seen} options={options} />
            ))}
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
                    <Lines of={changes} total={rows} />
                </div>
            ))}
        </section>
    );
