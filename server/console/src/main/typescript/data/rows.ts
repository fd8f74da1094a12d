/** The rows of a type. The server filters, sorts and pages them. */
import { useQuery } from "@tanstack/react-query";
import type { EdgeType, Json, NodeType, Property, Schema } from "hedgerow-client/api";
import { client, graphPath } from "../base/data";
import { openType } from "../base/input";
import { request } from "../base/request";
import { type EdgeCell, type NodeCell, captionProperty, cell, own, plain } from "../base/values";
import { edgePattern, name } from "../query/names";
import { ask } from "../query/run";
import { type Condition, condition } from "./filters";

export const PAGE = 100;

export type RowType = NodeType | EdgeType;

export const typeNamed = (schema: Schema, name: string): RowType | undefined =>
    [...schema.nodes, ...schema.edges].find((each) => each.name === name);

export const isEdge = (type: RowType): type is EdgeType => "from" in type;

/** A row with the types of its values. An edge has the keys of its ends too. */
export interface Row {
    /** What identifies the row. */
    key: Record<string, Json>;
    values: Record<string, Json>;
    /** The first nodes that each of {@link outgoing} leads to. */
    related?: NodeCell[][];
    /** In an open graph, the type of each value, which can differ from that of its column. */
    types?: Record<string, string> | undefined;
}

/** Where the values of a row of an open graph have its element id. It has no column. */
export const ID = ":id";

/** A cell lists so many related nodes. */
export const RELATED = 3;
const RELATIONSHIPS_MAX = 8;
const IDENTIFIER = /(^|_)(uu|gu)?ids?$|[a-z]I[dD]s?$/;
const TIMESTAMP = /_at$|[a-z]At$/;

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

/** Observed properties have no order. People read the caption and the texts first, identifiers and timestamps last. */
function ordered(schema: Schema, type: RowType): Property[] {
    const first = captionProperty(schema, type.name);
    const rank = ({ name, type }: Property): number =>
        [
            name === first,
            type === "String" && !IDENTIFIER.test(name) && !TIMESTAMP.test(name),
            !IDENTIFIER.test(name) && !TIMESTAMP.test(name) && !type.endsWith("DateTime"),
            IDENTIFIER.test(name),
            true,
        ].indexOf(true);
    return schema.open ? type.properties.toSorted((one, other) => rank(one) - rank(other)) : type.properties;
}

export const columns = (schema: Schema, type: RowType): Property[] =>
    isEdge(type)
        ? [
              endProperty(schema, "from", type.from),
              endProperty(schema, "to", type.to),
              ...ordered(schema, type).map((each) => ({ ...each, name: columnOf(each.name) })),
          ]
        : ordered(schema, type);

/** The columns that identify a row; empty if the type has only generated ids. */
export function keyColumns(schema: Schema, type: RowType): string[] {
    const isSimple = (node: string) => schema.nodes.find((each) => each.name === node)?.key.length === 1;
    if (schema.open) {
        return [ID];
    }
    if (!isEdge(type)) {
        return type.key;
    }
    return isSimple(type.from) && isSimple(type.to) && !type.multi ? ["from", "to", ...type.key.map(columnOf)] : [];
}

/** The identity as a text, for maps. A node of an open graph is the same under each of its labels. */
export const idOf = (type: string, key: Record<string, Json>): string => JSON.stringify(ID in key ? key : [type, key]);

/** The column of a query that {@link rowOf} takes, for the entity `n`. */
const returned = (schema: Schema, type: RowType): string =>
    schema.open
        ? `[n, [k IN keys(n) | [k, valueType(n[k])]]${isEdge(type) ? ", startNode(n), endNode(n)" : ""}]`
        : "[n]";

const nodeOf = (value: Json): NodeCell => (cell(value) as { node: NodeCell }).node;

function rowOf(schema: Schema, type: RowType, returned: Json): Row {
    const [value, types, ...ends] = returned as [Json, [string, string][]?, ...Json[]];
    const found = cell(value);
    const content = found.kind === "edge" ? found.edge : (found as { node: NodeCell }).node;
    const edge = content as EdgeCell;
    const [from = edge.from ?? null, to = edge.to ?? null] = ends
        .map(nodeOf)
        .map((node) => node.name ?? node.elementId);
    const values: Record<string, Json> = {
        ...(isEdge(type) ? { from, to, ...renamed(content.properties, columnOf) } : content.properties),
        ...(schema.open ? { [ID]: content.id! } : {}),
    };
    return {
        key: Object.fromEntries(keyColumns(schema, type).map((each) => [each, values[each] ?? null])),
        values,
        types: types && Object.fromEntries(types.map(([k, of]) => [isEdge(type) ? columnOf(k) : k, openType(of)])),
    };
}

