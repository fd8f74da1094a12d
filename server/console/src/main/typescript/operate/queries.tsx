/** The open transactions, and the queries that took most time on this server, with the plan of each. */
import { useState } from "react";
import { useMutation, useQuery } from "@tanstack/react-query";
import { ChevronRight } from "lucide-react";
import type { RunningQueries, RunningQuery, SlowQuery } from "hedgerow-client/api";
import { count, milliseconds } from "../base/format";
import { request } from "../base/request";
import { Button, Chip, Failure, Link, Loaded, Segments, Time } from "../base/parts";
import { Page } from "../frame";
import { type Page as Next, bytes, usePages } from "./data";
import { DataTable, More } from "./table";

type Order = "total" | "p99" | "count" | "memory";

const orders: { value: Order; text: string }[] = [
    { value: "total", text: "Total time" },
    { value: "p99", text: "Slowest" },
    { value: "memory", text: "Memory" },
    { value: "count", text: "Number" },
];

function Plan({ query }: { query: SlowQuery }) {
    return (
        <div className="last-plan">
            <p className="muted">
                Last plan, <Time of={query.lastAt} />
                {query.graph && (
                    <>
                        {" on "}
                        <Link to={{ view: "query", graph: query.graph }}>{query.graph}</Link>
                    </>
                )}
            </p>
            {query.plan.length === 0 && <p className="faint">The query is too long to keep its plan.</p>}
            <ol>
                {query.plan.map(({ step, details }, index) => (
                    <li key={index} style={{ paddingLeft: 8 * (step.length - step.trimStart().length) }}>
                        <b>{step.trim()}</b> <code>{details}</code>
                    </li>
                ))}
            </ol>
        </div>
    );
}

function state({ cypher, idleMs, waitsFor }: RunningQuery) {
    if (waitsFor.length > 0) {
        return <Chip tone="bad">waits for {waitsFor.join(", ")}</Chip>;
    }
    return cypher ? "running" : `idle for ${milliseconds(idleMs)}`;
}

/** The open transactions of all members. It is hidden while there is none. */
function Running() {
    const open = useQuery({
        queryKey: ["running"],
        queryFn: () => request<RunningQueries>("GET", "/v1/running-queries"),
        refetchInterval: 2000,
    });
    const cancel = useMutation({
        mutationFn: (id: string) => request("DELETE", `/v1/running-queries/${encodeURIComponent(id)}`),
        onSettled: () => open.refetch(),
    });
    const row = (query: RunningQuery) => ({
        key: query.id,
        cells: [
            <code>{query.id}</code>,
            query.graph,
            query.actor,
            <Time of={query.since} />,
            state(query),
            count(query.locks),
            <code>{query.cypher}</code>,
            <Button small disabled={cancel.isPending} onClick={() => cancel.mutate(query.id)}>
                Cancel
            </Button>,
        ],
    });
    return (
        <>
            {cancel.error && <Failure error={cancel.error} />}
            {open.data && open.data.queries.length > 0 && (
                <DataTable
                    label="Open transactions"
                    head={["Transaction", "Graph", "Actor", "Since", "State", "Locks", "Query", ""]}
                    numbers={[5]}
                    rows={open.data.queries.map(row)}
                />
            )}
        </>
    );
}

export function QueriesView() {
    const [sort, setSort] = useState<Order>("total");
    const [open, setOpen] = useState<string | null>(null);
    const queries = usePages<Next & { queries: SlowQuery[] }>(["slow", sort], `/v1/slow-queries?sort=${sort}`);
    const row = (query: SlowQuery) => {
        const key = `${query.graph} ${query.cypher}`;
        return {
            key,
            cells: [
                <button
                    type="button"
                    className="query-text"
                    aria-expanded={open === key}
                    data-row
                    onClick={() => setOpen(open === key ? null : key)}
                >
                    <ChevronRight />
                    <code>{query.cypher}</code>
                </button>,
                <>
                    {count(query.count)}
                    {query.failures > 0 && (
                        <>
                            {" "}
                            <Chip tone="bad">{count(query.failures)} failed</Chip>
                        </>
                    )}
                </>,
                milliseconds(query.p50Ms),
                milliseconds(query.p99Ms),
                milliseconds(query.totalMs),
                bytes(query.memoryBytes),
            ],
            details: open === key && <Plan query={query} />,
        };
    };
    return (
        <Page
            title="Query statistics"
            crumbs={
                <Segments
                    label="Sort by"
                    value={sort}
                    onChange={setSort}
                    options={orders.map((each) => ({ ...each, icon: null }))}
                />
            }
        >
            <Running />
            <p className="lead">
                What this server has run since its start. Queries that differ only in values count together;{" "}
                <code>?</code> stands for a value.
            </p>
            <Loaded of={queries}>
                {({ pages }) =>
                    pages[0]!.queries.length === 0 ? (
                        <p className="muted">No query has run yet.</p>
                    ) : (
                        <DataTable
                            label="Queries"
                            head={["Query", "Number", "p50", "p99", "Total", "Memory"]}
                            numbers={[1, 2, 3, 4, 5]}
                            rows={pages.flatMap((page) => page.queries).map(row)}
                        />
                    )
                }
            </Loaded>
            <More of={queries}>More queries</More>
        </Page>
    );
}
