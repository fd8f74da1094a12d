/** What the node and its cluster do and have. */
import { useState } from "react";
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { after, client, get } from "../base/data";
import { refreshMs } from "../base/live";
import type { Graph, Json, Operation } from "../base/records";
import { request, requestOnce } from "../base/request";

export interface Instance {
    id: string;
    state: string;
    address: string;
    zone: string;
    tier: string;
    capacity?: { graphs: number; bytes: number; memoryBytes: number };
    heartbeatAt?: string;
    volumes: string[];
}

export interface Volume {
    id: string;
    state: string;
    tier: string;
    sizeBytes?: number;
    usedBytes?: number;
    graphs: number;
    slots: number;
    instance?: string;
}

export interface Member {
    node: string;
    address: string;
    role: "leader" | "voter" | "learner";
    silentMillis?: number;
}

/** A replica has no numbers if its member does not answer. */
export interface Replica extends Omit<Member, "silentMillis"> {
    behind?: number;
    bytes?: number;
}

export interface Range {
    from: string;
    group: number;
    content?: string;
}

export interface Group {
    group: number;
    term: number;
    committed: number;
    replicas: Replica[];
}

export interface SlowQuery {
    graph?: string;
    cypher: string;
    count: number;
    failures: number;
    p50Ms: number;
    p99Ms: number;
    totalMs: number;
    memoryBytes: number;
    lastAt: string;
    plan: { step: string; details: string }[];
}

export interface Token {
    id: string;
    token?: string;
    name: string;
    right: string;
    graphs?: string[];
    branches?: string;
    createdAt: string;
    expiresAt?: string;
}

export interface AccessKey {
    id: string;
    secret?: string;
    name: string;
    tables: string[];
    actions: string[];
    createdAt: string;
    expiresAt?: string;
}

export interface Page {
    next?: string;
}

const PAGE = 50;

/** A list that the server sorts and pages. */
export const usePages = <T extends Page>(key: string[], path: string) =>
    useInfiniteQuery({
        queryKey: key,
        queryFn: ({ signal, pageParam }) =>
            get<T>(`${path}${path.includes("?") ? "&" : "?"}limit=${PAGE}${after(pageParam)}`, signal),
        initialPageParam: "",
        getNextPageParam: (page) => page.next,
        refetchInterval: refreshMs,
    });

export type GraphOrder = "attention" | "behind" | "size" | "name";

export const useSortedGraphs = (sort: GraphOrder) =>
    usePages<Page & { graphs: Graph[] }>(["graphs", sort], `/v1/graphs?sort=${sort}`);

export const useOperation = (id: string | undefined) =>
    useQuery({
        queryKey: ["operation", id],
        queryFn: ({ signal }) => get<Operation>(`/v1/operations/${encodeURIComponent(id!)}`, signal),
        enabled: id !== undefined,
        placeholderData: undefined,
        refetchInterval: ({ state }) => (state.data?.endedAt ? false : 500),
    });

/** Reads a table by the DynamoDB API. */
export const dynamo = <T>(action: string, body: Json, signal: AbortSignal): Promise<T> =>
    request<T>("POST", `/v1/tables/${action}`, { body, signal });

/** Runs an action once at a time, and then reads everything again. */
export function useAction() {
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const run = async <T>(path: string, body?: unknown): Promise<T | undefined> => {
        setBusy(true);
        setError(null);
        try {
            return await requestOnce<T>(path, body, () => undefined);
        } catch (failure) {
            setError(failure as Error);
            return undefined;
        } finally {
            await client.invalidateQueries();
            setBusy(false);
        }
    };
    return { busy, error, run };
}

const UNITS = ["B", "KB", "MB", "GB", "TB", "PB"];

export function bytes(number: number): string {
    const power = number < 1000 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log10(number) / 3));
    const value = number / 1000 ** power;
    return `${value >= 10 || power === 0 ? Math.round(value) : value.toFixed(1)} ${UNITS[power]}`;
}
