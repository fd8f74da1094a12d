/** What the views read from the server. Old data stays visible until new data arrives. */
import { QueryClient, keepPreviousData, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import type {
    Branch,
    BranchTree,
    Commit,
    Graph,
    GraphPage,
    StoredQueryPage,
    OperationPage,
    Release,
    Schema,
    Self,
    TagPage,
} from "hedgerow-client/api";
import { NoAnswer } from "hedgerow-client/http";
import { onReturn } from "./connection";
import { isLive, listen, refreshMs } from "./live";
import { request } from "./request";

const RETRIES = 3;

export const client = new QueryClient({
    defaultOptions: {
        queries: {
            staleTime: 1000,
            retry: (failures, error) => !(error instanceof NoAnswer) && isTemporary(error) && failures < RETRIES,
            networkMode: "always",
            placeholderData: keepPreviousData,
        },
    },
});

listen(client);

// events announce what has changed meanwhile, so only what failed is read again
onReturn(
    () =>
        void client.invalidateQueries({
            predicate: ({ state }) => !isLive() || state.status === "error",
        }),
);

function isTemporary(error: Error): boolean {
    return "status" in error && error.status === 503;
}

export const graphPath = (graph: string): string => `/v1/graphs/${encodeURIComponent(graph)}`;
const view = (at: string | undefined): string => `at=${encodeURIComponent(at ?? "main")}`;

export const get = <T>(path: string, signal: AbortSignal): Promise<T> => request<T>("GET", path, { signal });

export const useCaller = () =>
    useQuery({ queryKey: ["caller"], queryFn: ({ signal }) => get<Self>("/v1/tokens/self", signal) });

export interface Paged {
    next?: string;
}

const PAGE = 50;
const PAGE_MAX = 1000;

const page = (path: string, limit: number, position: string): string =>
    `${path}${path.includes("?") ? "&" : "?"}limit=${limit}${after(position)}`;

/** A list that the server sorts and pages. */
export const usePages = <T extends Paged>(key: string[], path: string) =>
    useInfiniteQuery({
        queryKey: key,
        queryFn: ({ signal, pageParam }) => get<T>(page(path, PAGE, pageParam), signal),
        initialPageParam: "",
        getNextPageParam: (last) => last.next,
        refetchInterval: refreshMs,
    });

/** All pages of a list, for what searches or counts it. */
export async function getAll<T extends Paged, E>(path: string, items: (of: T) => E[], signal: AbortSignal) {
    const all: E[] = [];
    let position = "";
    do {
        const found = await get<T>(page(path, PAGE_MAX, position), signal);
        all.push(...items(found));
        position = found.next ?? "";
    } while (position);
    return all;
}

/** @param isWhole false if the first thousand suffice */
export const useGraphs = (isWhole = true) =>
    useQuery({
        queryKey: ["graphs", isWhole],
        queryFn: async ({ signal }): Promise<{ graphs: Graph[] }> =>
            isWhole
                ? { graphs: await getAll("/v1/graphs", (of: GraphPage) => of.graphs, signal) }
                : get<GraphPage>(page("/v1/graphs", PAGE_MAX, ""), signal),
        refetchInterval: refreshMs,
    });

export const useGraph = (graph: string, enabled = true) =>
    useQuery({
        queryKey: ["graph", graph],
        queryFn: ({ signal }) => get<Graph>(graphPath(graph), signal),
        refetchInterval: refreshMs,
        placeholderData: undefined,
        enabled,
    });

export const useSchema = (graph: string, at?: string, enabled = true) =>
    useQuery({
        queryKey: ["schema", graph, at ?? "main"],
        queryFn: ({ signal }) => get<Schema>(`${graphPath(graph)}/schema?counts=true&${view(at)}`, signal),
        placeholderData: (before) => (before?.graph === graph ? before : undefined),
        enabled,
    });

export const branchPath = (graph: string, name: string): string =>
    `${graphPath(graph)}/branches/${encodeURIComponent(name)}`;

/** All branches, depth first, without what is expensive to compute for thousands. */
export const useBranches = (graph: string) =>
    useQuery({
        queryKey: ["branches", graph],
        queryFn: ({ signal }) => get<BranchTree>(`${branchPath(graph, "main")}/tree`, signal),
    });

/** A branch with its relation to its parent and to the caller. */
export const useBranch = (graph: string, name: string) =>
    useQuery({
        queryKey: ["branches", graph, name],
        queryFn: ({ signal }) => get<Branch>(branchPath(graph, name), signal),
        placeholderData: undefined,
    });

/** Whether the server would let the caller do this with the branch. False until that is known. */
export const useMay = (graph: string, branch: string, action: Branch["may"][number]): boolean =>
    useBranch(graph, branch).data?.may.includes(action) ?? false;

export const releasePath = (graph: string, branch: string): string =>
    `${graphPath(graph)}/release?branch=${encodeURIComponent(branch)}`;

/** What the readers of a branch see. */
export const useRelease = (graph: string, branch: string) =>
    useQuery({
        queryKey: ["release", graph, branch],
        queryFn: ({ signal }) => get<Release>(releasePath(graph, branch), signal),
        refetchInterval: refreshMs,
        placeholderData: undefined,
    });

export const useTags = (graph: string) =>
    useQuery({
        queryKey: ["tags", graph],
        queryFn: async ({ signal }) => ({
            tags: await getAll(`${graphPath(graph)}/tags`, (of: TagPage) => of.tags, signal),
        }),
        placeholderData: undefined,
    });

/** The queries that are saved with the graph. */
export const useStoredQueries = (graph: string, enabled = true) =>
    useQuery({
        queryKey: ["queries", graph],
        queryFn: async ({ signal }) => ({
            queries: await getAll(`${graphPath(graph)}/stored-queries`, (of: StoredQueryPage) => of.queries, signal),
        }),
        enabled,
    });

const COMMITS = 50;

export const useCommits = (graph: string, branch = "main") =>
    useInfiniteQuery({
        queryKey: ["commits", graph, branch],
        queryFn: ({ signal, pageParam }) =>
            get<{ commits: Commit[]; next?: string }>(
                `${graphPath(graph)}/log?on=${encodeURIComponent(branch)}&limit=${COMMITS}${after(pageParam)}`,
                signal,
            ),
        initialPageParam: "",
        getNextPageParam: (last) => last.next,
    });

export const after = (position: string): string => (position ? `&after=${encodeURIComponent(position)}` : "");

/** @param state `in-flight`, `ended` or empty for both */
export const useOperations = (state = "", graph = "") =>
    useInfiniteQuery({
        queryKey: ["operations", state, graph],
        queryFn: ({ signal, pageParam }) =>
            get<OperationPage>(
                page("/v1/operations", PAGE, pageParam) +
                    `${state && `&state=${state}`}${graph && `&graph=${encodeURIComponent(graph)}`}`,
                signal,
            ),
        initialPageParam: "",
        getNextPageParam: (last) => last.next || undefined,
        refetchInterval: ({ state: { data } }) =>
            data?.pages.some(({ operations }) => operations.some((each) => !each.endedAt)) ? 500 : refreshMs(),
    });
