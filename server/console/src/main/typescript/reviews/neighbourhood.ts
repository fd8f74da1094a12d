/** The changed part of a graph: the rows that a merge changes, and the nodes that are related to them. */
import type { Change, Comparison, Counts, Json, NodeType, Schema } from "hedgerow-client/api";

import { HedgerowError } from "hedgerow-client/http";
import { lineGroups } from "hedgerow-client/lines";
import { graphPath } from "../base/data";
import { parse, send } from "../base/request";
import { type EdgeCell, type NodeCell, caption, cell, differing, hue, keyText, plain, text } from "../base/values";
import type { Item, State } from "../drawing/items";
import { endIds, nodeId } from "../query/graph";
import { name } from "../query/names";

export interface Neighbourhood {
    /** Nodes have a key. */
    items: (Item & { key?: Json })[];
    /** Whether the graph has more around these rows than the drawing. */
    partial: boolean;
}

/** A larger drawing is not readable. */
const NODES_MAX = 150;
const ROWS_MAX = 100;
/** Stands for the label of an open graph's node until that is read. */
const UNKNOWN = "Node";

const states: Record<Change["op"], State> = { insert: "added", update: "changed", delete: "removed" };

/** Compares the results of a query before the merge and after it. */
async function compare(
    graph: string,
    review: string,
    cypher: string,
    parameters: Record<string, Json>,
    signal: AbortSignal,
): Promise<Comparison | undefined> {
    const response = await send("POST", `${graphPath(graph)}/compare?values=typed`, {
        body: { to: { review }, cypher, parameters, limit: ROWS_MAX },
        accept: "application/x-ndjson",
        signal,
    });
    for await (const lines of lineGroups(response, signal)) {
        const found = parse<Comparison>(lines[0]!);
        if (found.problem) {
            throw new HedgerowError(Number(found.problem.status), found.problem);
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
        if (!known) {
            return [];
        }
        if (known.key.length === 0) {
            parameters[`keys${index}`] = values.map((id) => `${type}[${keyText(id)}]`);
            return [`MATCH (n:${name(type)}) WHERE elementId(n) IN $keys${index} ${then}`];
        }
        const isPlain = known.key.every((key) =>
            PLAIN_KEY.test(known.properties.find((each) => each.name === key)?.type ?? ""),
        );
        const part = (key: string) => (isPlain ? `n.${name(key)}` : `toString(n.${name(key)})`);
        const composite = known.key.length > 1;
        parameters[`keys${index}`] = isPlain ? values : values.map(asText);
        const key = composite ? `[${known.key.map(part).join(", ")}]` : part(known.key[0]!);
        return [`MATCH (n:${name(type)}) WHERE ${key} IN $keys${index} ${then}`];
    });
    return { cypher: parts.join(" UNION ALL "), parameters };
}

const asText = (key: Json): Json => (Array.isArray(key) ? key.map(asText) : text(key));

/** Collects nodes and relationships. The first state that is known of a row stays. */
class Collection {
    readonly nodes = new Map<string, Item & { key: Json; known: boolean }>();
    readonly edges = new Map<string, Item>();
    /** For parallel relationships without a key, the ids that the changes or the comparison have for them. */
    private readonly parallel = new Map<string, string[]>();
    partial = false;

    constructor(private readonly schema: Schema) {}

    /** @param state undefined if the node is only known as the end of a relationship */
    node({ type, key, name }: Pick<NodeCell, "type" | "key" | "name">, state?: State, changed: string[] = []) {
        const id = nodeId(this.schema.open ? "" : type, key);
        const earlier = this.nodes.get(id);
        if (!earlier && this.nodes.size === NODES_MAX) {
            this.partial = true;
            return;
        }
        const node = earlier ?? {
            id,
            type,
            key,
            caption: name ?? keyText(key),
            state: "same" as State,
            changed,
            known: false,
        };
        const label = type === UNKNOWN ? node.type : type;
        this.nodes.set(id, {
            ...node,
            type: label,
            hue: hue(this.schema, label),
            ...(state && !node.known && { state, changed, known: true }),
        });
    }

    edge(edge: EdgeCell, state: State, source: "change" | "comparison") {
        const ends = endIds(edge);
        const type = this.schema.edges.find((each) => each.name === (edge.edge ?? edge.type));
        let id = this.schema.open
            ? edge.id!
            : JSON.stringify([edge.type, ends, type?.key.map((each) => text(edge.properties[each]))]);
        if (!this.schema.open && type?.multi) {
            // a change has no element id, so the two sources are matched by counting
            const ids = [...new Set(this.parallel.get(source + id + state)).add(edge.id!)];
            this.parallel.set(source + id + state, ids);
            id += state + ids.indexOf(edge.id!);
        }
        const known = this.edges.get(id);
        this.edges.set(id, {
            id,
            type: edge.type,
            caption: caption(edge),
            hue: "hue-0",
            state: known?.state ?? state,
            changed: [],
            ends,
        });
    }

    change({ op, type, edge, key = null, from = null, to = null, before, data, view }: Change) {
        const [first, second] = view.nodes.map((each) => [each.text, each.key].filter(Boolean).join(" "));
        if (type !== undefined) {
            const fields = view.fields.filter((each) => op === "update" && each.kind !== "row" && !each.kept);
            const changed = fields.map((each) => each.name);
            this.node({ type, key, name: first }, states[op], changed);
            return;
        }
        const declared = this.schema.edges.find((each) => !this.schema.open && each.name === edge);
        if (declared || this.schema.open) {
            this.node({ type: declared?.from ?? UNKNOWN, key: from, name: first });
            this.node({ type: declared?.to ?? UNKNOWN, key: to, name: second });
            const row: EdgeCell = { type: edge!, id: keyText(key), from, to, properties: data ?? before ?? {} };
            const typed = declared && {
                type: declared.relationshipType,
                edge,
                id: view.id,
                ends: [declared.from, declared.to],
            };
            this.edge(Object.assign(row, typed), states[op], "change");
        }
    }

    /** Adds a row of the comparison: a changed node or an end of a relationship, the relationship, the other end. */
    row(row: Json[], before: Json[] | undefined, state: State) {
        row.forEach((value, column) => {
            const found = cell(value);
            if (found.kind === "node") {
                this.node(found.node);
            } else if (found.kind === "edge") {
                const old = before && cell(before[column]);
                const same = old?.kind === "edge" && differing(old.edge.properties, found.edge.properties).length === 0;
                this.edge(found.edge, same ? "same" : state, "comparison");
            }
        });
    }

    keys(which: (node: { known: boolean }) => boolean): Map<string, Json[]> {
        const keys = new Map<string, Json[]>();
        for (const node of this.nodes.values()) {
            if (which(node)) {
                keys.set(node.type, [...(keys.get(node.type) ?? []), plain(node.key)]);
            }
        }
        return keys;
    }
}

const total = ({ inserted, updated, deleted }: Counts): number => inserted + updated + deleted;

/**
 * Reads what is around the changes. The server compares both versions, so resolutions about conflicts count.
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
    const edges = [...found.edges.values()].filter(({ ends }) => ends!.every((id) => found.nodes.has(id)));
    return { items: [...found.nodes.values(), ...edges], partial: found.partial };
}

function nodeOf([value]: Json[]): NodeCell | undefined {
    const found = cell(value);
    return found.kind === "node" ? found.node : undefined;
}

/** How many rows the merge changes. */
export const changedRows = (counts: Record<string, Counts>): number =>
    Object.values(counts).reduce((sum, each) => sum + total(each), 0);
