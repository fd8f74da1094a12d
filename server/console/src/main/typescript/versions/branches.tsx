/** The branches of a graph as a tree, with what each has that its parent lacks. */
import { type CSSProperties, useState } from "react";
import { useQuery } from "@tanstack/react-query";
import {
    ArrowDown,
    ChevronDown,
    ChevronRight,
    CornerDownRight,
    GitPullRequestArrow,
    History,
    Lock,
    Plus,
    SquareTerminal,
    Table2,
} from "lucide-react";
import type { Branch, Review, TreeEntry } from "hedgerow-client/api";
import { branchPath, get, graphPath, useBranch, useBranches, useCaller, useMay } from "../base/data";
import { dayAndTime, count, plural } from "../base/format";
import { Button, Chip, Link, Loaded, Time } from "../base/parts";
import { write } from "../base/write";
import { DialogButton, Field, FormButton, typed } from "../form";
import { Page } from "../frame";
import { useOpenReviews } from "../reviews/data";
import { ReviewForm } from "../reviews/list";
import { COUNTED, DeleteButtons } from "./deletion";
import { Difference } from "./difference";
import { ProtectionButtons } from "./protection";
import { Rules } from "./rules";
import { TagList } from "./tags";

/** The rows that are shown at first. Each asks the server for its details. */
const PAGE = 50;

interface BranchOptions {
    graph: string;
    entry: TreeEntry;
    branches: TreeEntry[];
    /** Those that ask for its merge, and have not ended. */
    reviews: Review[];
}

