/** Names of the schema in Cypher. */
import type { EdgeType } from "hedgerow-client/api";

/** A label, type or property as it is written in a query. */
export const name = (text: string): string =>
    /^[A-Za-z_]\w*$/.test(text) ? text : `\`${text.replaceAll("`", "``")}\``;

/** A pattern from `a` to `b` that matches one pair of ends of an edge type. */
export const edgePattern = (type: EdgeType, variable: string): string =>
    `(a:${name(type.from)})-[${variable}:${name(type.relationshipType)}]->(b:${name(type.to)})`;
