/** What a drawing adds to a result: neighbours, the relationships between its nodes, and another version. */
import { useEffect, useMemo, useRef, useState } from "react";
import { useQuery } from "@tanstack/react-query";
import type { Json, Schema } from "hedgerow-client/api";
import { count } from "../base/format";
import { type NodeCell, caption } from "../base/values";
import { type Neighbours, neighbourQuery } from "./details";
import { type Entity, elementsOf, endIds, entitiesOf, isNode, cellId } from "./graph";
import type { Result } from "./result";
import { ROWS_MAX, read } from "./run";

/** The relationships that one expansion adds. */
export const NEIGHBOURS = 50;

const BETWEEN = "MATCH (a)-[r]->(b) WHERE elementId(a) IN $ids AND elementId(b) IN $ids RETURN r";

function useBetween(graph: string, at: string | undefined, entities: Map<string, Entity>, enabled: boolean) {
    const ids = enabled ? [...entities.values()].filter(isNode).map((node) => node.elementId) : [];
    const found = useQuery({
        queryKey: ["between", graph, at, ids],
        queryFn: ({ signal }) => read(graph, BETWEEN, { at, parameters: { ids }, maxRows: ROWS_MAX, signal }),
        enabled: ids.length > 0,
        placeholderData: undefined,
    });
    const all = useMemo(() => entitiesOf(found.data?.rows ?? [], new Map(entities)), [entities, found.data]);
    return { all, data: found.data, error: found.error, isComplete: ids.length === 0 || found.data !== undefined };
}

/**
 * Everything is read at the commit of its result.
 *
 * @param base the version to compare with. Expansions are left out then, because they would count as differences.
 */
export function useExploration(
    graph: string,
    result: Result,
    schema: Schema | undefined,
    base: string | undefined,
    connects: boolean,
) {
    // a layout for each group of rows would move the nodes all the time
    const settled = useRef<Result>(undefined);
    settled.current = result.running ? settled.current : result;
    const { rows, header, summary, query } = settled.current ?? {};
    const [added, setAdded] = useState<{ to: unknown; rows: Json[][]; note?: string; error?: Error }>();
    const expanded = added?.to === header && !base ? added : undefined;
    const control = useRef<AbortController>(null!);
    useEffect(() => {
        const own = (control.current = new AbortController());
        return () => own.abort();
    }, [header]);

    const other = useQuery({
        // each run reads the other branch again
        queryKey: ["compared", graph, base, query, summary],
        queryFn: ({ signal }) =>
            read(graph, query!.cypher, {
                at: base,
                parameters: query!.parameters,
                maxRows: ROWS_MAX,
                timeoutMs: 30_000,
                signal,
            }),
        enabled: base !== undefined && summary !== undefined,
        placeholderData: undefined,
        staleTime: Infinity,
        gcTime: 0,
    });
    const returned = useMemo(() => entitiesOf([rows ?? [], expanded?.rows ?? []]), [rows, expanded?.rows]);
    const compared = useMemo(() => entitiesOf(other.data?.rows ?? []), [other.data]);
    const now = useBetween(graph, header?.commit, returned, connects);
    const before = useBetween(graph, other.data?.commit, compared, connects);
    const baseCommit = now.isComplete && before.isComplete ? other.data?.commit : undefined;
    const elements = useMemo(
        () => elementsOf(now.all, baseCommit ? before.all : now.all),
        [now.all, before.all, baseCommit],
    );

    /** Adds the next relationships of a node that are not drawn yet: those of one kind, or any. */
    const expand = async (node: NodeCell, kind?: Neighbours) => {
        const { signal } = control.current;
        const drawn = [...returned.values()].flatMap((each) => {
            const ends: string[] = isNode(each) ? [] : endIds(each);
            return ends.includes(cellId(node)) && ends.every((id) => returned.has(id)) ? [each.id!] : [];
        });
        const { cypher, parameters } = neighbourQuery(schema, node, kind, NEIGHBOURS + 1, drawn);
        const found = await read(graph, cypher, { at: header?.commit, parameters, maxRows: NEIGHBOURS, signal }).then(
            ({ rows, truncated }) => ({
                rows,
                note: truncated
                    ? `${caption(node)} has more relationships. Expand it again for up to ${NEIGHBOURS} more.`
                    : rows.length === 0
                      ? "These relationships are all drawn."
                      : "",
            }),
            (error: Error) => ({ rows: [], error }),
        );
        if (!signal.aborted) {
            setAdded((old) => ({
                ...found,
                to: header,
                rows: [...(old && old.to === header ? old.rows : []), ...found.rows],
            }));
        }
    };
    const notes = [
        expanded?.note,
        (now.data?.truncated || before.data?.truncated) &&
            `Only the first ${count(ROWS_MAX)} relationships between these nodes were read.`,
        baseCommit &&
            (summary?.truncated || other.data?.truncated) &&
            `Only the first ${count(ROWS_MAX)} rows of each version are compared, so later ones can look added or removed.`,
    ];
    const failed = other.error && new Error(`Cannot compare with ${base}: ${other.error.message}`);
    return { elements, expand, baseCommit, notes, error: failed ?? now.error ?? before.error ?? expanded?.error };
}
