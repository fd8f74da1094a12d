/** Finds nodes by a part of their name or key. */
import type { Schema } from "hedgerow-client/api";
import { type NodeCell, captionProperty, cell } from "../base/values";
import { name } from "./names";
import { ask } from "./run";

export interface FoundNode {
    text: string;
    node: NodeCell;
}

const TYPES_MAX = 8;
const NODES_MAX = 5;
const TIME_MS = 1500;

/** At most a few nodes of each type. The search ends after a moment, so it is no load for large graphs. */
export async function findNodes(
    graph: string,
    schema: Schema,
    text: string,
    signal: AbortSignal,
): Promise<FoundNode[]> {
    const searches = schema.nodes.slice(0, TYPES_MAX).flatMap((type) => {
        const properties = [...new Set([captionProperty(schema, type.name), "name", ...type.key.slice(0, 1)])].filter(
            (each): each is string => type.properties.some(({ name }) => name === each),
        );
        const conditions = properties.map((each) => `toLower(toString(n.${name(each)})) CONTAINS $text`);
        return conditions.length === 0
            ? []
            : [`MATCH (n:${name(type.name)}) WHERE ${conditions.join(" OR ")} RETURN n LIMIT ${NODES_MAX}`];
    });
    if (searches.length === 0) {
        return [];
    }
    const rows = await ask(graph, searches.join(" UNION ALL "), {
        parameters: { text: text.toLowerCase() },
        timeoutMs: TIME_MS,
        signal,
    });
    return rows
        .map(([value]) => cell(value))
        .flatMap((each) => (each.kind === "node" ? [{ text, node: each.node }] : []));
}
