/** The changed part of a graph: the rows that a merge changes, and the nodes that are related to them. */
import type { Change, Comparison, Counts, Json, NodeType, Schema } from "../base/api";
import { type Point, arrange, separate } from "../base/forces";
import { graphPath } from "../base/data";
import { Problem, lineGroups, send } from "../base/request";
import { type EdgeCell, type NodeCell, caption, cell, keyText, marked } from "../base/values";
import { endTypes, nodeId } from "../query/graph";
import { name } from "../query/names";

export type State = "added" | "changed" | "removed" | "same";

export interface ChangedNode extends Point {
    id: string;
    type: string;
    key: Json;
    caption: string;
    state: State;
    /** The properties with another value. */
    properties: string[];
}

export interface ChangedEdge {
    id: string;
    type: string;
    from: string;
    to: string;
    state: State;
}

export interface Neighbourhood {
    nodes: ChangedNode[];
    edges: ChangedEdge[];
    /** Whether the graph has more around these rows than the drawing. */
    partial: boolean;
}

/** A larger drawing is not readable. */
const NODES_MAX = 150;
const ROWS_MAX = 100;
const SPRING = 130;
/** The most that a node needs with its labels. */
const ROOM = { width: 165, height: 72 };

const states: Record<Change["op"], State> = { insert: "added", update: "changed", delete: "removed" };

/** The properties whose value differs. */
export const differing = (before: Record<string, Json> = {}, after: Record<string, Json> = {}): string[] =>
    Object.keys({ ...before, ...after }).filter(
        (property) => JSON.stringify(before[property]) !== JSON.stringify(after[property]),
    );

/** Compares the results of a query before the merge and after it. */
async function compare(
    graph: string,
    review: string,
    cypher: string,
    parameters: Record<string, Json>,
    signal: AbortSignal,
): Promise<Comparison | undefined> {
    const response = await send("POST", `${graphPath(graph)}/compare?numbers=safe`, {
        body: { to: { review }, cypher, parameters, limit: ROWS_MAX },
        accept: "application/x-ndjson",
        signal,
    });
    for await (const lines of lineGroups(response)) {
        const found = lines[0] as Comparison;
        if (found.problem) {
            throw new Problem(Number(found.problem.status), found.problem);
        }
        return found;
    }
    return undefined;
}

/** Keys that have the same text in JSON and in Cypher. */
const PLAIN_KEY = /^(String|Uuid|enum|[IU]32|I64|Bool)/i;

/** One query for nodes of several types, which are found by their keys. */
function byKeys(schema: Schema, keys: Map<string, Json[]>, then: string) {
    if (schema.open) {
        const cypher = keys.size > 0 ? `MATCH (n) WHERE elementId(n) IN $ids ${then}` : "";
        return { cypher, parameters: { ids: [...keys.values()].flat() } };
    }
    const parameters: Record<string, Json> = {};
    const parts = [...keys].flatMap(([type, values], index) => {
        const known: NodeType | undefined = schema.nodes.find((each) => each.name === type);
        if (!known || known.key.length === 0) {
            return [];
        }
        const isPlain = known.key.every((key) =>
            PLAIN_KEY.test(known.properties.find((each) => each.name === key)?.type ?? ""),
        );
        const part = (key: string) => (isPlain ? `n.${name(key)}` : `toString(n.${name(key)})`);
        const composite = known.key.length > 1;
        parameters[`keys${index}`] = isPlain ? values : (JSON.parse(JSON.stringify(values, asText)) as Json[]);
        const key = composite ? `[${known.key.map(part).join(", ")}]` : part(known.key[0]!);
        return [`MATCH (n:${name(type)}) WHERE ${key} IN $keys${index} ${then}`];
    });
    return { cypher: parts.join(" UNION ALL "), parameters };
}

const asText = (_: string, value: unknown) => (typeof value === "number" ? String(value) : value);

/** Collects nodes and relationships. The first state that is known of a row stays. */
class Collection {
    readonly nodes = new Map<string, ChangedNode & { known: boolean }>();
    readonly edges = new Map<string, ChangedEdge>();
    partial = false;

    constructor(private readonly schema: Schema) {}

    /** @param state undefined if the node is only known as the end of a relationship */
    node(
        {
            type,
            key,
            properties: values,
            caption: identity,
        }: Pick<NodeCell, "type" | "key"> & {
            properties?: Record<string, Json> | undefined;
            caption?: string | undefined;
        },
        state?: State,
        properties: string[] = [],
    ) {
        const id = nodeId(this.schema.open ? "" : type, key);
        const earlier = this.nodes.get(id);
        if (!earlier && this.nodes.size === NODES_MAX) {
            this.partial = true;
            return;
        }
        const node = earlier ?? {
            ...{ id, type, key, caption: keyText(key), state: "same", properties, known: false },
            ...{ x: 0, y: 0 },
        };
        if (values) {
            node.type = type;
            node.caption = caption(this.schema, type, key, values, identity);
        }
        if (state && !node.known) {
            Object.assign(node, { state, properties, known: true });
        }
        this.nodes.set(id, node);
    }

