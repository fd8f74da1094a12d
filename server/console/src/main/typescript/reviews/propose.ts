/** Changes for a protected branch: they go to a new branch, with a request to merge it. */
import type { Branch, Self } from "../base/api";
import { client, graphPath } from "../base/data";
import { go } from "../base/place";
import { newKey, request } from "../base/request";
import { reviewPath } from "./data";

/** Whether the caller changes the branch only by reviews. */
export const isReviewed = (branch: Branch): boolean => branch.protected || !branch.may.includes("write");

/**
 * Opens the review of a change.
 *
 * @param kind begins the name of the new branch
 * @param write changes the new branch; if it fails, the branch is deleted
 */
export async function propose(
    graph: string,
    into: string,
    kind: string,
    message: string,
    write: (branch: string) => Promise<unknown>,
): Promise<void> {
    const path = `${graphPath(graph)}/branches`;
    // a token for some branches says how their names begin
    const prefix = client.getQueryData<Self>(["caller"])?.branches ?? "";
    const from = `${prefix}${kind}-${newKey().slice(0, 6)}`;
    await request("POST", path, { body: { name: from, from: into }, key: newKey() });
    try {
        await write(from);
    } catch (failure) {
        await request("DELETE", `${path}/${encodeURIComponent(from)}`);
        throw failure;
    }
    const { id } = await request<{ id: string }>("POST", reviewPath(graph), {
        body: { from, into, message },
        key: newKey(),
    });
    go({ view: "review", graph, id });
}
