/** Requests to merge a branch, and what their merge would do. */
import { useEffect, useRef, useState } from "react";
import { type InfiniteData, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import type {
    ChangeGroup,
    ChangeGroupPage,
    Comparison,
    Diff,
    Json,
    Review,
    ReviewConflict,
    ReviewPage,
} from "hedgerow-client/api";
import { HedgerowError } from "hedgerow-client/http";
import { lineGroups } from "hedgerow-client/lines";
import { after, get, getAll, graphPath, useStoredQueries } from "../base/data";
import { refreshMs } from "../base/live";
import { parse, send } from "../base/request";
import { write } from "../base/write";

export type Take = "base" | "ours" | "theirs" | "sum";

const CONFLICTS = 100;
export const CHANGES = 50;
/** The further groups that a page has in a memory. */
const ENTRIES = 950;

export const reviewPath = (graph: string, id = ""): string =>
    `${graphPath(graph)}/reviews${id && `/${encodeURIComponent(id)}`}`;

/** All reviews that have not ended, the newest first. */
export const useOpenReviews = (graph: string) =>
    useQuery({
        queryKey: ["reviews", graph],
        queryFn: async ({ signal }) => {
            const inState = (state: string) =>
                getAll(`${reviewPath(graph)}?state=${state}`, (of: ReviewPage) => of.reviews, signal);
            const all = await Promise.all(["open", "changes_requested"].map(inState));
            // a review can change its state between the two reads
            return [...new Map(all.flat().map((each) => [each.id, each])).values()].toSorted(
                (a, b) => Number(b.id) - Number(a.id),
            );
        },
        refetchInterval: refreshMs,
        placeholderData: undefined,
    });

export const useReview = (graph: string, id: string) =>
    useQuery({
        queryKey: ["review", graph, id],
        queryFn: ({ signal }) => get<Review>(reviewPath(graph, id), signal),
        refetchInterval: refreshMs,
        placeholderData: undefined,
    });

/**
 * @param version changes whenever there is something else to read
 */
export const useConflicts = (graph: string, id: string, version: string) =>
    useInfiniteQuery({
        queryKey: ["conflicts", graph, id, version],
        queryFn: ({ signal, pageParam }) =>
            get<{ conflicts: ReviewConflict[]; total: number; next?: string }>(
                `${reviewPath(graph, id)}/conflicts?limit=${CONFLICTS}${after(pageParam)}`,
                signal,
            ),
        initialPageParam: "",
        getNextPageParam: (page) => page.next,
    });

/** A review, and the state of it that the page shows. */
export interface Seen {
    graph: string;
    review: string;
    fromCommit: string;
    intoCommit: string;
    resolutions: string;
    /** The event whose version the changes are compared with, instead of the target branch. */
    since?: number | undefined;
}

export const hasEntries = (groups: ChangeGroup[]): boolean => groups.some((group) => group.entry);

/** Whether a resolution was refused because the review is no longer what the page shows. */
export const isStale = (error: unknown): boolean =>
    error instanceof HedgerowError && error.code === "precondition_failed";

const pinned = ({ intoCommit, since }: Seen): string =>
    (intoCommit && `&intoCommit=${intoCommit}`) + (since ? `&since=${since}` : "");

/** A memory's facts are read without a click. They are one page, which keeps the reviewer's place when it is read again. */
export const useGroups = (seen: Seen, label: string, isStanding: boolean) =>
    useInfiniteQuery({
        queryKey: ["changes", seen.graph, seen.review, seen, label],
        // One comparison must not be shown under the heading of another.
        placeholderData: (data: InfiniteData<ChangeGroupPage, string> | undefined, query) =>
            (query?.queryKey[3] as Seen | undefined)?.since === seen.since ? data : undefined,
        queryFn: async ({ signal, pageParam }) => {
            const read = (limit: number, position: string) =>
                get<ChangeGroupPage>(
                    `${reviewPath(seen.graph, seen.review)}/groups?limit=${limit}${pinned(seen)}` +
                        (label && `&label=${encodeURIComponent(label)}`) +
                        after(position),
                    signal,
                );
            const first = await read(CHANGES, pageParam);
            if (!first.next || !(isStanding || hasEntries(first.groups))) {
                return first;
            }
            const rest = await read(ENTRIES, first.next);
            return { ...rest, groups: [...first.groups, ...rest.groups] };
        },
        initialPageParam: "",
        getNextPageParam: (page) => page.next,
    });

export const changesPath = (seen: Seen, group: string): string =>
    `${reviewPath(seen.graph, seen.review)}/changes?limit=${CHANGES}${pinned(seen)}&group=${group}`;

export const useGroupRows = (seen: Seen, group: string, enabled: boolean) =>
    useInfiniteQuery({
        queryKey: ["group", seen, group],
        queryFn: ({ signal, pageParam }) => get<Diff>(changesPath(seen, group) + after(pageParam), signal),
        initialPageParam: "",
        getNextPageParam: (page) => page.next,
        staleTime: Infinity,
        placeholderData: undefined,
        enabled,
    });

export interface Comparisons {
    done: Comparison[];
    running: boolean;
    error?: Error;
}

/** Runs the checks and watched queries on the result of the merge. Each is shown when it is known. */
export function useComparisons(graph: string, { id, into, effect }: Review, version: string): Comparisons {
    // without a query, the merge need not be computed in memory
    const saved = useStoredQueries(graph, into === "main");
    const isNeeded =
        !effect?.masked &&
        (into !== "main" ||
            (saved.data?.queries.some(({ kind }) => kind === "check" || kind === "watched") ?? saved.isError));
    const [state, setState] = useState<Comparisons>({ done: [], running: true });
    const shown = useRef(state);
    shown.current = state;
    useEffect(() => {
        if (!isNeeded) {
            setState({ done: [], running: saved.isPending });
            return;
        }
        const control = new AbortController();
        const next: Comparison[] = [];
        // the earlier results stay until the new ones are complete
        const show = (running: boolean, error?: Error) =>
            setState({
                done: running && shown.current.done.length > next.length ? shown.current.done : [...next],
                running,
                ...(error ? { error } : {}),
            });
        const read = async () => {
            const response = await send("POST", `${graphPath(graph)}/compare?values=typed`, {
                body: { to: { review: id } },
                accept: "application/x-ndjson",
                signal: control.signal,
            });
            for await (const lines of lineGroups(response)) {
                for (const line of lines.map(parse<Comparison | { problem: Record<string, unknown> }>)) {
                    if (!("query" in line)) {
                        throw new HedgerowError(Number(line.problem?.status), line.problem ?? {});
                    }
                    next.push(line);
                }
                show(true);
            }
            show(false);
        };
        setState((before) => ({ done: before.done, running: true }));
        read().catch((error: Error) => control.signal.aborted || show(false, error));
        return () => control.abort();
    }, [graph, id, version, isNeeded, saved.isPending]);
    return state;
}

export const decide = (
    graph: string,
    id: string,
    { conflict }: ReviewConflict,
    chosen: { take: string } | { value: Json },
) =>
    write("PUT", `${reviewPath(graph, id)}/resolutions`, {
        resolutions: [{ conflict: conflict.id, digest: conflict.digest, ...chosen }],
    });