    edge(edge: EdgeCell, state: State) {
        const type = endTypes(this.schema, edge.edge ?? edge.type);
        const key = this.schema.edges.find((each) => each.name === (edge.edge ?? edge.type))?.key ?? [];
        if (type && edge.from !== undefined && edge.to !== undefined) {
            const from = nodeId(type.from, edge.from);
            const to = nodeId(type.to, edge.to);
            const id = edge.id ?? JSON.stringify([edge.type, from, to, key.map((each) => edge.properties[each])]);
            if (!this.edges.has(id)) {
                this.edges.set(id, { id, type: edge.type, from, to, state });
            }
        }
    }

    change({ op, type, edge, key = null, from = null, to = null, before, data, view }: Change) {
        const state = states[op];
        if (type !== undefined) {
            this.node(
                { type, key, properties: data ?? before, caption: view?.nodes[0]?.text },
                state,
                op === "update" ? differing(before, data) : [],
            );
            return;
        }
        const ends = this.schema.edges.find((each) => each.name === edge);
        if (this.schema.open) {
            [from, to].forEach((end) => this.node({ type: "Node", key: end }));
            this.edge({ type: edge!, id: keyText(key), from, to, properties: data ?? before ?? {} }, state);
        } else if (ends) {
            this.node({ type: ends.from, key: from });
            this.node({ type: ends.to, key: to });
            this.edge(
                { type: ends.relationshipType, edge: ends.name, from, to, properties: data ?? before ?? {} },
                state,
            );
        }
    }

    /** Adds a row of the comparison: a changed node or an end of a relationship, the relationship, the other end. */
    row(row: Json[], before: Json[] | undefined, state: State) {
        row.map(marked).forEach((value, column) => {
            const found = cell(value);
            if (found.kind === "node") {
                this.node(found.node);
            } else if (found.kind === "edge") {
                const old = before && cell(marked(before[column]!));
                const same = old?.kind === "edge" && differing(old.edge.properties, found.edge.properties).length === 0;
                this.edge(found.edge, same ? "same" : state);
            }
        });
    }

    keys(which: (node: { known: boolean }) => boolean): Map<string, Json[]> {
        const keys = new Map<string, Json[]>();
        for (const node of this.nodes.values()) {
            if (which(node)) {
                keys.set(node.type, [...(keys.get(node.type) ?? []), node.key]);
            }
        }
        return keys;
    }
}

const total = ({ inserted, updated, deleted }: Counts): number => inserted + updated + deleted;

/**
 * Reads what is around the changes. The node compares both versions, so decisions about conflicts count.
 *
 * @param schemas of the branch, and of the target branch
 */
export async function neighbourhood(
    graph: string,
    review: string,
    [schema, target]: [Schema, Schema],
    changes: Change[],
    signal: AbortSignal,
): Promise<Neighbourhood> {
    const found = new Collection(schema);
    changes.forEach((change) => found.change(change));
    // queries about types that one version does not have would fail there
    const common = { ...schema, nodes: schema.nodes.filter(({ name }) => target.nodes.some((b) => b.name === name)) };
    const around = byKeys(
        common,
        found.keys(() => true),
        "MATCH (n)-[r]-(m) RETURN n, r, m",
    );
    if (around.cypher) {
        const rows = await compare(graph, review, around.cypher, around.parameters, signal);
        rows?.changed.forEach(({ from, to }) => found.row(to, from, "changed"));
        rows?.added.forEach((row) => found.row(row, undefined, "added"));
        rows?.removed.forEach((row) => found.row(row, undefined, "removed"));
        found.partial ||= rows?.truncated ?? false;
    }
    const others = byKeys(
        common,
        found.keys((node) => !node.known),
        "RETURN n",
    );
    if (others.cypher) {
        const rows = await compare(graph, review, others.cypher, others.parameters, signal);
        const add = (row: Json[], state: State, before?: Json[]) => {
            const node = nodeOf(row);
            const old = before && nodeOf(before);
            if (node) {
                const properties = old ? differing(old.properties, node.properties) : [];
                found.node(node, state, properties);
            }
        };
        rows?.added.forEach((row) => add(row, "added"));
        rows?.removed.forEach((row) => add(row, "removed"));
        rows?.changed.forEach(({ from, to }) => add(to, "changed", from));
    }
    return placed(found);
}

function nodeOf([value]: Json[]): NodeCell | undefined {
    const found = cell(marked(value ?? null));
    return found.kind === "node" ? found.node : undefined;
}

function placed({ nodes, edges, partial }: Collection): Neighbourhood {
    const all = [...nodes.values()];
    all.forEach((node, index) => {
        // a spiral: equal for every drawing of the same rows, with no two nodes at one place
        const angle = index * 2.39996;
        const radius = 40 * Math.sqrt(index);
        Object.assign(node, { x: radius * Math.cos(angle), y: radius * Math.sin(angle) });
    });
    const index = new Map(all.map((node, position) => [node.id, position]));
    const shown = [...edges.values()].filter((edge) => index.has(edge.from) && index.has(edge.to));
    arrange(
        all,
        shown.filter(({ from, to }) => from !== to).map(({ from, to }) => [index.get(from)!, index.get(to)!]),
        SPRING,
    );
    separate(
        all,
        Math.min(
            ROOM.width,
            44 +
                6.5 *
                    Math.max(0, ...all.map((each) => Math.max(each.caption.length, each.properties.join(", ").length))),
        ),
        ROOM.height,
    );
    return { nodes: all, edges: shown, partial };
}

/** How many rows the merge changes. */
export const changedRows = (counts: Record<string, Counts>): number =>
    Object.values(counts).reduce((sum, each) => sum + total(each), 0);
