/** What the server and its cluster do and have. */
import { useQuery } from "@tanstack/react-query";
import type { GraphPage, Json, Operation } from "hedgerow-client/api";
import { get, usePages } from "../base/data";
import { request } from "../base/request";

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

const UNITS = ["B", "KB", "MB", "GB", "TB", "PB"];

export function bytes(number: number): string {
    const power = number < 1000 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log10(number) / 3));
    const value = number / 1000 ** power;
    return `${value >= 10 || power === 0 ? Math.round(value) : value.toFixed(1)} ${UNITS[power]}`;
}
