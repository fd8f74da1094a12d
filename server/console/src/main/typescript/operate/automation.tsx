/** The schedules of a graph, and the webhooks, each with its last operation. */
import { useQuery } from "@tanstack/react-query";
import type { Operation, Schedule, Webhook } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { get, useCaller } from "../base/data";
import { count } from "../base/format";
import { refreshMs } from "../base/live";
import { Button, Link } from "../base/parts";
import { write } from "../base/write";
import { DataTable, SilentCells } from "./table";

export const useList = <T,>(path: string, enabled = true) =>
    useQuery({
        queryKey: ["operations", path],
        queryFn: ({ signal }) => get<T>(path, signal),
        placeholderData: undefined,
        refetchInterval: refreshMs,
        enabled,
    }).data;

export const last = (operation: Operation | undefined) =>
    operation ? <Link to={{ view: "operations", id: operation.id }}>{operation.state}</Link> : "none";

export function Schedules({ graph }: { graph: string }) {
    const path = `/v1/graphs/${encodeURIComponent(graph)}/schedules`;
    const schedules = useList<{ schedules: Schedule[] }>(path)?.schedules ?? [];
    const { busy, status, run } = useAction();
    return (
        schedules.length > 0 && (
            <div className="automation">
                <DataTable
                    label="Schedules"
                    head={["Schedule", "Action", "When", "Next", "Last operation", ""]}
                    rows={schedules.map((each) => ({
                        key: each.name,
                        cells: [
                            each.name,
                            `${each.action} ${each.branch ?? ""}`,
                            each.everyMs ? `every ${count(each.everyMs / 1000)} s` : `${each.cron} ${each.timeZone}`,
                            each.nextAt ? new Date(each.nextAt).toLocaleString() : "paused",
                            last(each.lastOperation),
                            <Button
                                small
                                disabled={busy}
                                onClick={() =>
                                    void run(() =>
                                        write("POST", `${path}/${each.name}/${each.paused ? "resume" : "pause"}`),
                                    )
                                }
                            >
                                {each.paused ? "Resume" : "Pause"}
                            </Button>,
                        ],
                    }))}
                />
                {status}
            </div>
        )
    );
}

export function Webhooks({ graph }: { graph: string }) {
    const caller = useCaller().data;
    const found = useList<{ webhooks: Webhook[]; silentCells?: string[] }>(
        "/v1/webhooks",
        caller?.right === "administer" && !caller.graphs && caller.branches === undefined,
    );
    const webhooks = (found?.webhooks ?? []).filter((each) => !graph || (each.graph ?? graph) === graph);
    const { busy, status, run } = useAction();
    return (
        webhooks.length > 0 && (
            <div className="automation">
                <SilentCells of={found?.silentCells}>Webhooks</SilentCells>
                <DataTable
                    label="Webhooks"
                    head={["Webhook", "Receiver", "Events", "Graph", "Last delivery", ""]}
                    rows={webhooks.map((each) => ({
                        key: each.name,
                        cells: [
                            each.name,
                            each.origin,
                            each.events.join(", "),
                            each.graph ?? "all",
                            last(each.lastOperation),
                            <Button
                                small
                                disabled={busy}
                                onClick={() => void run(() => write("POST", `/v1/webhooks/${each.name}/test`))}
                            >
                                Test
                            </Button>,
                        ],
                    }))}
                />
                {status}
            </div>
        )
    );
}
