/** Sets and removes the protection of a branch. */
import { Lock, LockOpen } from "lucide-react";
import type { Branch } from "hedgerow-client/api";
import { branchPath } from "../base/data";
import { plural } from "../base/format";
import { requireUnchanged, write } from "../base/write";
import { Confirm, Field, FormButton } from "../form";

export function ProtectionButtons({ branch }: { branch: Branch }) {
    const { graph, name, approvals, allowSelfMerge } = branch;
    const change = async (body: object) => {
        const path = branchPath(graph, name);
        await requireUnchanged(name, path, branch, (of) => [of.protected, of.approvals, of.allowSelfMerge]);
        await write("PUT", path, body);
    };
    return (
        <>
            <FormButton
                small
                label={
                    <>
                        <Lock /> {branch.protected ? "Change protection" : "Protect"}
                    </>
                }
                title={`Protection of ${name}`}
                submit={branch.protected ? "Save" : "Protect"}
                onSubmit={(form) =>
                    change({
                        protected: true,
                        approvals: Number(form.get("approvals")),
                        allowSelfMerge: form.has("self"),
                    })
                }
            >
                <p className="muted">
                    {branch.protected
                        ? `It is protected, with ${plural(approvals, "approval")}.`
                        : "It is not protected."}{" "}
                    Only merges of reviews change a protected branch. With approvals, that holds for administrators too.
                </p>
                <Field
                    label="Approvals that a review needs, by users who are not its authors"
                    name="approvals"
                    inputMode="numeric"
                    pattern="[0-9]{1,2}"
                    required
                    defaultValue={approvals}
                />
                <label className="row">
                    <input type="checkbox" name="self" defaultChecked={allowSelfMerge} />
                    Authors may merge their own reviews
                </label>
            </FormButton>
            {branch.protected && (
                <Confirm
                    label={
                        <>
                            <LockOpen /> Unprotect
                        </>
                    }
                    title={`Unprotect ${name}?`}
                    submit="Unprotect"
                    onSubmit={() => change({ protected: false })}
                >
                    <p>
                        Every writer can then commit to {name} without a review.
                        {approvals > 0 &&
                            ` The requirement of ${plural(approvals, "approval")} is removed, and a later protection does not remember it.`}
                    </p>
                </Confirm>
            )}
        </>
    );
}
