/** Finds nodes by a part of their name or key. */
import type { Schema } from "hedgerow-client/api";
import { type NodeCell, captionProperty, cell } from "../base/values";
import { name } from "./names";
import { ask } from "./run";

export interface FoundNode {
    text: string;
    node: NodeCell;
}

const TYPES_PER_QUERY = 16;
const NODES_MAX = 5;
const TIME_MS = 1500;

/** At most a few nodes of each type. A query ends after a moment, so it is no load for large graphs. */
export async function findNodes(schema: Schema, at: string, text: string, signal: AbortSignal): Promise<FoundNode[]> {
    const searches = schema.nodes.flatMap((type) => {
        const properties = [...new Set([captionProperty(schema, type.name), "name", ...type.key.slice(0, 1)])].filter(
            (each): each is string => type.properties.some(({ name }) => name === each),
        );
        const conditions = properties.map((each) => `toLower(toStringOrNull(n.${name(each)})) CONTAINS $text`);
        return conditions.length === 0
            ? []
            : [`MATCH (n:${name(type.name)}) WHERE ${conditions.join(" OR ")} RETURN n LIMIT ${NODES_MAX}`];
    });
    const options = { at, parameters: { text: text.toLowerCase() }, timeoutMs: TIME_MS, signal };
    // a node is found once for each of its labels
    const found = new Map<string, FoundNode>();
    while (searches.length > 0) {
        for (const [value] of await ask(
            schema.graph,
            searches.splice(0, TYPES_PER_QUERY).join(" UNION ALL "),
            options,
        )) {
            const { node } = cell(value) as { node: NodeCell };
            found.set(node.elementId, { text, node });
        }
    }
    return [...found.values()];
}
