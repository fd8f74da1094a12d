/** Access tokens for the REST API and agents, and access keys for the DynamoDB API. */
import { type ReactNode, useState } from "react";
import { KeyRound, Trash2 } from "lucide-react";
import type { AccessKey, Token } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { client, useCaller } from "../base/data";
import { Button, CopyButton, Failure, Link, Loaded, Time } from "../base/parts";
import { request } from "../base/request";
import { Dialog } from "../dialog";
import { Page } from "../frame";
import { type Page as Next, useAction, usePages } from "./data";
import { usePartsInUse } from "./places";
import { DataTable, More } from "./table";
import { Grants, Users } from "./users";

const DAY_S = 86_400;

const words = (text: FormDataEntryValue | null): string[] =>
    String(text ?? "")
        .split(/[\s,]+/)
        .filter(Boolean);

/** Ends the access of a program. It asks first, because the secret cannot be made again. */
function Revoke({ path, name }: { path: string; name: string }) {
    const [open, setOpen] = useState(false);
    const [error, setError] = useState<Error | null>(null);
    const revoke = async () => {
        try {
            await request("DELETE", path, { key: newKey() });
            await client.invalidateQueries();
            setOpen(false);
        } catch (failure) {
            setError(failure as Error);
        }
    };
    return (
        <>
            <Button small onClick={() => setOpen(true)} aria-label={`Revoke ${name}`}>
                <Trash2 /> Revoke
            </Button>
            {open && (
                <Dialog label={`Revoke ${name}`} className="form-dialog" onClose={() => setOpen(false)}>
                    <form
                        onSubmit={(event) => {
                            event.preventDefault();
                            void revoke();
                        }}
                    >
                        <h2>Revoke {name}?</h2>
                        <p className="muted">The next request with it is rejected. This cannot be undone.</p>
                        {error && <Failure error={error} />}
                        <div className="row">
                            <Button primary type="submit" autoFocus>
                                Revoke
                            </Button>
                            <Button onClick={() => setOpen(false)}>Cancel</Button>
                        </div>
                    </form>
                </Dialog>
            )}
        </>
    );
}

