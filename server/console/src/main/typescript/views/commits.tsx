/** Commits with their author, message and counts. */
import { GitMerge } from "lucide-react";
import type { Commit } from "../base/api";
import { count, short, totals } from "../base/format";
import { Link, Time } from "../base/parts";

export const CommitLink = ({ graph, id }: { graph: string; id: string }) => (
    <Link to={{ view: "commit", graph, id }} className="mono" title={`Show the changes of ${id}`}>
        {short(id)}
    </Link>
);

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
                {commit.message || "No message"}
            </span>
            <span className="counts mono">
                {inserted > 0 && <span className="added">+{count(inserted)}</span>}
                {updated > 0 && <span className="changed">~{count(updated)}</span>}
                {deleted > 0 && <span className="removed">−{count(deleted)}</span>}
            </span>
            <span className="muted">{commit.actor}</span>
            <span className="mono faint">{short(commit.commit)}</span>
            <span className="muted time">
                <Time of={commit.at} />
            </span>
        </Link>
    );
}
