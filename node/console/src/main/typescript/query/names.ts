/** Cypher for nodes that the console has seen in results. */
import type { EdgeType, Json, NodeType, Schema } from "../base/api";
import { plain } from "../base/values";

/** A label, type or property as it is written in a query. */
export const name = (text: string): string =>
    /^[A-Za-z_]\w*$/.test(text) ? text : `\`${text.replaceAll("`", "``")}\``;

/** A pattern from `a` to `b` that matches one pair of ends of an edge type. */
export const edgePattern = (type: EdgeType, variable: string): string =>
    `(a:${name(type.from)})-[${variable}:${name(type.relationshipType)}]->(b:${name(type.to)})`;

export interface NodePattern {
    cypher: string;
    parameters: Record<string, Json>;
}

/**
 * A pattern that matches one node by its key.
 *
 * @param variable of the pattern
 * @return undefined for a type without a key
 */
export function nodePattern(schema: Schema, type: string, key: Json, variable: string): NodePattern | undefined {
    if (schema.open) {
        return {
            cypher: `(${variable} WHERE elementId(${variable}) = $${variable}0)`,
            parameters: { [`${variable}0`]: key },
        };
    }
    const known: NodeType | undefined = schema.nodes.find((each) => each.name === type);
    if (!known || known.key.length === 0) {
        return undefined;
    }
    const values = known.key.length === 1 ? [key] : (plain(key) as Json[]);
    const parameters: Record<string, Json> = {};
    const members = known.key.map((property, index) => {
        parameters[`${variable}${index}`] = values[index] ?? null;
        return `${name(property)}: $${variable}${index}`;
    });
    return { cypher: `(${variable}:${name(type)} {${members.join(", ")}})`, parameters };
}
