/** Commits with their author, message and counts. */
import { GitMerge } from "lucide-react";
import type { Commit } from "hedgerow-client/api";
import { count, short, totals } from "../base/format";
import { Link, Time } from "../base/parts";

export const CommitLink = ({ graph, id }: { graph: string; id: string }) => (
    <Link to={{ view: "commit", graph, id }} className="mono" title={`Show the changes of ${id}`}>
        {short(id)}
    </Link>
);

/** Who wrote a commit. The actor of a merge has only merged it. */
export const author = (commit: Commit): string => (commit.mergedFrom && commit.author) || commit.actor;

export const MergedBy = ({ commit }: { commit: Commit }) =>
    author(commit) !== commit.actor && <span className="faint"> (merged by {commit.actor})</span>;

export function CommitRow({ graph, commit }: { graph: string; commit: Commit }) {
    const { inserted, updated, deleted } = totals(commit.counts);
    return (
        <Link
            to={{ view: "commit", graph, id: commit.commit }}
            className="list-row commit-row"
            data-row
            title="Show the changes of this commit"
        >
            <span className="ellipsis">
                {commit.mergedFrom && <GitMerge />}
                {commit.review && `#${commit.review} `}
                {commit.message || commit.summary || "No message"}
                <MergedBy commit={commit} />
            </span>
            <span className="counts mono">
                {inserted > 0 && <span className="added">+{count(inserted)}</span>}
                {updated > 0 && <span className="changed">~{count(updated)}</span>}
                {deleted > 0 && <span className="removed">−{count(deleted)}</span>}
            </span>
            <span className="muted">{author(commit)}</span>
            <span className="mono faint">{short(commit.commit)}</span>
            <span className="muted time">
                <Time of={commit.at} />
            </span>
        </Link>
    );
}
