/** The audit log. */
import { useState } from "react";
import { useInfiniteQuery } from "@tanstack/react-query";
import type { AuditPage } from "hedgerow-client/api";
import { after, get } from "../base/data";
import { Button, Loaded, More, Time } from "../base/parts";
import { Page } from "../frame";
import { DataTable, SilentCells } from "./table";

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
                                        <span className="wrapped">
                                            {[each.object, each.result].filter(Boolean).join(": ")}
                                        </span>,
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
