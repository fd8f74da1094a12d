/** The branches of a graph, with what each has that its parent lacks. */
import { type FormEvent, useState } from "react";
import { GitPullRequestArrow, History, Lock, LockOpen, Plus, SquareTerminal, Table2, Trash2 } from "lucide-react";
import type { Branch, Review } from "../base/api";
import { client, graphPath, useBranches, useCaller } from "../base/data";
import { dayAndTime, count, plural } from "../base/format";
import { Button, Chip, Failure, Link, Loaded, Time } from "../base/parts";
import { go } from "../base/place";
import { newKey, request } from "../base/request";
import { Dialog } from "../dialog";
import { Page } from "../frame";
import { reviewPath, useReviews } from "../reviews/data";
import { Difference } from "./difference";
import { Rules } from "./rules";
import { TagList } from "./tags";

const branchPath = (graph: string, name: string): string => `${graphPath(graph)}/branches/${encodeURIComponent(name)}`;

interface BranchOptions {
    graph: string;
    branch: Branch;
    branches: Branch[];
    /** Those that ask for its merge, and have not ended. */
    reviews: Review[];
}

function BranchDetails({ graph, branch, branches, reviews }: BranchOptions) {
    const { name } = branch;
    // a branch that starts at a tag can outlive its parent
    const parent = branches.find((each) => each.name === branch.parent)?.name;
    const mayProtect = useCaller().data?.right === "administer";
    const [leaving, setLeaving] = useState(false);
    const [error, setError] = useState<Error | null>(null);
    const [other, setOther] = useState(parent ?? "");
    const act = (work: () => Promise<unknown>) => {
        setError(null);
        work()
            .then(() => client.invalidateQueries())
            .catch(setError);
    };
    const review = async () => {
        const body = { from: name, into: parent!, title: `Merge ${name}` };
        const { id } = await request<{ id: string }>("POST", reviewPath(graph), { body, key: newKey() });
        go({ view: "review", graph, id });
    };
    return (
        <div className="version-details">
            <div className="row">
                {reviews.map(({ id, into }) => (
                    <Link key={id} to={{ view: "review", graph, id }} className="button small">
                        <GitPullRequestArrow /> Open the review for {into}
                    </Link>
                ))}
                {parent && branch.ahead > 0 && !reviews.some((each) => each.into === parent) && (
                    <Button small onClick={() => act(review)}>
                        <GitPullRequestArrow /> Review
                    </Button>
                )}
                <Link to={{ view: "query", graph, at: name }} className="button small">
                    <SquareTerminal /> Query
                </Link>
                <Link to={{ view: "data", graph, at: name }} className="button small">
                    <Table2 /> Data
                </Link>
                <Link to={{ view: "history", graph, at: name }} className="button small">
                    <History /> History
                </Link>
                {mayProtect && (
                    <Button
                        small
                        title="Only merges of reviews change a protected branch"
                        onClick={() =>
                            act(() =>
                                request("PUT", branchPath(graph, name), {
                                    body: { protected: !branch.protected },
                                    key: newKey(),
                                }),
                            )
                        }
                    >
                        {branch.protected ? <LockOpen /> : <Lock />} {branch.protected ? "Unprotect" : "Protect"}
                    </Button>
                )}
                {mayProtect && branch.protected && (
                    <Button
                        small
                        title="Whether authors may merge their own reviews"
                        onClick={() =>
                            act(() =>
                                request("PUT", branchPath(graph, name), {
                                    body: { protected: true, allowSelfMerge: !branch.allowSelfMerge },
                                    key: newKey(),
                                }),
                            )
                        }
                    >
                        {branch.allowSelfMerge ? "Forbid self-merge" : "Allow self-merge"}
                    </Button>
                )}
                {branch.parent && branch.may.includes("write") && (
                    <Button
                        small
                        onBlur={() => setLeaving(false)}
                        onClick={() =>
                            leaving
                                ? act(() => request("DELETE", branchPath(graph, name), { key: newKey() }))
                                : setLeaving(true)
                        }
                    >
                        <Trash2 /> {leaving ? `Delete ${name}?` : "Delete"}
                    </Button>
                )}
            </div>
            {error && <Failure error={error} />}
            {branches.length > 1 && (
                <label className="compare">
                    Compare with
                    <select value={other} onChange={(event) => setOther(event.target.value)}>
                        {!parent && <option value="">no branch</option>}
                        {branches
                            .filter((each) => each.name !== name)
                            .map((each) => (
                                <option key={each.name}>{each.name}</option>
                            ))}
                    </select>
                </label>
            )}
            {other && <Difference key={other} graph={graph} from={other} to={name} />}
        </div>
    );
}

/** The node counts no further. */
const commits = (number: number): string => (number < 100 ? count(number) : "99+");

