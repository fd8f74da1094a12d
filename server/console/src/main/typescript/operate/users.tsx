/** The users of the tenant with their policy, and the caller's own grants. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { UserPlus } from "lucide-react";
import type { AccessPolicy, Grant, User, UserPage, UserRule } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { get, usePages } from "../base/data";
import { Button, Chip, Loaded, More, Time } from "../base/parts";
import { write } from "../base/write";
import { Choices, Confirm, DialogButton, Field, FormButton, FormDialog, typed, typedList } from "../form";
import { DataTable } from "./table";

export const Grants = ({ of }: { of: Grant[] }) => (
    <>
        <h2>Your grants</h2>
        {of.length === 0 ? (
            <p className="muted">No rule of the policy gives you a grant yet. Ask an administrator.</p>
        ) : (
            <DataTable
                label="Your grants"
                head={["Rule", "Actions", "Graphs", "Branches"]}
                rows={of.map((each) => ({
                    key: each.rule,
                    cells: [
                        <b>{each.rule}</b>,
                        [...each.actions, ...each.queries].join(", "),
                        each.graphs.join(", "),
                        each.branches.join(", "),
                    ],
                }))}
            />
        )}
    </>
);

const ACTIONS = ["read", "write", "schema", "release", "approve", "create", "unmask", "administer"];

const GrantFields = () => (
    <>
        <Choices label="May" name="actions" values={ACTIONS} many />
        <Field label="On the graphs, with commas; * stands for any characters" name="graphs" required />
        <Field label="Changes only these branches, such as team/* (empty: all)" name="branches" />
    </>
);

const rule = (user: string, form: FormData): UserRule => ({
    user,
    actions: form.getAll("actions") as string[],
    graphs: typedList(form, "graphs") ?? [],
    branches: typedList(form, "branches"),
});

/** A rule can name only a user who exists. So after a refused grant, the form sends only that again. */
function NewUser({ onClose }: { onClose: () => void }) {
    const [isCreated, setCreated] = useState(false);
    const create = async (form: FormData) => {
        const name = typed(form, "name") ?? "";
        if (!isCreated) {
            await write("POST", "/v1/users", { name, password: form.get("password") });
            setCreated(true);
        }
        await write("POST", "/v1/policy", { addRule: rule(name, form) });
    };
    return (
        <FormDialog
            title="New user"
            submit={isCreated ? "Add the grant" : "Create"}
            onSubmit={create}
            onClose={onClose}
        >
            <Field
                label="Name, which can never be used again"
                name="name"
                required
                maxLength={64}
                readOnly={isCreated}
            />
            <Field
                label="Password"
                name="password"
                type="password"
                autoComplete="new-password"
                required
                minLength={8}
                readOnly={isCreated}
            />
            <GrantFields />
            {isCreated && <p role="status">The user is created, and has no grant yet.</p>}
        </FormDialog>
    );
}

function UserActions({ user: { name, disabled } }: { user: User }) {
    const { busy, status, run } = useAction();
    const change = () => write("PUT", `/v1/users/${encodeURIComponent(name)}`, { disabled: !disabled });
    return (
        <span className="row">
            <FormButton
                small
                label="Grant"
                name={`Grant to ${name}`}
                title={`Add a grant for ${name}`}
                submit="Add the grant"
                onSubmit={(form) => write("POST", "/v1/policy", { addRule: rule(name, form) })}
            >
                <GrantFields />
            </FormButton>
            {disabled ? (
                <Button small aria-label={`Enable ${name}`} disabled={busy} onClick={() => void run(change)}>
                    Enable
                </Button>
            ) : (
                <Confirm
                    label="Disable"
                    name={`Disable ${name}`}
                    title={`Disable ${name}?`}
                    submit="Disable"
                    onSubmit={change}
                >
                    <p>
                        All sessions and tokens of {name} are revoked. They do not return when you enable the user
                        again.
                    </p>
                </Confirm>
            )}
            {status}
        </span>
    );
}

export function Users() {
    const users = usePages<UserPage>(["users"], "/v1/users");
    const policy = useQuery({
        queryKey: ["policy"],
        queryFn: ({ signal }) => get<AccessPolicy>("/v1/policy", signal),
    }).data;
    return (
        <>
            <h2 className="with-action">
                Users <span className="muted">who sign in with a password or an identity provider</span>
                <span className="space" />
                <DialogButton
                    label={
                        <>
                            <UserPlus /> New user
                        </>
                    }
                >
                    {(onClose) => <NewUser onClose={onClose} />}
                </DialogButton>
            </h2>
            <Loaded of={users}>
                {({ pages }) =>
                    pages[0]!.users.length === 0 ? (
                        <p className="muted">There is no user yet.</p>
                    ) : (
                        <DataTable
                            label="Users"
                            head={["Name", "Signs in with", "Groups", "Last sign-in", ""]}
                            rows={pages
                                .flatMap((page) => page.users)
                                .map((each) => ({
                                    key: each.id,
                                    cells: [
                                        <>
                                            <b>{each.name}</b> {each.disabled && <Chip tone="bad">disabled</Chip>}
                                        </>,
                                        each.issuer ?? "a password",
                                        each.groups.join(", "),
                                        each.signedInAt ? <Time of={each.signedInAt} /> : "never",
                                        <UserActions user={each} />,
                                    ],
                                }))}
                        />
                    )
                }
            </Loaded>
            <More of={users}>More users</More>
            {policy?.text && (
                <>
                    <h2>
                        Policy <span className="muted">version {policy.version}</span>
                    </h2>
                    <pre className="policy">{policy.text}</pre>
                </>
            )}
        </>
    );
}
