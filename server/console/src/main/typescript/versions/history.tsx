/** The commits of a branch, or of all, as a commit graph. Each has its changes. */
import { useState } from "react";
import { useQueries, useQuery } from "@tanstack/react-query";
import { GitBranch, GitCommitHorizontal, GitMerge, SquareTerminal, Table2 } from "lucide-react";
import type { Commit, GraphStorage } from "hedgerow-client/api";
import { get, graphPath, useBranches, useCommits, useMay, useTags } from "../base/data";
import { count, short, totals } from "../base/format";
import { Chip, CopyButton, Link, Loaded, More, Segments, Time } from "../base/parts";
import { go } from "../base/place";
import { Page } from "../frame";
import { bytes } from "../operate/data";
import { MergedBy, author } from "../views/commits";
import { BranchPicker } from "./branch-picker";
import { Difference } from "./difference";
import { LanePicture, type Lanes, lanes, lanesWidth } from "./lanes";
import { PickButton } from "./pick";
import { RevertToButton } from "./revert-to";
import { TagButton, TagChip } from "./tags";

/** Beside the chosen branch, the graph has so many that changed last, with so many commits each. */
const OTHERS = 7;
const OTHER_COMMITS = 50;

interface ItemOptions {
    graph: string;
    /** The chosen branch. */
    branch: string;
    commit: Commit;
    /** A branch whose log has the commit: the chosen one if possible. */
    logged: string;
    isNewest: boolean;
}

const CommitCounts = ({ commit }: { commit: Commit }) => {
    const { inserted, updated, deleted } = totals(commit.counts);
    return (
        <span className="counts mono">
            {inserted > 0 && <span className="added">+{count(inserted)}</span>}
            {updated > 0 && <span className="changed">~{count(updated)}</span>}
            {deleted > 0 && <span className="removed">−{count(deleted)}</span>}
            {commit.converts && <span>including conversions</span>}
        </span>
    );
};

/**
 * The diff of a commit. With a chosen branch, it also offers to revert or to cherry-pick.
 *
 * @param isPage whether it is on the commit's own page
 */
export function CommitDetails({
    graph,
    branch,
    commit,
    logged = commit.commit,
    isNewest,
    isPage = false,
}: Pick<ItemOptions, "graph" | "commit"> & Partial<ItemOptions> & { isPage?: boolean }) {
    const at = commit.commit;
    const mayWrite = useMay(graph, branch ?? "main", "fork");
    const before = useQuery({
        queryKey: ["before", graph, logged, at],
        queryFn: ({ signal }) =>
            get<{ commits: Commit[] }>(
                `${graphPath(graph)}/log?on=${encodeURIComponent(logged)}&limit=1&after=${at}`,
                signal,
            ),
    });
    return (
        <div className="version-details">
            <div className="row">
                <Link to={{ view: "query", graph, at }} className="button small">
                    <SquareTerminal /> Query
                </Link>
                <Link to={{ view: "data", graph, at }} className="button small">
                    <Table2 /> Data
                </Link>
                {mayWrite && <TagButton graph={graph} commit={at} />}
                {mayWrite && branch && before.data?.commits[0] && (
                    <PickButton
                        graph={graph}
                        branch={branch}
                        commit={commit}
                        kind={logged === branch ? "revert" : "cherry-pick"}
                    />
                )}
                {mayWrite && !isNewest && logged === branch && (
                    <RevertToButton graph={graph} branch={branch} commit={commit} />
                )}
                {!isPage && (
                    <Link to={{ view: "commit", graph, id: at }} className="button small">
                        <GitCommitHorizontal /> Open
                    </Link>
                )}
                <CopyButton text={() => at}>{short(at)}</CopyButton>
            </div>
            <Loaded of={before} lines={3}>
                {({ commits }) =>
                    commits[0] ? (
                        <Difference graph={graph} from={commits[0].commit} to={at} />
                    ) : (
                        <p className="faint">This commit created the graph.</p>
                    )
                }
            </Loaded>
        </div>
    );
}

