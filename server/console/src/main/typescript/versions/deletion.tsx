/** Deletes a branch, alone or with its forks, after naming what goes with it. */
import { Trash2 } from "lucide-react";
import type { Branch, BranchTree, TreeEntry } from "hedgerow-client/api";
import { branchPath } from "../base/data";
import { count, plural } from "../base/format";
import { requireUnchanged, write } from "../base/write";
import { Confirm } from "../form";
import { useOpenReviews } from "../reviews/data";

/** The most forks, and the most reviews, that the confirmation names. */
const NAMED_MAX = 10;
/** The server counts no further. */
export const COUNTED = 100;

/** @param tree the branch, and those of its forks that are deleted too */
function Deletion({ branch, tree }: { branch: Branch; tree: TreeEntry[] }) {
    const { graph, name, parent, ahead, last } = branch;
    const forks = tree.slice(1).map((each) => each.name);
    const names = new Set([name, ...forks]);
    const open = useOpenReviews(graph).data;
    const reviews = open?.filter(({ from, into }) => names.has(from) || names.has(into)) ?? [];
    const remove = async () => {
        const path = branchPath(graph, name);
        await requireUnchanged(name, path, branch, (of) => [of.commit]);
        if (forks.length > 0) {
            await requireUnchanged<BranchTree>(`a fork of ${name}`, `${path}/tree`, { graph, branches: tree }, (of) =>
                of.branches.map((each) => `${each.name} ${each.commit}`).toSorted(),
            );
        }
        await write("DELETE", forks.length > 0 ? `${path}/tree` : path);
    };
    return (
        <Confirm
            label={
                <>
                    <Trash2 /> {forks.length > 0 ? "Delete with forks" : "Delete"}
                </>
            }
            title={forks.length > 0 ? `Delete ${name} and ${plural(forks.length, "fork")}?` : `Delete ${name}?`}
            submit="Delete"
            disabled={!open}
            onSubmit={remove}
        >
            <ul>
                <li>
                    {ahead === 0
                        ? `${parent} has all commits of ${name}.`
                        : `${ahead < COUNTED ? "" : "At least "}${plural(ahead, "commit")} that ${parent} lacks will be lost, up to “${last?.message || last?.summary || branch.commit}”.`}
                </li>
                {forks.length > 0 && (
                    <li>
                        These forks go with their unmerged commits: {forks.slice(0, NAMED_MAX).join(", ")}
                        {forks.length > NAMED_MAX && `, and ${count(forks.length - NAMED_MAX)} more`}.
                    </li>
                )}
                {reviews.slice(0, NAMED_MAX).map(({ id, title }) => (
                    <li key={id}>
                        Review #{id}, <bdi>{title}</bdi>, will be closed, and can no longer show its changes.
                    </li>
                ))}
                {reviews.length > NAMED_MAX && <li>So will {plural(reviews.length - NAMED_MAX, "more review")}.</li>}
            </ul>
            <p className="muted">This cannot be undone.</p>
        </Confirm>
    );
}

/** @param branches all, depth first */
export function DeleteButtons({ branch, branches }: { branch: Branch; branches: TreeEntry[] }) {
    const at = branches.findIndex((each) => each.name === branch.name);
    const tree = branches.slice(at, at + 1 + branches[at]!.descendants);
    return (
        <>
            <Deletion branch={branch} tree={tree.slice(0, 1)} />
            {tree.length > 1 && <Deletion branch={branch} tree={tree} />}
        </>
    );
}
