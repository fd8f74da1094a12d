/** Reverts or repeats one commit on a branch, after a preview. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { GitCommitHorizontal, Undo2 } from "lucide-react";
import type { Commit, MergePreview } from "hedgerow-client/api";
import { HedgerowError, newKey } from "hedgerow-client/http";
import { client, graphPath, useBranch, useSchema } from "../base/data";
import { plural } from "../base/format";
import { Button, Failure, Loaded } from "../base/parts";
import { request } from "../base/request";
import { text } from "../base/values";
import { Dialog } from "../dialog";
import { ChangeSection } from "../reviews/changes";
import { changedRows } from "../reviews/neighbourhood";
import { isReviewed, propose } from "../reviews/propose";

const SHOWN = 50;
const CONFLICTS = 10;
const VERBS = { revert: "Revert", "cherry-pick": "Cherry-pick" };

interface PickOptions {
    graph: string;
    branch: string;
    commit: Commit;
    kind: keyof typeof VERBS;
}

function Conflicts({
    preview,
    policy,
    choose,
}: {
    preview: MergePreview;
    policy: string;
    choose: (policy: string) => void;
}) {
    return (
        <>
            <h3 className="changed">{plural(preview.inConflict, "conflict")} with other commits</h3>
            <ul className="pick-conflicts">
                {preview.conflicts.map(({ id, property, ours, theirs, problem }) => (
                    <li key={id}>
                        {property ? (
                            <>
                                <code>{id}</code> is <code>{text(ours.value)}</code>, and would become{" "}
                                <code>{text(theirs.value)}</code>
                            </>
                        ) : (
                            problem
                        )}
                    </li>
                ))}
            </ul>
            <label htmlFor="pick-policy">In all conflicts</label>
            <select id="pick-policy" required value={policy} onChange={(event) => choose(event.target.value)}>
                <option value="">Choose</option>
                <option value="ours">keep what {preview.into} has</option>
                <option value="theirs">overwrite it</option>
            </select>
        </>
    );
}

function Pick({ graph, branch, commit, kind, close }: PickOptions & { close: () => void }) {
    const schema = useSchema(graph, branch).data;
    const known = useBranch(graph, branch).data;
    const [message, setMessage] = useState(`${VERBS[kind]}: ${commit.message || commit.commit}`.slice(0, 200));
    const [policy, setPolicy] = useState("");
    const [reason, setReason] = useState<string>();
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const path = `${graphPath(graph)}/${kind}`;
    const preview = useQuery({
        queryKey: [kind, graph, branch, commit.commit],
        queryFn: ({ signal }) =>
            request<MergePreview>("POST", `${path}/dry-run`, {
                body: { commit: commit.commit, on: branch, limit: CONFLICTS },
                signal,
            }),
    });
    // a choice for conflicts is valid only for the head that showed them
    const write = (on: string) =>
        request("POST", path, {
            body: {
                commit: commit.commit,
                on,
                message,
                ...(reason ? { reason } : {}),
                take: policy || "manual",
                ifHead: preview.data!.intoCommit,
            },
            key: newKey(),
        });
    const finish = async () => {
        setBusy(true);
        try {
            await (isReviewed(known!) ? propose(graph, branch, kind, message, write) : write(branch));
            await client.invalidateQueries();
            close();
        } catch (failure) {
            setError(failure as Error);
            setBusy(false);
            if (failure instanceof HedgerowError && failure.code === "check_failed") {
                setReason(reason ?? "");
            }
            setPolicy("");
            await preview.refetch();
        }
    };
    return (
        <Dialog label={VERBS[kind]} className="form-dialog revert-dialog" onClose={close}>
            <form
                onSubmit={(event) => {
                    event.preventDefault();
                    void finish();
                }}
            >
                <h2>
                    {VERBS[kind]} this commit on {branch}
                </h2>
                <p className="muted">The changes of other commits stay. The result is a new commit.</p>
                <Loaded of={preview} lines={3}>
                    {(found) => {
                        const changed = changedRows(found.counts);
                        const isEmpty =
                            changed + found.recreated === 0 && found.inConflict === 0 && found.schema.length === 0;
                        return (
                            <>
                                {found.schema.map((step) => (
                                    <p key={step}>Schema: {step}</p>
                                ))}
                                {found.recreated > 0 && (
                                    <p>{plural(found.recreated, "row")} deleted and created again with equal values</p>
                                )}
                                {schema && (
                                    <ChangeSection
                                        graph={graph}
                                        from={branch}
                                        schema={schema}
                                        mayWrite={false}
                                        onCommitted={() => undefined}
                                        counts={found.counts}
                                        changes={found.changes.slice(0, SHOWN)}
                                        type=""
                                        setType={() => undefined}
                                        empty="No row changes without a conflict."
                                        more={changed > SHOWN && `and ${plural(changed - SHOWN, "more row")}`}
                                    />
                                )}
                                {found.inConflict > 0 && (
                                    <Conflicts preview={found} policy={policy} choose={setPolicy} />
                                )}
                                {found.violations.map(({ place, problem }, index) => (
                                    <p key={index} className="removed">
                                        {place}: {problem}
                                    </p>
                                ))}
                                <label htmlFor="pick-message">Message</label>
                                <input
                                    id="pick-message"
                                    value={message}
                                    maxLength={1000}
                                    onChange={(event) => setMessage(event.target.value)}
                                />
                                {error && <Failure error={error} />}
                                {reason !== undefined && (
                                    <>
                                        <label htmlFor="pick-reason">Reason to commit although a check fails</label>
                                        <input
                                            id="pick-reason"
                                            value={reason}
                                            maxLength={1000}
                                            placeholder="The commit records it"
                                            onChange={(event) => setReason(event.target.value)}
                                        />
                                    </>
                                )}
                                <div className="row">
                                    <Button
                                        primary
                                        type="submit"
                                        disabled={busy || isEmpty || found.violations.length > 0 || !known}
                                    >
                                        {known && isReviewed(known) ? "Open a review" : `Commit to ${branch}`}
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

export function PickButton(options: PickOptions) {
    const [open, setOpen] = useState(false);
    return (
        <>
            <Button small onClick={() => setOpen(true)}>
                {options.kind === "revert" ? <Undo2 /> : <GitCommitHorizontal />} {VERBS[options.kind]}
            </Button>
            {open && <Pick {...options} close={() => setOpen(false)} />}
        </>
    );
}
