/** Changes for a protected branch: they go to a new branch, with a request to merge it. */
import type { Branch, Self } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { branchPath, client, graphPath } from "../base/data";
import { go } from "../base/place";
import { OutcomeUnknown, write } from "../base/write";
import { reviewPath } from "./data";

/** Whether the caller changes the branch only by reviews. */
export const isReviewed = (branch: Branch): boolean => branch.protected || !branch.may.includes("write");

/** Creates a branch for a change, and returns its name, which begins with `kind`. */
export async function newBranch(graph: string, from: string, kind: string): Promise<string> {
    // a token for some branches says how their names begin
    const prefix = client.getQueryData<Self>(["caller"])?.branches ?? "";
    const name = `${prefix}${kind}-${newKey().slice(0, 6)}`;
    await write("POST", `${graphPath(graph)}/branches`, { name, from });
    return name;
}

/**
 * Makes a change on a new branch, and returns its name. If the change fails, the branch is deleted.
 *
 * @param kind begins the name of the new branch
 */
export async function onNewBranch(
    graph: string,
    parent: string,
    kind: string,
    change: (branch: string) => Promise<unknown>,
): Promise<string> {
    const branch = await newBranch(graph, parent, kind);
    try {
        await change(branch);
        return branch;
    } catch (failure) {
        if (!(failure instanceof OutcomeUnknown)) {
            await write("DELETE", branchPath(graph, branch));
        }
        throw failure;
    }
}

export async function openReview(
    graph: string,
    from: string,
    into: string,
    message: string,
    key?: string,
): Promise<void> {
    const { id } = await write<{ id: string }>("POST", reviewPath(graph), { from, into, message }, key);
    go({ view: "review", graph, id });
}

/** Makes a change {@link onNewBranch}, and opens its review. */
export async function propose(
    graph: string,
    into: string,
    kind: string,
    message: string,
    change: (branch: string) => Promise<unknown>,
): Promise<void> {
    await openReview(graph, await onNewBranch(graph, into, kind, change), into, message);
}
