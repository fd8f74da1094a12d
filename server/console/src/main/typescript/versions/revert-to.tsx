/** Gives a branch the rows that it had at a commit, after a preview. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { History } from "lucide-react";
import type { Change, Commit, Counts } from "hedgerow-client/api";
import { HedgerowError, newKey } from "hedgerow-client/http";
import { client, graphPath, useBranch, useSchema } from "../base/data";
import { plural, totals } from "../base/format";
import { Button, Failure, Loaded } from "../base/parts";
import { request } from "../base/request";
import { Dialog } from "../dialog";
import { ChangeSection } from "../reviews/changes";
import { isReviewed, propose } from "../reviews/propose";

const SHOWN = 50;

interface Preview {
    commit: string;
    counts: Record<string, Counts>;
    diff: Change[];
    schema?: string[];
    queries?: string[];
}

function RevertTo({
    graph,
    branch,
    commit,
    close,
}: {
    graph: string;
    branch: string;
    commit: Commit;
    close: () => void;
}) {
    const schema = useSchema(graph, branch).data;
    const known = useBranch(graph, branch).data;
    const [message, setMessage] = useState(`Revert to ${commit.message || commit.commit}`.slice(0, 200));
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const path = `${graphPath(graph)}/revert-to`;
    const [revertChecks, setRevertChecks] = useState(false);
    const [reason, setReason] = useState<string>();
    const body = { at: commit.commit, message, revertChecks, ...(reason ? { reason } : {}) };
    const preview = useQuery({
        queryKey: ["revert-to", graph, branch, commit.commit, revertChecks],
        queryFn: ({ signal }) =>
            request<Preview>("POST", path, {
                body: { at: commit.commit, on: branch, dryRun: true, revertChecks },
                signal,
            }),
    });
    const revert = async (on: string, ifHead?: string) =>
        request("POST", path, { body: { ...body, on, ...(ifHead ? { ifHead } : {}) }, key: newKey() });
    const finish = async () => {
        setBusy(true);
        try {
            await (isReviewed(known!)
                ? propose(graph, branch, "revert", message, (on) => revert(on))
                : revert(branch, preview.data!.commit));
            await client.invalidateQueries();
            close();
        } catch (failure) {
            setError(failure as Error);
            setBusy(false);
            if (failure instanceof HedgerowError && failure.code === "check_failed") {
                setReason(reason ?? "");
            }
            await preview.refetch();
        }
    };
    return (
        <Dialog label="Revert to this commit" className="form-dialog revert-dialog" onClose={close}>
            <form
                onSubmit={(event) => {
                    event.preventDefault();
                    void finish();
                }}
            >
                <h2>Revert {branch} to its state after this commit</h2>
                <p className="muted">Later commits stay in the history. The revert is a commit too.</p>
                <label className="row">
                    <input
                        type="checkbox"
                        checked={revertChecks}
                        onChange={(event) => setRevertChecks(event.target.checked)}
                    />
                    Also revert newer checks
                </label>
                <Loaded of={preview} lines={3}>
                    {({ counts, diff, schema: steps, queries }) => {
                        const { inserted, updated, deleted } = totals(counts);
                        const changed = inserted + updated + deleted;
                        return (
                            <>
                                {steps && <p>The earlier schema returns too: {steps.join("; ")}.</p>}
                                {queries && <p>Checks and stored queries return too: {queries.join("; ")}.</p>}
                                {schema && (
                                    <ChangeSection
                                        graph={graph}
                                        from={branch}
                                        schema={schema}
                                        mayWrite={false}
                                        onCommitted={() => undefined}
                                        counts={counts}
                                        changes={diff.slice(0, SHOWN)}
                                        type=""
                                        setType={() => undefined}
                                        empty="The branch has these rows already."
                                        more={changed > SHOWN && `and ${plural(changed - SHOWN, "more row")}`}
                                    />
                                )}
                                <label htmlFor="revert-message">Message</label>
                                <input
                                    id="revert-message"
                                    value={message}
                                    maxLength={1000}
                                    onChange={(event) => setMessage(event.target.value)}
                                />
                                {error && <Failure error={error} />}
                                {reason !== undefined && (
                                    <>
                                        <label htmlFor="revert-reason">Reason to revert although a check fails</label>
                                        <input
                                            id="revert-reason"
                                            value={reason}
                                            maxLength={1000}
                                            placeholder="The commit records it"
                                            onChange={(event) => setReason(event.target.value)}
                                        />
                                    </>
                                )}
                                <div className="row">
                                    <Button primary type="submit" disabled={busy || (!changed && !steps) || !known}>
                                        {known && isReviewed(known)
                                            ? "Open a review"
                                            : `Revert ${plural(changed, "row")}`}
                                    </Button>
                                    <Button onClick={close}>Cancel</Button>
                                </div>
                            </>
                        );
                    }}
                </Loaded>
            </form>
        </Dialog>
    );
}

export function RevertToButton(options: { graph: string; branch: string; commit: Commit }) {
    const [open, setOpen] = useState(false);
    return (
        <>
            <Button small onClick={() => setOpen(true)}>
                <History /> Revert to here
            </Button>
            {open && <RevertTo {...options} close={() => setOpen(false)} />}
        </>
    );
}
