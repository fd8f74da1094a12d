/** The page of one commit, with its diff. */
import { useQuery } from "@tanstack/react-query";
import type { Commit } from "hedgerow-client/api";
import { get, graphPath } from "../base/data";
import { Loaded, Time } from "../base/parts";
import { Page } from "../frame";
import { CommitDetails } from "./history";

export default function CommitView({ graph, id }: { graph: string; id: string }) {
    const log = useQuery({
        queryKey: ["commit", graph, id],
        queryFn: ({ signal }) =>
            get<{ commits: [Commit] }>(`${graphPath(graph)}/log?on=${encodeURIComponent(id)}&limit=1`, signal),
        placeholderData: undefined,
    });
    return (
        <Page title="Commit" crumbs={<span className="mono muted">{id}</span>}>
            <Loaded of={log}>
                {({ commits: [commit] }) => (
                    <div className="commit-page">
                        <h2>{commit.message || commit.summary || "No message"}</h2>
                        <p className="muted">
                            {commit.actor} {commit.mergedFrom ? "merged into" : "committed to"} {commit.branch},{" "}
                            <Time of={commit.at} />
                            {commit.mergedFrom && commit.author && `. Written by ${commit.author}`}
                            {commit.review && `. Review #${commit.review}`}
                        </p>
                        <CommitDetails graph={graph} commit={commit} />
                    </div>
                )}
            </Loaded>
        </Page>
    );
}