function BranchItem(options: BranchOptions) {
    const {
        name,
        parent,
        ahead,
        behind,
        last,
        lastOperation,
        expiresAt,
        deleteOnMerge,
        protected: isProtected,
        approvals,
    } = options.branch;
    const [open, setOpen] = useState(false);
    return (
        <details className="version" open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
            <summary data-row className="list-row branch-row">
                <b>{name}</b>
                <span className="states">
                    {isProtected && (
                        <Chip title="Only merges of reviews change it">
                            <Lock /> protected{approvals > 0 && `, ${plural(approvals, "approval")}`}
                        </Chip>
                    )}
                    {lastOperation?.state === "failed" && <Chip tone="bad">{lastOperation.kind} failed</Chip>}
                    {lastOperation && !lastOperation.endedAt && <Chip tone="info">{lastOperation.kind} runs</Chip>}
                    {ahead > 0 && <Chip tone="info">{`${commits(ahead)} ahead`}</Chip>}
                    {behind > 0 && <Chip tone="warn">{`${commits(behind)} behind ${parent}`}</Chip>}
                    {parent && ahead === 0 && behind === 0 && <Chip>same as {parent}</Chip>}
                    {expiresAt && <Chip title="Unless it gets a commit">expires {dayAndTime(expiresAt)}</Chip>}
                    {deleteOnMerge && <Chip>ends with its merge</Chip>}
                </span>
                {options.reviews.length === 0 ? (
                    <span className="muted ellipsis">{last?.message || "No message"}</span>
                ) : (
                    <span className="branch-reviews">
                        {options.reviews.map(({ id, state, title }) => (
                            <span key={id} className="ellipsis" title={title}>
                                <Chip tone={state === "open" ? "info" : "warn"}>
                                    <GitPullRequestArrow /> {state === "open" ? "in review" : "sent back"}
                                </Chip>{" "}
                                <bdi>{title}</bdi>
                            </span>
                        ))}
                    </span>
                )}
                <span className="muted ellipsis">{last?.actor}</span>
                <span className="muted time">{last && <Time of={last.at} />}</span>
            </summary>
            {open && <BranchDetails {...options} />}
        </details>
    );
}

function NewBranch({ graph, branches }: { graph: string; branches: Branch[] }) {
    const prefix = useCaller().data?.branches ?? "";
    const [open, setOpen] = useState(false);
    const [error, setError] = useState<Error | null>(null);
    const create = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        try {
            const body = { name: String(form.get("name")).trim(), from: form.get("from") };
            await request("POST", `${graphPath(graph)}/branches`, { body, key: newKey() });
            await client.invalidateQueries();
            setOpen(false);
        } catch (failure) {
            setError(failure as Error);
        }
    };
    return (
        <>
            <Button onClick={() => setOpen(true)}>
                <Plus /> New branch
            </Button>
            {open && (
                <Dialog label="New branch" className="form-dialog" onClose={() => setOpen(false)}>
                    <form onSubmit={(event) => void create(event)}>
                        <h2>New branch</h2>
                        <label htmlFor="branch-name">Name</label>
                        <input id="branch-name" name="name" required maxLength={100} autoFocus defaultValue={prefix} />
                        <label htmlFor="branch-from">Begins with the rows of</label>
                        <select id="branch-from" name="from" defaultValue="main">
                            {branches.map((each) => (
                                <option key={each.name}>{each.name}</option>
                            ))}
                        </select>
                        {error && <Failure error={error} />}
                        <div className="row">
                            <Button primary type="submit">
                                Create
                            </Button>
                            <Button onClick={() => setOpen(false)}>Cancel</Button>
                        </div>
                    </form>
                </Dialog>
            )}
        </>
    );
}

/** The branch without a parent first, then the last changed ones. */
const order = (one: Branch, other: Branch): number =>
    Number(one.parent !== undefined) - Number(other.parent !== undefined) ||
    Date.parse(other.last?.at ?? "") - Date.parse(one.last?.at ?? "");

export default function BranchesView({ graph }: { graph: string }) {
    const branches = useBranches(graph);
    const reviews = [useReviews(graph, "open"), useReviews(graph, "returned")].flatMap(
        (each) => each.data?.reviews ?? [],
    );
    return (
        <Page title="Branches" actions={<NewBranch graph={graph} branches={branches.data?.branches ?? []} />}>
            <Loaded of={branches}>
                {({ branches: all }) => (
                    <div className="list">
                        {all.toSorted(order).map((each) => (
                            <BranchItem
                                key={each.name}
                                graph={graph}
                                branch={each}
                                branches={all}
                                reviews={reviews.filter(({ from }) => from === each.name)}
                            />
                        ))}
                    </div>
                )}
            </Loaded>
            <Rules graph={graph} />
            <TagList graph={graph} />
        </Page>
    );
}
