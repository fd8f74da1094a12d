/** The page of one commit, with its diff. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import type { Commit, CommitPage } from "hedgerow-client/api";
import { get, graphPath, useBranches } from "../base/data";
import { Loaded, Time } from "../base/parts";
import { Page } from "../frame";
import { ReviewLink } from "../reviews/timeline";
import { BranchPicker } from "./branch-picker";
import { CommitDetails } from "./history";

const useLogged = (graph: string, view: string, enabled = true) =>
    useQuery({
        queryKey: ["commit", graph, view],
        queryFn: ({ signal }) =>
            get<CommitPage>(`${graphPath(graph)}/log?on=${encodeURIComponent(view)}&limit=1`, signal),
        placeholderData: undefined,
        enabled,
    });

/** A branch that has the commit can revert it, and any other can cherry-pick it. */
function Actions({ graph, commit }: { graph: string; commit: Commit }) {
    const branches = useBranches(graph).data?.branches;
    const [chosen, setChosen] = useState<string>();
    const branch = chosen ?? (branches?.some(({ name }) => name === commit.branch) ? commit.branch : "main");
    const then = useLogged(graph, `${branch}@${commit.commit}`, branches !== undefined);
    return (
        <>
            <div className="compare">
                Act on <BranchPicker graph={graph} branch={branch} onChange={setChosen} />
            </div>
            <CommitDetails
                isPage
                graph={graph}
                commit={commit}
                branch={then.isPending ? undefined : branch}
                logged={then.data?.commits[0]?.commit === commit.commit ? branch : undefined}
                isNewest={branches?.find(({ name }) => name === branch)?.commit === commit.commit}
            />
        </>
    );
}

export default function CommitView({ graph, id }: { graph: string; id: string }) {
    const log = useLogged(graph, id);
    return (
        <Page title="Commit" crumbs={<span className="mono muted">{id}</span>}>
            <Loaded of={log}>
                {({ commits: [commit] }) =>
                    commit && (
                        <div className="commit-page">
                            <h2>{commit.message || commit.summary || "No message"}</h2>
                            <p className="muted">
                                {commit.actor} {commit.mergedFrom ? "merged into" : "committed to"} {commit.branch},{" "}
                                <Time of={commit.at} />
                                {commit.mergedFrom && commit.author && `. Written by ${commit.author}`}
                                {commit.review && (
                                    <>
                                        . Review <ReviewLink graph={graph} id={commit.review} />
                                    </>
                                )}
                            </p>
                            <Actions graph={graph} commit={commit} />
                        </div>
                    )
                }
            </Loaded>
        </Page>
    );
}
