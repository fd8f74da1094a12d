/** The commits of a branch, each with its changes. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { GitBranch, GitMerge, SquareTerminal, Table2 } from "lucide-react";
import type { Commit, GraphStorage } from "../base/api";
import { get, graphPath, useBranches, useCommits } from "../base/data";
import { count, short, totals } from "../base/format";
import { Button, CopyButton, Link, Loaded, Time } from "../base/parts";
import { PickerButton } from "../base/picker";
import { go } from "../base/place";
import { Page } from "../frame";
import { bytes } from "../operate/data";
import { Difference } from "./difference";
import { RestoreButton } from "./restore";

const CommitCounts = ({ commit }: { commit: Commit }) => {
    const { inserted, updated, deleted } = totals(commit.counts);
    return (
        <span className="counts mono">
            {inserted > 0 && <span className="added">+{count(inserted)}</span>}
            {updated > 0 && <span className="changed">~{count(updated)}</span>}
            {deleted > 0 && <span className="removed">−{count(deleted)}</span>}
        </span>
    );
};

function CommitDetails({
    graph,
    branch,
    commit,
    isNewest,
}: {
    graph: string;
    branch: string;
    commit: Commit;
    isNewest: boolean;
}) {
    const at = commit.commit;
    const before = useQuery({
        queryKey: ["before", graph, branch, at],
        queryFn: ({ signal }) =>
            get<{ commits: Commit[] }>(
                `${graphPath(graph)}/commits?on=${encodeURIComponent(branch)}&limit=1&after=${at}`,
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
                {!isNewest && <RestoreButton graph={graph} branch={branch} commit={commit} />}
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

function CommitItem(options: { graph: string; branch: string; commit: Commit; isNewest: boolean }) {
    const { commit } = options;
    const [open, setOpen] = useState(false);
    return (
        <details className="version" open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
            <summary data-row className="list-row commit-row">
                <span className="ellipsis">
                    {commit.mergedFrom && <GitMerge />}
                    {commit.message || "No message"}
                    {!commit.readable && <span className="faint"> (expired)</span>}
                </span>
                <CommitCounts commit={commit} />
                <span className="muted ellipsis">{commit.actor}</span>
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

export default function HistoryView({ graph, branch }: { graph: string; branch: string }) {
    const commits = useCommits(graph, branch);
    const branches = useBranches(graph).data?.branches ?? [];
    const picker = (
        <PickerButton
            label="Branch"
            placeholder="Find a branch"
            choices={branches.map((each) => ({
                id: each.name,
                text: each.name,
                icon: <GitBranch />,
                chosen: each.name === branch,
                run: () => go({ view: "history", graph, at: each.name }),
            }))}
        >
            <GitBranch />
            {branch}
        </PickerButton>
    );
    return (
        <Page title="History" crumbs={picker}>
            <Loaded of={commits}>
                {({ pages }) => (
                    <>
                        <div className="list">
                            {pages
                                .flatMap((page) => page.commits)
                                .map((each, index) => (
                                    <CommitItem
                                        key={each.commit}
                                        graph={graph}
                                        branch={branch}
                                        commit={each}
                                        isNewest={index === 0}
                                    />
                                ))}
                        </div>
                        {commits.hasNextPage && (
                            <Button disabled={commits.isFetchingNextPage} onClick={() => void commits.fetchNextPage()}>
                                Older commits
                            </Button>
                        )}
                    </>
                )}
            </Loaded>
            <Retention graph={graph} />
        </Page>
    );
}
