/**
 * The edits of an open graph as one Cypher statement, and so one commit. A mutation cannot make them: it replaces all
 * properties of a row.
 *
 * A query has no `ifHead`. Instead the statement fails if a value that it overwrites differs from the one at the commit
 * that the edits were compared with.
 */
import type { EdgeType, Json, Schema } from "hedgerow-client/api";
import { openValue } from "../base/input";
import { own } from "../base/values";
import { name } from "../query/names";
import { ask } from "../query/run";
import type { Edit } from "./edits";
import { ID, type RowType, endCaption, isEdge, propertiesOf } from "./rows";

/** Values as strings, which survive JSON unchanged. A prefix stands for a list, since an embedding is large. */
const FINGERPRINT = "[k IN c.names | [v IN coalesce([] + e[k], [])[..100] | coalesce(toStringOrNull(v), '')]]";

const match = (type: RowType): string => `MATCH ${isEdge(type) ? "()-[e]->()" : "(e)"} WHERE elementId(e) = c.id`;

/** Binds the only node that has the typed caption or element id. */
const end = (schema: Schema, type: EdgeType, side: "from" | "to", variable: string): string =>
    `WITH *, COLLECT { MATCH (x:${name(type[side])}) ` +
    `WHERE elementId(x) = c.${side} OR ${endCaption(schema, type[side], "x")} = c.${side} RETURN x } AS ${side}s ` +
    `CALL apoc.util.validate(size(${side}s) <> 1, ` +
    `'expected one node with the caption or element id "%s", found %d', [c.${side}, size(${side}s)]) ` +
    `WITH *, ${side}s[0] AS ${variable} `;

/** What an edit does with its parameters `c`. */
function clauses(schema: Schema, type: RowType, edit: Edit): string {
    if (edit.op !== "insert") {
        return (
            `OPTIONAL ${match(type)} ` +
            `CALL apoc.util.validate(e IS NULL OR ${FINGERPRINT} <> c.seen, 'the rows have changed meanwhile', []) ` +
            (edit.op === "update" ? "SET e += c.values" : "DETACH DELETE e")
        );
    }
    const created = isEdge(type)
        ? `${end(schema, type, "from", "a")}${end(schema, type, "to", "b")}` +
          `CREATE (a)-[e:${name(type.relationshipType)}]->(b)`
        : `CREATE (e:${(edit.labels ?? [type.name]).map(name).join(":")})`;
    return `${created} SET e = c.values`;
}

function parametersOf(type: RowType, edit: Edit): Record<string, Json> {
    const ofEntity = (values: Record<string, Json>) => {
        const { from: _from, to: _to, ...others } = values;
        return isEdge(type) ? propertiesOf(others) : values;
    };
    const typed = Object.entries(edit.typed).map(([column, text]) => [
        column,
        openValue(own(edit.types, column) ?? "String", text),
    ]);
    return {
        id: edit.key[ID] ?? null,
        from: edit.typed.from ?? "",
        to: edit.typed.to ?? "",
        names: Object.keys(ofEntity(edit.before)),
        values: { $map: ofEntity(Object.fromEntries(typed) as Record<string, Json>) },
    };
}

/** A relationship can end at a node that is new or renamed, and is deleted before its ends are. */
const phase = (type: RowType, { op }: Edit): number =>
    op === "delete" ? (isEdge(type) ? 2 : 3) : op === "insert" && isEdge(type) ? 1 : 0;

/** @param head the commit at which no edit has a conflict */
export async function statement(graph: string, head: string, schema: Schema, edits: [RowType, Edit][]) {
    const sorted = edits.toSorted((one, other) => phase(...one) - phase(...other));
    const parameters: Record<string, Json> = {};
    const parts: string[] = [];
    const texts = sorted.map((each) => clauses(schema, ...each));
    for (const text of new Set(texts)) {
        const group = sorted.filter((_, index) => texts[index] === text);
        const [type, { op }] = group[0]!;
        const rows = group.map((each) => parametersOf(...each));
        if (op !== "insert") {
            const cypher = `UNWIND $rows AS c ${match(type)} RETURN c.id, ${FINGERPRINT}`;
            const seen = new Map((await ask(graph, cypher, { at: head, parameters: { rows } })) as [Json, Json][]);
            rows.forEach((row) => (row.seen = seen.get(row.id!) ?? null));
        }
        // others have deleted a row that the user deletes too
        parameters[`p${parts.length}`] = rows.filter((row) => op !== "delete" || row.seen !== null);
        parts.push(`CALL () { UNWIND $p${parts.length} AS c ${text} }`);
    }
    return { cypher: parts.join("\n"), parameters };
}
