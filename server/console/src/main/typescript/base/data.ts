/** What the views read from the server. Old data stays visible until new data arrives. */
import { QueryClient, keepPreviousData, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import type {
    Branch,
    BranchTree,
    Commit,
    Graph,
    StoredQuery,
    OperationPage,
    Schema,
    Self,
    TagPage,
} from "hedgerow-client/api";
import { NoAnswer } from "hedgerow-client/http";
import { onReturn } from "./connection";
import { isLive, listen, refreshMs } from "./live";
import { request } from "./request";
import type { NodeCell } from "./values";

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

export const useGraphs = () =>
    useQuery({
        queryKey: ["graphs"],
        queryFn: ({ signal }) => get<{ graphs: Graph[]; next?: string }>("/v1/graphs?limit=1000", signal),
        refetchInterval: refreshMs,
    });

export const useGraph = (graph: string) =>
    useQuery({
        queryKey: ["graph", graph],
        queryFn: ({ signal }) => get<Graph>(graphPath(graph), signal),
        refetchInterval: refreshMs,
        placeholderData: undefined,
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

export const useTags = (graph: string) =>
    useQuery({
        queryKey: ["tags", graph],
        queryFn: ({ signal }) => get<TagPage>(`${graphPath(graph)}/tags?limit=1000`, signal),
        placeholderData: undefined,
    });

/** The queries that are saved with the graph. */
export const useStoredQueries = (graph: string, enabled = true) =>
    useQuery({
        queryKey: ["queries", graph],
        queryFn: ({ signal }) =>
            get<{ queries: StoredQuery[] }>(`${graphPath(graph)}/stored-queries?limit=1000`, signal),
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
        getNextPageParam: (page) => page.next,
    });

export const after = (position: string): string => (position ? `&after=${encodeURIComponent(position)}` : "");

/** @param state `in-flight`, `ended` or empty for both */
export const useOperations = (limit: number, state = "", graph = "") =>
    useQuery({
        queryKey: ["operations", limit, state, graph],
        queryFn: ({ signal }) =>
            get<OperationPage>(
                `/v1/operations?limit=${limit}${state && `&state=${state}`}${graph && `&graph=${encodeURIComponent(graph)}`}`,
                signal,
            ),
        refetchInterval: ({ state }) => (state.data?.operations.some((each) => !each.endedAt) ? 500 : refreshMs()),
    });

export interface FoundNode extends Pick<NodeCell, "name" | "elementId"> {
    commit: string;
    node: NodeCell;
}

/** A node at a version of the graph. */
export function useNode(graph: string, type: string, key: string, at: string, enabled = true) {
    const path = `${graphPath(graph)}/nodes/${encodeURIComponent(type)}/${encodeURIComponent(key)}`;
    return useQuery({
        queryKey: ["node", graph, type, key, at],
        placeholderData: undefined,
        enabled,
        queryFn: ({ signal }) => get<FoundNode>(`${path}?numbers=safe&${view(at)}`, signal),
        select: ({ commit, node, name, elementId }) => ({ commit, node: { ...node, name, elementId } }),
    });
}
