/** Reverts or repeats one commit on a branch, after a preview. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { GitCommitHorizontal, Undo2 } from "lucide-react";
import type { Commit, MergePreview } from "hedgerow-client/api";
import { graphPath, useBranch, useSchema } from "../base/data";
import { plural } from "../base/format";
import { Loaded } from "../base/parts";
import { request } from "../base/request";
import { text } from "../base/values";
import { write } from "../base/write";
import { DialogButton, Field, FormDialog } from "../form";
import { ChangeSection } from "../reviews/changes";
import { changedRows } from "../reviews/neighbourhood";
import { isReviewed, propose } from "../reviews/propose";
import { useOverride } from "./override";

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
    const offers = (side: string) => preview.conflicts.every(({ choices }) => choices.includes(side));
    return (
        <>
            <h3 className="changed">{plural(preview.inConflict, "conflict")} with other commits</h3>
            <ul className="pick-conflicts">
                {preview.conflicts.map(({ id, entity, caption, property, ours, theirs, problem }) => (
                    <li key={id}>
                        {property ? (
                            <>
                                <code>{property}</code> of <bdi>{caption ?? entity}</bdi> is{" "}
                                <code>{text(ours.value)}</code>, and would become <code>{text(theirs.value)}</code>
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
                {offers("ours") && <option value="ours">keep what {preview.into} has</option>}
                {offers("theirs") && <option value="theirs">overwrite it</option>}
            </select>
        </>
    );
}

function Pick({ graph, branch, commit, kind, close }: PickOptions & { close: () => void }) {
    const schema = useSchema(graph, branch).data;
    const known = useBranch(graph, branch).data;
    const [choice, setChoice] = useState({ head: "", policy: "" });
    const override = useOverride("commit");
    const path = `${graphPath(graph)}/${kind}`;
    const preview = useQuery({
        queryKey: [kind, graph, branch, commit.commit],
        queryFn: ({ signal }) =>
            request<MergePreview>("POST", `${path}/dry-run`, {
                body: { commit: commit.commit, on: branch, limit: CONFLICTS },
                signal,
            }),
    });
    const found = preview.data;
    // a choice for conflicts is valid only for the head that showed them
    const policy = choice.head === found?.intoCommit ? choice.policy : "";
    const changed = changedRows(found?.counts ?? {});
    const isPossible =
        found &&
        found.violations.length === 0 &&
        changed + found.recreated + found.inConflict + found.schema.length > 0;
    const finish = (form: FormData) =>
        override.send(form, (reason) => {
            const message = String(form.get("message"));
            const body = {
                commit: commit.commit,
                message,
                reason,
                take: policy || "manual",
                ifHead: found!.intoCommit,
            };
            const pick = (on: string) => write("POST", path, { ...body, on });
            return isReviewed(known!) ? propose(graph, branch, kind, message, pick) : pick(branch);
        });
    return (
        <FormDialog
            title={`${VERBS[kind]} this commit on ${branch}`}
            className="revert-dialog"
            submit={known && isReviewed(known) ? "Open a review" : `Commit to ${branch}`}
            disabled={!isPossible || !known}
            onSubmit={finish}
            onClose={close}
        >
            <p className="muted">The changes of other commits stay. The result is a new commit.</p>
            <Loaded of={preview} lines={3}>
                {(shown) => (
                    <>
                        {shown.schema.map((step) => (
                            <p key={step}>Schema: {step}</p>
                        ))}
                        {shown.recreated > 0 && (
                            <p>{plural(shown.recreated, "row")} deleted and created again with equal values</p>
                        )}
                        {schema && (
                            <ChangeSection
                                graph={graph}
                                from={branch}
                                removedAt={shown.intoCommit}
                                schema={schema}
                                mayWrite={false}
                                onCommitted={() => undefined}
                                counts={shown.counts}
                                changes={shown.changes.slice(0, SHOWN)}
                                type=""
                                setType={() => undefined}
                                empty="No row changes without a conflict."
                                more={changed > SHOWN && `and ${plural(changed - SHOWN, "more row")}`}
                            />
                        )}
                        {shown.inConflict > 0 && (
                            <Conflicts
                                preview={shown}
                                policy={policy}
                                choose={(each) => setChoice({ head: shown.intoCommit, policy: each })}
                            />
                        )}
                        {shown.violations.map(({ place, problem }, index) => (
                            <p key={index} className="removed">
                                {place}: {problem}
                            </p>
                        ))}
                    </>
                )}
            </Loaded>
            <Field
                label="Message"
                name="message"
                maxLength={1000}
                defaultValue={`${VERBS[kind]}: ${commit.message || commit.commit}`.slice(0, 200)}
            />
            {override.field}
        </FormDialog>
    );
}

export const PickButton = (options: PickOptions) => (
    <DialogButton
        small
        label={
            <>
                {options.kind === "revert" ? <Undo2 /> : <GitCommitHorizontal />} {VERBS[options.kind]}
            </>
        }
    >
        {(close) => <Pick {...options} close={close} />}
    </DialogButton>
);