/** @param listed what the row has read, until the newest state arrives */
function BranchDetails({ graph, entry, listed, branches, reviews }: BranchOptions & { listed: Branch }) {
    const { name, parent } = entry;
    const branch = useBranch(graph, name).data ?? listed;
    const mayFork = branch.may.includes("fork");
    const [chosen, setOther] = useState<string>();
    const other = chosen ?? parent ?? "";
    return (
        <div className="version-details">
            <div className="row">
                {reviews.map(({ id, into }) => (
                    <Link key={id} to={{ view: "review", graph, id }} className="button small">
                        <GitPullRequestArrow /> Open the review for {into}
                    </Link>
                ))}
                {parent && mayFork && branch.ahead > 0 && !reviews.some((each) => each.into === parent) && (
                    <DialogButton
                        small
                        label={
                            <>
                                <GitPullRequestArrow /> Review
                            </>
                        }
                    >
                        {(onClose) => <ReviewForm graph={graph} from={name} into={parent} onClose={onClose} />}
                    </DialogButton>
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
                {branch.may.includes("protect") && <ProtectionButtons branch={branch} />}
                {parent && branch.may.includes("write") && <DeleteButtons branch={branch} branches={branches} />}
            </div>
            {branches.length > 1 && (
                <label className="compare">
                    Its changes since it diverged from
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
            {other && <Difference key={`${other} ${branch.commit}`} graph={graph} from={other} to={name} diverged />}
        </div>
    );
}

const commits = (number: number): string => (number < COUNTED ? count(number) : "99+");

interface RowOptions extends BranchOptions {
    above: TreeEntry | undefined;
    /** Whether it is in the tree, and not among the matches of a filter. */
    isPlaced: boolean;
    isFolded: boolean;
    onFold: () => void;
}

function BranchItem({ above, isPlaced, isFolded, onFold, ...options }: RowOptions) {
    const { graph, entry } = options;
    const { name, parent, descendants, depth, protected: isProtected } = entry;
    // The heads are in the key, so a commit on one branch does not read all rows again.
    const { data: branch } = useQuery({
        queryKey: ["branch-row", graph, name, entry.commit, isProtected, parent, above?.commit],
        queryFn: ({ signal }) => get<Branch>(branchPath(graph, name), signal),
    });
    const { ahead = 0, behind = 0, approvals = 0, last, lastOperation, expiresAt, deleteOnMerge } = branch ?? {};
    const indent = isPlaced ? entry.indent : 0;
    const [open, setOpen] = useState(false);
    return (
        <div className="version branch" style={{ "--indent": indent } as CSSProperties}>
            {isPlaced && descendants > 0 && (
                <button
                    type="button"
                    className="icon"
                    aria-expanded={!isFolded}
                    aria-label={`Forks of ${name}`}
                    onClick={onFold}
                >
                    {isFolded ? <ChevronRight /> : <ChevronDown />}
                </button>
            )}
            <details className="version" open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
                <summary data-row className="list-row branch-row">
                    <span className="branch-name" title={parent && `Forked from ${parent}, at depth ${count(depth)}`}>
                        {isPlaced && above && (above.indent === entry.indent ? <ArrowDown /> : <CornerDownRight />)}
                        <b>{name}</b>
                        {descendants > 0 && (isFolded || !isPlaced) && (
                            <span className="muted">+{count(descendants)}</span>
                        )}
                    </span>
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
                        {branch && parent && ahead === 0 && behind === 0 && <Chip>same as {parent}</Chip>}
                        {expiresAt && <Chip title="Unless it gets a commit">expires {dayAndTime(expiresAt)}</Chip>}
                        {deleteOnMerge && <Chip>ends with its merge</Chip>}
                    </span>
                    {options.reviews.length === 0 ? (
                        <span className="muted ellipsis">
                            {branch && (last?.message || last?.summary || "No message")}
                        </span>
                    ) : (
                        <span className="branch-reviews">
                            {options.reviews.map(({ id, state, title }) => (
                                <span key={id} className="ellipsis" title={title}>
                                    <Chip tone={state === "open" ? "info" : "warn"}>
                                        <GitPullRequestArrow /> {state === "open" ? "in review" : "changes requested"}
                                    </Chip>{" "}
                                    <bdi>{title}</bdi>
                                </span>
                            ))}
                        </span>
                    )}
                    <span className="muted ellipsis">{last?.actor}</span>
                    <span className="muted time">{last && <Time of={last.at} />}</span>
                </summary>
                {open && branch && <BranchDetails {...options} listed={branch} />}
            </details>
        </div>
    );
}

function NewBranch({ graph, branches }: { graph: string; branches: TreeEntry[] }) {
    const prefix = useCaller().data?.branches ?? "";
    return (
        useMay(graph, "main", "fork") && (
            <FormButton
                label={
                    <>
                        <Plus /> New branch
                    </>
                }
                title="New branch"
                submit="Create"
                onSubmit={(form) =>
                    write("POST", `${graphPath(graph)}/branches`, { name: typed(form, "name"), from: form.get("from") })
                }
            >
                <Field label="Name" name="name" required maxLength={100} defaultValue={prefix} />
                <label htmlFor="branch-from">Begins with the rows of</label>
                <select id="branch-from" name="from" defaultValue="main">
                    {branches.map((each) => (
                        <option key={each.name}>{each.name}</option>
                    ))}
                </select>
            </FormButton>
        )
    );
}

/** The entries that are not below a folded one. */
function unfolded(all: TreeEntry[], folded: ReadonlySet<string>): TreeEntry[] {
    const found: TreeEntry[] = [];
    for (let i = 0; i < all.length; i++) {
        found.push(all[i]!);
        i += folded.has(all[i]!.name) ? all[i]!.descendants : 0;
    }
    return found;
}

function Tree({ graph, all, filter }: { graph: string; all: TreeEntry[]; filter: string }) {
    const reviews = useOpenReviews(graph).data ?? [];
    const [limit, setLimit] = useState(PAGE);
    // A tree that does not fit begins with the forks of main, so that one long line hides no other.
    const [folded, setFolded] = useState<ReadonlySet<string>>(
        () => new Set(all.filter((each) => all.length > PAGE && each.depth === 1).map((each) => each.name)),
    );
    const byName = new Map(all.map((each) => [each.name, each]));
    const rows = filter ? all.filter((each) => each.name.toLowerCase().includes(filter)) : unfolded(all, folded);
    const fold = (name: string) => {
        const next = new Set(folded);
        if (!next.delete(name)) {
            next.add(name);
        }
        setFolded(next);
    };
    return (
        <>
            <div className="list">
                {rows.slice(0, limit).map((each) => (
                    <BranchItem
                        key={each.name}
                        graph={graph}
                        entry={each}
                        branches={all}
                        reviews={reviews.filter(({ from }) => from === each.name)}
                        above={byName.get(each.parent ?? "")}
                        isPlaced={!filter}
                        isFolded={folded.has(each.name)}
                        onFold={() => fold(each.name)}
                    />
                ))}
                {rows.length === 0 && <p className="empty">No branch has this name.</p>}
            </div>
            {rows.length > limit && (
                <div className="row more-branches">
                    <Button small onClick={() => setLimit(limit + PAGE)}>
                        Show more
                    </Button>
                    <span className="muted">{`${count(limit)} of ${count(rows.length)}`}</span>
                </div>
            )}
        </>
    );
}

export default function BranchesView({ graph }: { graph: string }) {
    const branches = useBranches(graph);
    const all = branches.data?.branches ?? [];
    const [filter, setFilter] = useState("");
    const actions = (
        <>
            {(all.length > PAGE || filter) && (
                <input
                    className="filter"
                    aria-label="Find a branch"
                    placeholder={`Find among ${count(all.length)}`}
                    value={filter}
                    onChange={(event) => setFilter(event.target.value)}
                />
            )}
            <NewBranch graph={graph} branches={all} />
        </>
    );
    return (
        <Page title="Branches" actions={actions}>
            <Loaded of={branches}>
                {(tree) => <Tree key={tree.graph} graph={graph} all={all} filter={filter.trim().toLowerCase()} />}
            </Loaded>
            <Rules graph={graph} />
            <TagList graph={graph} />
        </Page>
    );
}
