/** The rows of a type. The node filters, sorts and pages them. */
import { useQuery } from "@tanstack/react-query";
import type { EdgeType, Json, NodeType, Property, Schema } from "../base/api";
import { type EdgeCell, type NodeCell, cell } from "../base/values";
import { edgePattern, name } from "../query/names";
import { ask } from "../query/run";
import { type Condition, condition, isNumber, numeric } from "./values";

export const PAGE = 100;

export type RowType = NodeType | EdgeType;

export const isEdge = (type: RowType): type is EdgeType => "from" in type;

/** A row with the types of its values. An edge has the keys of its ends too. */
export interface Row {
    /** What identifies the row. */
    key: Record<string, Json>;
    values: Record<string, Json>;
    /** The first nodes that each of {@link outgoing} leads to. */
    related?: NodeCell[][];
}

/** A cell lists so many related nodes. */
export const RELATED = 3;
const RELATIONSHIPS_MAX = 8;

/** The relationship types that get a column. */
export const outgoing = (schema: Schema, type: RowType): EdgeType[] =>
    isEdge(type) ? [] : schema.edges.filter((each) => each.from === type.name).slice(0, RELATIONSHIPS_MAX);

export interface Selection {
    /** Property to filter. */
    where: Record<string, string>;
    /** A property, with `-` before it for the greatest values first. */
    sort?: string | undefined;
}

/** The column of a property of an edge. Backticks tell properties called `from` and `to` from the ends. */
const columnOf = (property: string): string => property.replace(/^(from|to)$/, "`$1`");

/** The properties of an edge, from the values of its other columns. */
export const propertiesOf = (values: Record<string, Json>): Record<string, Json> => renamed(values, propertyOf);

const propertyOf = (column: string): string => column.replace(/^`(from|to)`$/, "$1");

const renamed = (values: Record<string, Json>, rename: (name: string) => string): Record<string, Json> =>
    Object.fromEntries(Object.entries(values).map(([each, value]) => [rename(each), value]));

/** Columns for the ends of an edge. They belong to its identity. */
const endProperty = (schema: Schema, end: "from" | "to", type: string): Property => {
    const node = schema.nodes.find((each) => each.name === type);
    const key = node?.properties.find((each) => each.name === node.key[0]);
    return { name: end, type: key?.type ?? "String", nullable: false, description: `The key of a ${type}` };
};

export const columns = (schema: Schema, type: RowType): Property[] =>
    isEdge(type)
        ? [
              endProperty(schema, "from", type.from),
              endProperty(schema, "to", type.to),
              ...type.properties.map((each) => ({ ...each, name: columnOf(each.name) })),
          ]
        : type.properties;

/** The columns that identify a row; empty if the type has only generated ids. */
export function keyColumns(schema: Schema, type: RowType): string[] {
    const isSimple = (node: string) => schema.nodes.find((each) => each.name === node)?.key.length === 1;
    if (!isEdge(type)) {
        return type.key;
    }
    return isSimple(type.from) && isSimple(type.to) && !type.multi ? ["from", "to", ...type.key.map(columnOf)] : [];
}

/** The identity as a text, for maps. */
export const idOf = (type: string, key: Record<string, Json>): string => JSON.stringify([type, key]);

export function rowOf(schema: Schema, type: RowType, value: Json): Row {
    const found = cell(value);
    const content = found.kind === "edge" ? found.edge : (found as { node: NodeCell }).node;
    const { from = null, to = null } = content as EdgeCell;
    const values = isEdge(type) ? { from, to, ...renamed(content.properties, columnOf) } : content.properties;
    return { key: Object.fromEntries(keyColumns(schema, type).map((each) => [each, values[each] ?? null])), values };
}

const endKey = (schema: Schema, type: string): string =>
    name(schema.nodes.find((each) => each.name === type)?.key[0] ?? "id");

/** Where a column is in the query. */
function place(schema: Schema, type: RowType, column: string): string {
    if (isEdge(type) && (column === "from" || column === "to")) {
        if (schema.open) {
            return `elementId(${column === "from" ? "a" : "b"})`;
        }
        return column === "from" ? `a.${endKey(schema, type.from)}` : `b.${endKey(schema, type.to)}`;
    }
    return `n.${name(isEdge(type) ? propertyOf(column) : column)}`;
}

