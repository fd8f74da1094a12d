/** The users of the tenant with their policy, the caller's own grants, and the audit log. */
import { useState } from "react";
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import type { AccessPolicy, AuditPage, Grant, UserPage } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { after, client, get } from "../base/data";
import { Button, Failure, Loaded, Time } from "../base/parts";
import { request } from "../base/request";
import { Page } from "../frame";
import { usePages } from "./data";
import { DataTable, More, SilentCells } from "./table";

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

export function Users() {
    const users = usePages<UserPage>(["users"], "/v1/users");
    const policy = useQuery({
        queryKey: ["policy"],
        queryFn: ({ signal }) => get<AccessPolicy>("/v1/policy", signal),
    }).data;
    const [error, setError] = useState<Error | null>(null);
    const disable = (name: string, disabled: boolean) =>
        request("PUT", `/v1/users/${name}`, { body: { disabled }, key: newKey() }).then(
            () => client.invalidateQueries(),
            setError,
        );
    return (
        <>
            <h2>
                Users <span className="muted">who sign in with a password or an identity provider</span>
            </h2>
            {error && <Failure error={error} />}
            <Loaded of={users}>
                {({ pages }) =>
                    pages[0]!.users.length === 0 ? (
                        <p className="muted">
                            There is no user yet. <code>hedgerow auth user create</code> adds one.
                        </p>
                    ) : (
                        <DataTable
                            label="Users"
                            head={["Name", "Signs in with", "Groups", "Last sign-in", ""]}
                            rows={pages
                                .flatMap((page) => page.users)
                                .map((each) => ({
                                    key: each.id,
                                    cells: [
                                        <b>{each.name}</b>,
                                        each.issuer ?? "a password",
                                        each.groups.join(", "),
                                        each.signedInAt ? <Time of={each.signedInAt} /> : "never",
                                        <Button
                                            small
                                            aria-label={`${each.disabled ? "Enable" : "Disable"} ${each.name}`}
                                            onClick={() => void disable(each.name, !each.disabled)}
                                        >
                                            {each.disabled ? "Enable" : "Disable"}
                                        </Button>,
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

export function AuditView() {
    const [filter, setFilter] = useState("");
    const log = useInfiniteQuery({
        queryKey: ["audit", filter],
        queryFn: ({ signal, pageParam }) =>
            get<AuditPage>(`/v1/audit?newest=true&limit=100${filter}${after(pageParam)}`, signal),
        initialPageParam: "",
        getNextPageParam: (page) => (page.more ? page.cursor : undefined),
    });
    const only = (field: string, value: string | undefined, text = value) =>
        value && (
            <button
                type="button"
                className="audit-filter"
                title="Show only this"
                onClick={() => setFilter(`&${field}=${encodeURIComponent(value)}`)}
            >
                {text}
            </button>
        );
    return (
        <Page title="Audit log">
            {filter && <Button onClick={() => setFilter("")}>Show all entries</Button>}
            <Loaded of={log}>
                {({ pages }) => (
                    <>
                        <SilentCells of={pages.flatMap((page) => page.silentCells ?? [])}>Entries</SilentCells>
                        <DataTable
                            label="Audit log"
                            head={["Time", "Who", "Action", "Outcome", "Graph", "From", "Object"]}
                            rows={pages
                                .flatMap((page) => page.entries)
                                .map((each, index) => ({
                                    key: String(index),
                                    cells: [
                                        <Time of={each.time} />,
                                        only(
                                            "user",
                                            each.user ?? each.client,
                                            [each.user, each.client].filter(Boolean).join(" via "),
                                        ) ?? "unknown",
                                        each.action,
                                        each.count > 1 ? `${each.outcome}, ${each.count} times` : each.outcome,
                                        only("graph", each.graph),
                                        each.address,
                                        [each.object, each.result].filter(Boolean).join(": "),
                                    ],
                                }))}
                        />
                    </>
                )}
            </Loaded>
            <More of={log}>Older entries</More>
        </Page>
    );
}