/** The expression that filters, sorts and finds the ends of an open graph's relationships. */
export function endCaption(schema: Schema, label: string, variable: string): string {
    const property = captionProperty(schema, label);
    return property ? `${variable}.${name(property)}` : `elementId(${variable})`;
}

const endKey = (schema: Schema, type: string): string =>
    name(schema.nodes.find((each) => each.name === type)?.key[0] ?? "id");

/** Where a column is in the query. */
function place(schema: Schema, type: RowType, column: string): string {
    if (schema.open && column === ID) {
        return "elementId(n)";
    }
    if (isEdge(type) && (column === "from" || column === "to")) {
        if (schema.open) {
            return endCaption(schema, type[column], column === "from" ? "a" : "b");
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
        const typed = own(where, property.name)?.trim();
        if (typed) {
            const found: Condition | string = condition(property, typed, `f${index}`);
            if (typeof found === "string") {
                problems[property.name] = found;
                return;
            }
            parts.push(found.cypher.replace(`n.${name(property.name)}`, () => place(schema, type, property.name)));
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
            // sorting all rows by random ids would cost a scan, and order nothing for a reader
            .filter((each) => each !== order && (order || !schema.open))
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
                ask(
                    graph,
                    `${match} WITH n${by} SKIP ${page * PAGE} LIMIT ${PAGE} RETURN ${returned(schema, type)}${related}`,
                    options,
                ),
                ask(graph, `${match} RETURN count(*)`, options),
            ]);
            return {
                type: type.name,
                rows: rows.map(([row, ...lists]): Row => ({
                    ...rowOf(schema, type, row!),
                    related: lists.map((list) => (list as Json[]).map(nodeOf)),
                })),
                total: Number(total[0]![0]),
            };
        },
        placeholderData: (before) => (before?.type === type.name ? before : undefined),
    });
}

/** Waits until the open grid has the rows of the newest commit, or has failed to read them. */
export async function refreshRows(graph: string): Promise<void> {
    await client.invalidateQueries({ queryKey: ["release", graph] });
    // the view asks for the rows when it renders the new commit
    await new Promise((resolve) => setTimeout(resolve));
    await client.refetchQueries({ queryKey: ["rows", graph], fetchStatus: "fetching" }, { cancelRefetch: false });
}

/** Binds `n` to the rows whose keys are in `$keys`. */
function byKeys(schema: Schema, type: RowType): string {
    const conditions = keyColumns(schema, type).map((each, index) => `${place(schema, type, each)} = k[${index}]`);
    return `UNWIND $keys AS k MATCH ${pattern(type)} WHERE ${conditions.join(" AND ")}`;
}

/** The present values of the rows with these keys, by their identity. */
export async function present(
    graph: string,
    commit: string,
    schema: Schema,
    type: RowType,
    keys: Record<string, Json>[],
): Promise<Map<string, Row>> {
    const rows = await ask(graph, `${byKeys(schema, type)} RETURN ${returned(schema, type)}`, {
        at: commit,
        parameters: { keys: keys.map(Object.values) },
        maxRows: keys.length + 1,
    });
    return new Map(
        rows.map(([value]) => {
            const row = rowOf(schema, type, value!);
            return [idOf(type.name, row.key), row];
        }),
    );
}

/** A `Json` value of a node with all its digits. A query reads its fractions as floats, which an edit would then store. */
export async function storedJson(
    graph: string,
    at: string,
    type: string,
    key: Row["key"],
    property: string,
): Promise<Json> {
    const where = Object.fromEntries(Object.entries(key).map(([column, value]) => [column, plain(value)]));
    const body = { type, where, at };
    const { rows } = await request<{ rows: NodeCell[] }>("POST", `${graphPath(graph)}/find`, { body });
    return rows[0]?.properties[property] ?? null;
}

/** The number of relationships that have one of these nodes as an end. */
export async function attached(
    graph: string,
    commit: string,
    schema: Schema,
    nodes: [NodeType, Record<string, Json>[]][],
): Promise<number> {
    const parts = nodes.map(
        ([type], index) => `WITH $keys[${index}] AS keys ${byKeys(schema, type).replace("$keys", "keys")} RETURN n`,
    );
    const rows = await ask(
        graph,
        `CALL () { ${parts.join(" UNION ALL ")} } MATCH (n)-[r]-() RETURN count(DISTINCT r)`,
        {
            at: commit,
            parameters: { keys: nodes.map(([, keys]) => keys.map(Object.values)) },
        },
    );
    return Number(rows[0]![0]);
}
