/** Gives a branch the rows that it had at a commit, after a preview. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { History } from "lucide-react";
import type { Change, Commit, Counts } from "hedgerow-client/api";
import { graphPath, useBranch, useSchema } from "../base/data";
import { plural } from "../base/format";
import { Loaded } from "../base/parts";
import { request } from "../base/request";
import { write } from "../base/write";
import { DialogButton, Field, FormDialog } from "../form";
import { ChangeSection } from "../reviews/changes";
import { changedRows } from "../reviews/neighbourhood";
import { isReviewed, propose } from "../reviews/propose";
import { useOverride } from "./override";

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
    const override = useOverride("revert");
    const path = `${graphPath(graph)}/revert-to`;
    const [revertChecks, setRevertChecks] = useState(false);
    const preview = useQuery({
        queryKey: ["revert-to", graph, branch, commit.commit, revertChecks],
        queryFn: ({ signal }) =>
            request<Preview>("POST", path, {
                body: { at: commit.commit, on: branch, dryRun: true, revertChecks },
                signal,
            }),
    });
    const changed = changedRows(preview.data?.counts ?? {});
    const finish = (form: FormData) =>
        override.send(form, (reason) => {
            const message = String(form.get("message"));
            const revert = (on: string, ifHead?: string) =>
                write("POST", path, { at: commit.commit, message, revertChecks, reason, on, ifHead });
            return isReviewed(known!)
                ? propose(graph, branch, "revert", message, revert)
                : revert(branch, preview.data!.commit);
        });
    return (
        <FormDialog
            title={`Revert ${branch} to its state after this commit`}
            className="revert-dialog"
            submit={known && isReviewed(known) ? "Open a review" : `Revert ${plural(changed, "row")}`}
            disabled={(!changed && !preview.data?.schema) || !known}
            onSubmit={finish}
            onClose={close}
        >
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
                {({ commit: head, counts, diff, schema: steps, queries }) => (
                    <>
                        {steps && <p>The earlier schema returns too: {steps.join("; ")}.</p>}
                        {queries && <p>Checks and stored queries return too: {queries.join("; ")}.</p>}
                        {schema && (
                            <ChangeSection
                                graph={graph}
                                from={commit.commit}
                                removedAt={head}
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
                    </>
                )}
            </Loaded>
            <Field
                label="Message"
                name="message"
                maxLength={1000}
                defaultValue={`Revert to ${commit.message || commit.commit}`.slice(0, 200)}
            />
            {override.field}
        </FormDialog>
    );
}

export const RevertToButton = (options: { graph: string; branch: string; commit: Commit }) => (
    <DialogButton
        small
        label={
            <>
                <History /> Revert to here
            </>
        }
    >
        {(close) => <RevertTo {...options} close={close} />}
    </DialogButton>
);
