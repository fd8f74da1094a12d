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
 * Opens the review of a change.
 *
 * @param kind begins the name of the new branch
 * @param change changes the new branch; if it fails, the branch is deleted
 */
export async function propose(
    graph: string,
    into: string,
    kind: string,
    message: string,
    change: (branch: string) => Promise<unknown>,
): Promise<void> {
    const from = await newBranch(graph, into, kind);
    try {
        await change(from);
    } catch (failure) {
        if (!(failure instanceof OutcomeUnknown)) {
            await write("DELETE", branchPath(graph, from));
        }
        throw failure;
    }
    await openReview(graph, from, into, message);
}

export async function openReview(graph: string, from: string, into: string, message: string): Promise<void> {
    const { id } = await write<{ id: string }>("POST", reviewPath(graph), { from, into, message });
    go({ view: "review", graph, id });
}
