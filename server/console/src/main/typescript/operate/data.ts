/** What the server and its cluster do and have. */
import { useState } from "react";
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import type { GraphPage, Json, Operation } from "hedgerow-client/api";
import { after, client, get } from "../base/data";
import { refreshMs } from "../base/live";
import { requestOnce } from "../base/once";
import { request } from "../base/request";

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

export type GraphOrder = "attention" | "behind" | "size" | "usage" | "name";

export const useSortedGraphs = (sort: GraphOrder, filter: string) =>
    usePages<GraphPage>(
        ["graphs", sort, filter],
        `/v1/graphs?sort=${sort}${filter && `&match=${encodeURIComponent(`*${filter}*`)}`}`,
    );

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
