/** Access tokens for the REST API and agents, and access keys for the DynamoDB API. */
import type { ReactNode } from "react";
import { KeyRound, Trash2 } from "lucide-react";
import type { AccessKey, KeyPage, Token, TokenPage } from "hedgerow-client/api";
import { useCaller, usePages } from "../base/data";
import { moment } from "../base/format";
import { Chip, CopyButton, Link, Loaded, More, Time } from "../base/parts";
import { write } from "../base/write";
import { Choices, Confirm, Field, FormButton, typed, typedList } from "../form";
import { Page } from "../frame";
import { usePartsInUse, useReach } from "./places";
import { DataTable } from "./table";
import { Grants, Users } from "./users";

const DAY_S = 86_400;

type Credential = Token | AccessKey;

/** Ends the access of a program. The secret cannot be made again. */
function Revoke({ path, of: { id, name, createdAt } }: { path: string; of: Credential }) {
    const isOwn = useCaller().data?.name === name;
    return (
        <Confirm
            label={
                <>
                    <Trash2 /> Revoke
                </>
            }
            name={`Revoke ${name}`}
            title={`Revoke ${name}?`}
            submit="Revoke"
            onSubmit={() => write("DELETE", `${path}/${id}`)}
        >
            <p>
                The next request with <code>{id}</code>, created {moment(createdAt)}, is rejected. This cannot be
                undone.
            </p>
            {isOwn && (
                <p className="changed">You are signed in as {name}. If it is with this token, your session ends too.</p>
            )}
        </Confirm>
    );
}

/**
 * Creates a credential, and shows its secret once.
 *
 * @param secrets the lines to keep, by their meaning
 */
function Create<T extends Credential>({
    title,
    path,
    body,
    secrets,
    children,
}: {
    title: string;
    path: string;
    body: (form: FormData) => object;
    secrets: (made: T) => Record<string, string | undefined>;
    children: ReactNode;
}) {
    const create = async (form: FormData): Promise<ReactNode> => {
        const days = typed(form, "days");
        const validSeconds = days && Number(days) * DAY_S;
        const made = await write<T>("POST", path, { name: typed(form, "name"), validSeconds, ...body(form) });
        const lines = Object.entries(secrets(made));
        // Only the first answer has the secret. After its loss, nobody can use the credential.
        if (lines.some(([, secret]) => !secret)) {
            await write("DELETE", `${path}/${made.id}`);
            throw new Error("The answer with the secret was lost, so that secret was revoked. Create another one.");
        }
        return (
            <>
                <h2>Keep it safe: it is shown only now</h2>
                {lines.map(([meaning, secret]) => (
                    <div key={meaning} className="secret">
                        <span className="muted">{meaning}</span>
                        <code>{secret}</code>
                        <CopyButton text={() => secret!}>Copy</CopyButton>
                    </div>
                ))}
            </>
        );
    };
    return (
        <FormButton
            label={
                <>
                    <KeyRound /> {title}
                </>
            }
            title={title}
            submit="Create"
            onSubmit={create}
        >
            {children}
        </FormButton>
    );
}

const Days = ({ required = false }: { required?: boolean }) => (
    <Field
        label={required ? "Valid for days, at most 366" : "Valid for days (empty: until it is revoked)"}
        name="days"
        inputMode="numeric"
        pattern="[0-9]{1,4}"
        required={required}
    />
);

function CreateToken() {
    const isOwned = useCaller().data?.user !== undefined;
    return (
        <Create<Token>
            title="Create a token"
            path="/v1/tokens"
            secrets={({ token }) => ({ Token: token })}
            body={(form) => ({
                right: form.get("right"),
                graphs: typedList(form, "graphs"),
                branches: typed(form, "branches"),
                memory: typed(form, "memory"),
                queries: typed(form, "queries")?.split(/\s*,\s*/),
            })}
        >
            <Field label="Name, which commits record" name="name" required maxLength={100} />
            <Choices label="Right" name="right" values={["read", "write", ...(isOwned ? [] : ["administer"])]} />
            <Field label="Graphs, with commas (empty: all)" name="graphs" />
            <Field
                label={
                    <>
                        Writes only to branches that begin with, for example <code>agent/</code>
                    </>
                }
                name="branches"
            />
            <Field label="Only runs these stored queries, with commas (empty: no such limit)" name="queries" />
            <Field label="Only uses this memory (empty: no such limit)" name="memory" />
            <Days required={isOwned} />
        </Create>
    );
}

const CreateKey = () => (
    <Create<AccessKey>
        title="Create an access key"
        path="/v1/keys"
        secrets={({ id, secret }) => ({ AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret })}
        body={(form) => ({ tables: typedList(form, "tables"), actions: [form.get("action")] })}
    >
        <Field label="Name" name="name" required maxLength={100} />
        <Field label="Tables, with commas; * stands for any characters" name="tables" required defaultValue="*" />
        <Choices label="Actions" name="action" values={["read", "write", "admin"]} />
        <Days />
    </Create>
);

/** Two credentials can have the same name, as they do during a rotation. */
const named = ({ name, id }: Credential) => (
    <>
        <b>{name}</b>
        <code className="faint below">{id}</code>
    </>
);

const until = ({ expiresAt }: Credential) =>
    !expiresAt ? (
        "until it is revoked"
    ) : Date.parse(expiresAt) > Date.now() ? (
        <span>
            ends <Time of={expiresAt} />
        </span>
    ) : (
        <Chip tone="bad">
            expired <Time of={expiresAt} />
        </Chip>
    );

const graphsOf = ({ graphs, name }: Token): string =>
    graphs ? graphs.join(", ") || "none that exists" : name.includes(" via ") ? "its owner's" : "all";

function branchesOf({ branches, right }: Token): string {
    if (right === "read" || branches === "" || branches?.includes("*")) {
        return "none";
    }
    return !branches ? "all" : branches.endsWith("$") ? `only ${branches.slice(0, -1)}` : `beginning with ${branches}`;
}

export function AccessView() {
    const tokens = usePages<TokenPage>(["tokens"], "/v1/tokens");
    const caller = useCaller().data;
    const { administers } = useReach();
    const managesTokens = administers || (caller !== undefined && caller.user === caller.name);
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
                {managesTokens && <CreateToken />}
            </h2>
            <Loaded of={tokens}>
                {({ pages }) => (
                    <DataTable
                        label="Tokens"
                        head={["Name", "Right", "Graphs", "Writes to branches", "Created", "Valid", ""]}
                        rows={pages
                            .flatMap((page) => page.tokens)
                            .map((each) => ({
                                key: each.id,
                                cells: [
                                    named(each),
                                    each.queries
                                        ? `${each.right}, only ${each.queries.join(", ") || "no query"}`
                                        : each.memoryOnly
                                          ? `${each.right}, only as a memory${each.scope ? `, scope ${each.scope}` : ""}`
                                          : each.right,
                                    <span className="wrapped">{graphsOf(each)}</span>,
                                    branchesOf(each),
                                    <Time of={each.createdAt} />,
                                    until(each),
                                    <Revoke path="/v1/tokens" of={each} />,
                                ],
                            }))}
                    />
                )}
            </Loaded>
            <More of={tokens}>More tokens</More>
            {administers && <Users />}
            {administers && inUse.tables && <Keys />}
        </Page>
    );
}

function Keys() {
    const keys = usePages<KeyPage>(["keys"], "/v1/keys");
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
                                        named(each),
                                        each.tables.join(", "),
                                        each.actions.join(", "),
                                        <Time of={each.createdAt} />,
                                        until(each),
                                        <Revoke path="/v1/keys" of={each} />,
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
