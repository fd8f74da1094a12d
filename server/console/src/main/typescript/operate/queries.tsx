/** The open transactions, and the queries that took most time on this server, with the plan of each. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { ChevronRight } from "lucide-react";
import type { RunningQueries, RunningQuery, SlowQueries, SlowQuery } from "hedgerow-client/api";
import { get, usePages } from "../base/data";
import { count, milliseconds } from "../base/format";
import { Chip, Link, Loaded, More, Segments, Time } from "../base/parts";
import { write } from "../base/write";
import { Confirm } from "../form";
import { Page } from "../frame";
import { bytes } from "./data";
import { DataTable } from "./table";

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
    const open =
        useQuery({
            queryKey: ["running"],
            queryFn: ({ signal }) => get<RunningQueries>("/v1/running-queries", signal),
            refetchInterval: 2000,
        }).data?.queries ?? [];
    const row = (query: RunningQuery) => ({
        key: query.id,
        cells: [
            <Confirm
                label="Cancel"
                name={`Cancel ${query.id}`}
                title={`End the transaction of ${query.actor}?`}
                submit="End it"
                onSubmit={() => write("DELETE", `/v1/running-queries/${encodeURIComponent(query.id)}`)}
            >
                <p>
                    <code>{query.id}</code> on {query.graph} is rolled back, and loses what it has not committed.
                </p>
            </Confirm>,
            query.cypher ? (
                <code className="wrapped">{query.cypher}</code>
            ) : (
                <span className="muted">None running</span>
            ),
            query.graph,
            query.actor,
            <Time of={query.since} />,
            state(query),
            count(query.locks),
            <code>{query.id}</code>,
        ],
    });
    return (
        open.length > 0 && (
            <>
                <h2>Running queries and open transactions</h2>
                <DataTable
                    label="Open transactions"
                    head={["", "Query", "Graph", "Actor", "Since", "State", "Locks", "Transaction"]}
                    numbers={[6]}
                    rows={open.map(row)}
                />
            </>
        )
    );
}

export function QueriesView() {
    const [sort, setSort] = useState<Order>("total");
    const [open, setOpen] = useState<string | null>(null);
    const queries = usePages<SlowQueries>(["slow", sort], `/v1/slow-queries?sort=${sort}`);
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