const pattern = (type: RowType): string => (isEdge(type) ? edgePattern(type, "n") : `(n:${name(type.name)})`);

export interface Filters {
    cypher: string;
    parameters: Record<string, Json>;
    /** Column to the reason why its filter has no effect. */
    problems: Record<string, string>;
}

export function filters(schema: Schema, type: RowType, where: Record<string, string>): Filters {
    const parts: string[] = [];
    const parameters: Record<string, Json> = {};
    const problems: Record<string, string> = {};
    columns(schema, type).forEach((property, index) => {
        const typed = where[property.name]?.trim();
        if (typed) {
            const found: Condition | string = condition(property, typed, `f${index}`);
            if (typeof found === "string") {
                problems[property.name] = found;
                return;
            }
            parts.push(found.cypher.replace(`n.${name(property.name)}`, place(schema, type, property.name)));
            if (found.value !== undefined) {
                parameters[`f${index}`] = found.value;
            }
        }
    });
    return { cypher: parts.length > 0 ? ` WHERE ${parts.join(" AND ")}` : "", parameters, problems };
}

/** One page of rows at a commit, and the number of all rows that match. */
export function useRows(
    graph: string,
    commit: string | undefined,
    schema: Schema,
    type: RowType,
    selection: Selection,
    page: number,
) {
    const { cypher, parameters } = filters(schema, type, selection.where);
    const order = selection.sort?.replace(/^-/, "");
    const sorted = [
        ...(order ? [`${place(schema, type, order)}${selection.sort!.startsWith("-") ? " DESC" : ""}`] : []),
        ...keyColumns(schema, type)
            .filter((each) => each !== order)
            .map((each) => place(schema, type, each)),
    ];
    const match = `MATCH ${pattern(type)}${cypher}`;
    const by = sorted.length > 0 ? ` ORDER BY ${sorted.join(", ")}` : "";
    const related = outgoing(schema, type)
        .map(
            (each) =>
                `, COLLECT { MATCH (n)-[:${name(each.relationshipType)}]->(m:${name(each.to)}) RETURN m LIMIT ${RELATED + 1} }`,
        )
        .join("");
    return useQuery({
        queryKey: ["rows", graph, type.name, commit, match, by, parameters, page],
        enabled: commit !== undefined,
        queryFn: async ({ signal }) => {
            const options = { at: commit, parameters, signal };
            const [rows, total] = await Promise.all([
                ask(graph, `${match} WITH n${by} SKIP ${page * PAGE} LIMIT ${PAGE} RETURN n${related}`, options),
                ask(graph, `${match} RETURN count(*)`, options),
            ]);
            return {
                type: type.name,
                rows: rows.map(([row, ...lists]): Row => ({
                    ...rowOf(schema, type, row!),
                    related: lists.map((list) =>
                        (list as Json[]).map((each) => (cell(each) as { node: NodeCell }).node),
                    ),
                })),
                total: Number(total[0]![0]),
            };
        },
        placeholderData: (before) => (before?.type === type.name ? before : undefined),
    });
}

/** The present values of the rows with these keys, by their identity. */
export async function present(
    graph: string,
    commit: string,
    schema: Schema,
    type: RowType,
    keys: Record<string, Json>[],
): Promise<Map<string, Row>> {
    const conditions = keyColumns(schema, type).map((each, index) => `${place(schema, type, each)} = k[${index}]`);
    const types = columns(schema, type);
    // a large integer arrives as a text
    const asParameter = (key: Record<string, Json>): Json =>
        Object.entries(key).map(([column, value]) =>
            typeof value === "string" && isNumber(types.find((each) => each.name === column)!.type)
                ? numeric(value)
                : value,
        );
    const rows = await ask(
        graph,
        `UNWIND $keys AS k MATCH ${pattern(type)} WHERE ${conditions.join(" AND ")} RETURN n`,
        { at: commit, parameters: { keys: keys.map(asParameter) }, maxRows: keys.length + 1 },
    );
    return new Map(
        rows.map(([value]) => {
            const row = rowOf(schema, type, value!);
            return [idOf(type.name, row.key), row];
        }),
    );
}