/** A form in a dialog. After its request, the dialog shows the secret once. */
function Create<T>({
    title,
    path,
    body,
    secrets,
    children,
}: {
    title: string;
    path: string;
    body: (form: FormData) => unknown;
    /** The lines to keep, by their meaning. */
    secrets: (made: T) => Record<string, string>;
    children: ReactNode;
}) {
    const [open, setOpen] = useState(false);
    const [made, setMade] = useState<T | null>(null);
    const { busy, error, run } = useAction();
    const close = () => {
        setOpen(false);
        setMade(null);
    };
    return (
        <>
            <Button onClick={() => setOpen(true)}>
                <KeyRound /> {title}
            </Button>
            {open && (
                <Dialog label={title} className="form-dialog" onClose={close}>
                    {made === null ? (
                        <form
                            onSubmit={(event) => {
                                event.preventDefault();
                                void run<T>(path, body(new FormData(event.currentTarget))).then(
                                    (answer) => answer && setMade(answer),
                                );
                            }}
                        >
                            <h2>{title}</h2>
                            {children}
                            <label htmlFor="days">
                                Valid for days (empty: until it is revoked; not for a user's token)
                            </label>
                            <input id="days" name="days" inputMode="numeric" pattern="[0-9]{1,4}" />
                            {error && <Failure error={error} />}
                            <div className="row">
                                <Button primary type="submit" disabled={busy}>
                                    Create
                                </Button>
                                <Button onClick={close}>Cancel</Button>
                            </div>
                        </form>
                    ) : (
                        <form method="dialog">
                            <h2>Keep it safe: it is shown only now</h2>
                            {Object.entries(secrets(made)).map(([meaning, secret]) => (
                                <div key={meaning} className="secret">
                                    <span className="muted">{meaning}</span>
                                    <code>{secret}</code>
                                    <CopyButton text={() => secret}>Copy</CopyButton>
                                </div>
                            ))}
                            <Button primary type="submit">
                                Done
                            </Button>
                        </form>
                    )}
                </Dialog>
            )}
        </>
    );
}

const valid = (form: FormData) => (form.get("days") ? { validSeconds: Number(form.get("days")) * DAY_S } : {});

const CreateToken = () => (
    <Create<Token>
        title="Create a token"
        path="/v1/tokens"
        secrets={({ token = "" }) => ({ Token: token })}
        body={(form) => ({
            name: String(form.get("name")).trim(),
            right: form.get("right"),
            ...(words(form.get("graphs")).length > 0 ? { graphs: words(form.get("graphs")) } : {}),
            ...(form.get("branches") ? { branches: String(form.get("branches")).trim() } : {}),
            ...(form.get("memory") ? { memory: String(form.get("memory")).trim() } : {}),
            ...(form.get("queries")
                ? {
                      queries: String(form.get("queries"))
                          .split(",")
                          .map((each) => each.trim()),
                  }
                : {}),
            ...valid(form),
        })}
    >
        <label htmlFor="name">Name, which commits record</label>
        <input id="name" name="name" required maxLength={100} autoFocus />
        <fieldset>
            <legend>Right</legend>
            {["read", "write", "administer"].map((right) => (
                <label key={right}>
                    <input type="radio" name="right" value={right} defaultChecked={right === "read"} />
                    {right}
                </label>
            ))}
        </fieldset>
        <label htmlFor="graphs">Graphs, with commas (empty: all)</label>
        <input id="graphs" name="graphs" />
        <label htmlFor="branches">
            Writes only to branches that begin with, for example <code>agent/</code>
        </label>
        <input id="branches" name="branches" />
        <label htmlFor="queries">Only runs these stored queries, with commas (empty: no such limit)</label>
        <input id="queries" name="queries" />
        <label htmlFor="memory">Only uses this memory (empty: no such limit)</label>
        <input id="memory" name="memory" />
    </Create>
);

const CreateKey = () => (
    <Create<AccessKey>
        title="Create an access key"
        path="/v1/keys"
        secrets={({ id, secret = "" }) => ({ AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret })}
        body={(form) => ({
            name: String(form.get("name")).trim(),
            tables: words(form.get("tables")),
            actions: [form.get("action")],
            ...valid(form),
        })}
    >
        <label htmlFor="name">Name</label>
        <input id="name" name="name" required maxLength={100} autoFocus />
        <label htmlFor="tables">
            Tables, with commas; <code>*</code> stands for any characters
        </label>
        <input id="tables" name="tables" required defaultValue="*" />
        <fieldset>
            <legend>Actions</legend>
            {["read", "write", "admin"].map((action) => (
                <label key={action}>
                    <input type="radio" name="action" value={action} defaultChecked={action === "read"} />
                    {action}
                </label>
            ))}
        </fieldset>
    </Create>
);

const until = (time: string | undefined) => (time ? <Time of={time} /> : "until it is revoked");

export function AccessView() {
    const tokens = usePages<Next & { tokens: Token[] }>(["tokens"], "/v1/tokens");
    const caller = useCaller().data;
    const administers = caller?.right === "administer";
    const inUse = usePartsInUse();
    return (
        <Page
            title="Access"
            actions={
                administers && (
                    <Link to={{ view: "audit" }} className="button">
                        Audit log
                    </Link>
                )
            }
        >
            {caller?.grants && <Grants of={caller.grants} />}
            <h2 className="with-action">
                Tokens <span className="muted">for the REST API, the console and agents</span>
                <span className="space" />
                <CreateToken />
            </h2>
            <Loaded of={tokens}>
                {({ pages }) => (
                    <DataTable
                        label="Tokens"
                        head={["Name", "Right", "Graphs", "Branches", "Created", "Valid", ""]}
                        rows={pages
                            .flatMap((page) => page.tokens)
                            .map((each) => ({
                                key: each.id,
                                cells: [
                                    <b>{each.name}</b>,
                                    each.queries
                                        ? `${each.right}, only ${each.queries.join(", ") || "no query"}`
                                        : each.memoryOnly
                                          ? `${each.right}, only as a memory${each.scope ? `, scope ${each.scope}` : ""}`
                                          : each.right,
                                    each.graphs?.join(", ") ?? (each.name.includes(" via ") ? "its owner's" : "all"),
                                    each.branches ? `${each.branches}*` : "all",
                                    <Time of={each.createdAt} />,
                                    until(each.expiresAt),
                                    <Revoke path={`/v1/tokens/${each.id}`} name={each.name} />,
                                ],
                            }))}
                    />
                )}
            </Loaded>
            <More of={tokens}>More tokens</More>
            {inUse.users && <Users />}
            {administers && inUse.tables && <Keys />}
        </Page>
    );
}

function Keys() {
    const keys = usePages<Next & { keys: AccessKey[] }>(["keys"], "/v1/keys");
    return (
        <>
            <h2 className="with-action">
                Access keys <span className="muted">for the DynamoDB API</span>
                <span className="space" />
                <CreateKey />
            </h2>
            <Loaded of={keys}>
                {({ pages }) =>
                    pages[0]!.keys.length === 0 ? (
                        <p className="muted">There is no access key yet.</p>
                    ) : (
                        <DataTable
                            label="Access keys"
                            head={["Name", "Tables", "Actions", "Created", "Valid", ""]}
                            rows={pages
                                .flatMap((page) => page.keys)
                                .map((each) => ({
                                    key: each.id,
                                    cells: [
                                        <b>{each.name}</b>,
                                        each.tables.join(", "),
                                        each.actions.join(", "),
                                        <Time of={each.createdAt} />,
                                        until(each.expiresAt),
                                        <Revoke path={`/v1/keys/${each.id}`} name={each.name} />,
                                    ],
                                }))}
                        />
                    )
                }
            </Loaded>
            <More of={keys}>More access keys</More>
        </>
    );
}
