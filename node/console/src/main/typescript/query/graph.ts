/** The nodes and relationships in the cells of a result. */
import type { Json, Schema } from "../base/api";
import { type EdgeCell, type NodeCell, caption, cell, hue, keyText } from "../base/values";

export interface DrawnNode {
    id: string;
    node: NodeCell;
    caption: string;
    hue: string;
}

export interface DrawnEdge {
    id: string;
    type: string;
    from: string;
    to: string;
}

export interface DrawnGraph {
    nodes: Map<string, DrawnNode>;
    edges: Map<string, DrawnEdge>;
}

/** More would take longer to draw than to read as a table. */
export const NODES_MAX = 50_000;

export const nodeId = (type: string, key: Json): string => `${type}\u0000${keyText(key)}`;

/** In an open graph the key alone identifies a node. */
export const cellId = (node: NodeCell): string => nodeId(node.labels ? "" : node.type, node.key);

/** The node types at the ends of a relationship, as {@link nodeId} wants them. */
export const endTypes = (schema: Schema | undefined, edge: string): { from: string; to: string } | undefined =>
    schema?.open ? { from: "", to: "" } : schema?.edges.find((each) => each.name === edge);

export function graphOf(rows: Json[][], schema: Schema | undefined): DrawnGraph {
    const graph: DrawnGraph = { nodes: new Map(), edges: new Map() };
    const edges: EdgeCell[] = [];
    const addNode = (node: NodeCell) => {
        const id = cellId(node);
        if (!graph.nodes.has(id) && graph.nodes.size < NODES_MAX) {
            const text = caption(schema, node.type, node.key, node.properties, node.caption);
            graph.nodes.set(id, { id, node, caption: text, hue: hue(schema, node.type) });
        }
    };
    const add = (value: Json) => {
        const found = cell(value);
        switch (found.kind) {
            case "node":
                addNode(found.node);
                break;
            case "edge":
                edges.push(found.edge);
                break;
            case "path":
                [...found.path.nodes, ...found.path.edges].forEach(add);
                break;
            case "list":
                found.items.forEach(add);
                break;
            case "map":
                Object.values(found.members).forEach(add);
                break;
        }
    };
    rows.forEach((row) => row.forEach(add));
    edges.forEach((edge) => addEdge(graph, schema, edge));
    return graph;
}

/** Adds a relationship if both of its nodes are in the result. */
function addEdge(graph: DrawnGraph, schema: Schema | undefined, edge: EdgeCell): void {
    const type = endTypes(schema, edge.edge ?? edge.type);
    if (!type || edge.from === undefined || edge.to === undefined) {
        return;
    }
    const from = nodeId(type.from, edge.from);
    const to = nodeId(type.to, edge.to);
    if (graph.nodes.has(from) && graph.nodes.has(to)) {
        const id = edge.id ?? `${edge.type}\u0000${from}\u0000${to}\u0000${JSON.stringify(edge.properties)}`;
        graph.edges.set(id, { id, type: edge.type, from, to });
    }
}