function CommitItem({
    row,
    width,
    heads,
    tags,
    ...options
}: ItemOptions & { row: Lanes; width: number; heads: string[]; tags: string[] }) {
    const { commit } = options;
    const [open, setOpen] = useState(false);
    return (
        <details
            className="version"
            style={{ paddingLeft: width }}
            open={open}
            onToggle={(event) => setOpen(event.currentTarget.open)}
        >
            <summary data-row className="list-row commit-row">
                <LanePicture row={row} width={width} />
                <span className="ellipsis">
                    {heads.map((name) => (
                        <Chip key={name}>
                            <GitBranch /> {name}
                        </Chip>
                    ))}
                    {tags.map((name) => (
                        <TagChip key={name} name={name} />
                    ))}
                    {commit.mergedFrom && <GitMerge />}
                    {commit.review && `#${commit.review} `}
                    {commit.message || commit.summary || "No message"}
                    <MergedBy commit={commit} />
                    {!commit.readable && <span className="faint"> (expired)</span>}
                </span>
                <CommitCounts commit={commit} />
                <span className="muted ellipsis">{author(commit)}</span>
                <span className="mono faint">{short(commit.commit)}</span>
                <span className="muted time">
                    <Time of={commit.at} />
                </span>
            </summary>
            {open && commit.readable && <CommitDetails {...options} />}
            {open && !commit.readable && <p className="faint">This commit is older than the graph's retention.</p>}
        </details>
    );
}

function Retention({ graph }: { graph: string }) {
    const { data } = useQuery({
        queryKey: ["storage", graph],
        queryFn: ({ signal }) => get<GraphStorage>(`${graphPath(graph)}/storage`, signal),
    });
    if (!data) return null;
    const kept = data.retentionDays ? `Commits stay readable for ${data.retentionDays} d` : "The whole history is kept";
    const sizes = `State: ${bytes(data.stateBytes)}, history: ${bytes(data.historyBytes)}`;
    return <p className="faint">{`${kept}. ${sizes}.`}</p>;
}

function CommitGraph({
    graph,
    branch,
    own,
    isComplete,
    showsAll,
}: {
    graph: string;
    branch: string;
    own: Commit[];
    isComplete: boolean;
    showsAll: boolean;
}) {
    const branches = (useBranches(graph).data?.branches ?? []).map(({ name, commit = "" }) => ({ name, commit }));
    const tags = useTags(graph).data?.tags ?? [];
    const others = branches
        .filter((each) => showsAll && each.name !== branch)
        .toSorted((one, other) => (one.commit < other.commit ? 1 : -1))
        .slice(0, OTHERS);
    const logs = useQueries({
        queries: others.map(({ name, commit }) => ({
            queryKey: ["log", graph, name, commit],
            queryFn: ({ signal }: { signal: AbortSignal }) =>
                get<{ commits: Commit[] }>(
                    `${graphPath(graph)}/log?on=${encodeURIComponent(name)}&limit=${OTHER_COMMITS}`,
                    signal,
                ),
        })),
    }).map((each) => each.data?.commits ?? []);
    const rows = new Map(
        [
            ...logs.flatMap((log, index) => log.map((commit) => ({ commit, logged: others[index]!.name }))),
            ...own.map((commit) => ({ commit, logged: branch })),
        ].map((each) => [each.commit.commit, each]),
    );
    // ids are ordered like their times
    const sorted = [...rows.values()]
        .filter(({ commit }) => isComplete || commit.commit >= own.at(-1)!.commit)
        .toSorted((one, other) => (one.commit.commit < other.commit.commit ? 1 : -1));
    const drawn = lanes(
        [own, ...logs],
        sorted.map((each) => each.commit),
    );
    const width = lanesWidth(drawn);
    const named = (refs: { name: string; commit: string }[], commit: Commit) =>
        refs.filter((each) => each.commit === commit.commit).map((each) => each.name);
    return (
        <div className="list commit-graph">
            {sorted.map(({ commit, logged }, index) => (
                <CommitItem
                    key={commit.commit}
                    graph={graph}
                    branch={branch}
                    commit={commit}
                    logged={logged}
                    isNewest={commit === own[0]}
                    row={drawn[index]!}
                    width={width}
                    heads={named(
                        showsAll ? [...branches.filter((each) => each.name === branch), ...others] : [],
                        commit,
                    )}
                    tags={named(tags, commit)}
                />
            ))}
        </div>
    );
}

export default function HistoryView({ graph, branch }: { graph: string; branch: string }) {
    const commits = useCommits(graph, branch);
    const [shown, setShown] = useState<"one" | "all">("one");
    return (
        <Page
            title="History"
            crumbs={
                <>
                    <BranchPicker graph={graph} branch={branch} onChange={(at) => go({ view: "history", graph, at })} />
                    <Segments
                        label="Commits of"
                        value={shown}
                        onChange={setShown}
                        options={[
                            { value: "one", icon: null, text: "This branch" },
                            { value: "all", icon: null, text: "Recent branches" },
                        ]}
                    />
                </>
            }
        >
            <Loaded of={commits}>
                {({ pages }) => (
                    <>
                        <CommitGraph
                            graph={graph}
                            branch={branch}
                            own={pages.flatMap((page) => page.commits)}
                            isComplete={!commits.hasNextPage}
                            showsAll={shown === "all"}
                        />
                        <More of={commits}>Older commits</More>
                    </>
                )}
            </Loaded>
            <Retention graph={graph} />
        </Page>
    );
}
