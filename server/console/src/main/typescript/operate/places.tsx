/** The views of the server that the side bar and the search offer. */
import { useQuery } from "@tanstack/react-query";
import { Activity, ArchiveRestore, Gauge, KeyRound, ScrollText, Server, Table } from "lucide-react";
import type { AccessKey, Cells, Self, SignInOptions } from "hedgerow-client/api";
import { HedgerowError } from "hedgerow-client/http";
import { get, useCaller } from "../base/data";
import { dynamo } from "./data";

/** Every server has the system tables, whose names begin with this. */
const SYSTEM_TABLE = "hedgerow-";
const STALE_MS = 60_000;

/** A part that cannot answer counts as used, because that is when an operator looks for its view. */
function useProbe(part: string, enabled: boolean, isUsed: (signal: AbortSignal) => Promise<boolean>): boolean {
    const { data, error } = useQuery({
        queryKey: ["in-use", part],
        queryFn: ({ signal }) => isUsed(signal),
        enabled,
        staleTime: STALE_MS,
    });
    return enabled && (data ?? (error instanceof HedgerowError && error.status >= 500));
}

/** A user's `right` is the highest on any graph, so only the grants tell whether an action covers the tenant. */
const coversTenant = ({ graphs, branches, user, grants = [] }: Self, action: string): boolean =>
    !graphs &&
    !branches &&
    (!user ||
        grants.some(
            (each) =>
                (each.actions.includes("administer") || each.actions.includes(action)) &&
                each.graphs.includes("*") &&
                each.branches.includes("*"),
        ));

/** What the caller may do beyond single graphs. */
export function useReach() {
    const caller = useCaller().data;
    const seesAll = caller !== undefined && coversTenant(caller, "administer");
    return {
        seesAll,
        administers: seesAll && caller.right === "administer",
        creates: caller !== undefined && caller.right !== "read" && coversTenant(caller, "create"),
    };
}

/** Which optional parts are in use. It asks only what the caller may, because the audit log records each refusal. */
export function usePartsInUse() {
    const caller = useCaller().data;
    const { seesAll, administers } = useReach();
    const operates = seesAll && caller?.tenant === "default";
    const fleet = useProbe("fleet", operates, async (signal) => {
        const { cells } = await get<Cells>("/v1/cells", signal);
        return cells.length > 1 || cells.some((cell) => cell.members.length > 1);
    });
    const tables = useProbe("tables", operates, async (signal) => {
        const { TableNames } = await dynamo<{ TableNames: string[] }>("ListTables", {}, signal);
        return (
            TableNames.some((name) => !name.startsWith(SYSTEM_TABLE)) ||
            (administers && (await get<{ keys: AccessKey[] }>("/v1/keys?limit=1", signal)).keys.length > 0)
        );
    });
    const users = useProbe("users", administers, async (signal) => {
        const options = await get<SignInOptions>(`/v1/sign-in?tenant=${encodeURIComponent(caller!.tenant)}`, signal);
        return options.passwords || options.provider !== undefined;
    });
    return { fleet, tables, users };
}

export function useServerPlaces() {
    const { fleet, tables, users } = usePartsInUse();
    const { administers } = useReach();
    return (
        [
            { view: "operations", text: "Operations", icon: <Activity />, isShown: true },
            { view: "queries", text: "Query statistics", icon: <Gauge />, isShown: true },
            { view: "fleet", text: "Fleet", icon: <Server />, isShown: fleet },
            { view: "tables", text: "Tables", icon: <Table />, isShown: tables },
            { view: "backups", text: "Backups", icon: <ArchiveRestore />, isShown: administers },
            { view: "access", text: "Access", icon: <KeyRound />, isShown: true },
            { view: "audit", text: "Audit log", icon: <ScrollText />, isShown: users },
        ] as const
    ).filter((place) => place.isShown);
}
