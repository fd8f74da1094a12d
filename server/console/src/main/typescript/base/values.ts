/**
 * Values of query results. The server names the types that JSON does not have: `{"$date": "2026-01-31"}`. So a map of the
 * graph is never taken for a node.
 */
import type { Change, Json, Schema } from "hedgerow-client/api";
import { digitsOf, numeral } from "./json";
import { stored } from "./storage";

export interface NodeCell {
    type: string;
    key: Json;
    id: string;
    properties: Record<string, Json>;
    /** Only in an open graph, where `type` is the first label and `key` the element id. */
    labels?: string[];
    name?: string | undefined;
    elementId: string;
    virtual?: boolean;
}

export interface EdgeCell {
    type: string;
    /** The name of its type in rows, if that is not `type`. */
    edge?: string;
    from?: Json;
    to?: Json;
    id?: string;
    /** The types of the source and the target; absent in an open graph. */
    ends?: [string, string];
    endNames?: [string, string];
    virtual?: boolean;
    name?: string;
    properties: Record<string, Json>;
}

export interface PathCell {
    nodes: Json[];
    edges: Json[];
}

export type Cell =
    | { kind: "null" }
    | { kind: "node"; node: NodeCell }
    | { kind: "edge"; edge: EdgeCell }
    | { kind: "path"; path: PathCell }
    | { kind: "list"; items: Json[] }
    | { kind: "map"; members: Record<string, Json> }
    | { kind: "text" | "number" | "other"; text: string };

/** Any other name with a dollar sign belongs to a user's JSON. */
const TAG = /^\$(node|edge|path|map|decimal|integer|float|(local)?(date)?time|date|duration|point|vector|bytes)$/;

/** A member whose name comes from data, and so can be one that all objects inherit, such as `constructor`. */
export const own = <T>(record: Record<string, T> | undefined, name: string): T | undefined =>
    record && Object.hasOwn(record, name) ? record[name] : undefined;

export function cell(value: Json | undefined): Cell {
    if (value === null || value === undefined) {
        return { kind: "null" };
    }
    if (typeof value !== "object") {
        const kind = typeof value === "string" ? "text" : typeof value === "number" ? "number" : "other";
        return { kind, text: String(value) };
    }
    if (Array.isArray(value)) {
        return { kind: "list", items: value };
    }
    const digits = digitsOf(value);
    if (digits !== undefined) {
        return { kind: "number", text: digits };
    }
    const [name, ...others] = Object.keys(value);
    const content = name === undefined ? null : value[name]!;
    if (others.length > 0 || name === undefined || !TAG.test(name)) {
        return { kind: "map", members: value };
    }
    switch (name) {
        case "$node":
            return { kind: "node", node: content as unknown as NodeCell };
        case "$edge":
            return { kind: "edge", edge: content as unknown as EdgeCell };
        case "$path":
            return { kind: "path", path: content as unknown as PathCell };
        case "$map":
            return { kind: "map", members: content as Record<string, Json> };
        case "$decimal":
        case "$integer":
        case "$float":
            return { kind: "number", text: String(content) };
        default:
            return {
                kind: "other",
                text: Array.isArray(content) ? name.slice(1) + JSON.stringify(plain(content)) : String(content),
            };
    }
}

/** The value without the names of types, as other programs want it. Its numbers keep their digits. */
export function plain(value: Json | undefined): Json {
    const found = cell(value);
    switch (found.kind) {
        case "null":
            return null;
        case "node":
            return {
                type: found.node.type,
                key: plain(found.node.key),
                properties: plainMembers(found.node.properties),
            };
        case "edge": {
            const { type, from, to, properties } = found.edge;
            return { type, from: plain(from), to: plain(to), properties: plainMembers(properties) };
        }
        case "path":
            return { nodes: found.path.nodes.map(plain), edges: found.path.edges.map(plain) };
        case "list":
            return found.items.map(plain);
        case "map":
            return plainMembers(found.members);
        default:
            if (typeof value !== "object") {
                return value!;
            }
            // a decimal is a string, as in the server's JSON, and JSON has no NaN
            return found.kind === "number" && !("$decimal" in value!) && /^-?\d/.test(found.text)
                ? numeral(found.text)
                : found.text;
    }
}

function plainMembers(members: Record<string, Json>): Record<string, Json> {
    return Object.fromEntries(Object.entries(members).map(([name, value]) => [name, plain(value)]));
}

/** The value on one line. */
export function text(value: Json | undefined): string {
    const simple = plain(value);
    return typeof simple === "string" ? simple : simple === null ? "null" : JSON.stringify(simple);
}

/** The key as the address of a node has it: a composite one is a JSON array. */
export const keyText = (key: Json): string => text(key);

/** The property that the server takes the captions of a type from, if it is the same for all rows. */
export const captionProperty = (schema: Schema, type: string): string | undefined => own(schema.captions, type);

/** The caption from the server. Without one, a typed node shows its key, and anything else its type. */
export const caption = (entity: NodeCell | EdgeCell): string =>
    entity.name ?? ("key" in entity && !entity.labels ? keyText(entity.key) : entity.type);

/** One form for numbers that are equal in Cypher, such as 2.5 and the decimal 2.50. It mirrors `SameValue` of the server. */
function comparable(value: Json | undefined): Json | undefined {
    const found = cell(value);
    if (found.kind === "list") {
        return found.items.map((item) => comparable(item) ?? null);
    }
    if (found.kind !== "number") {
        return value;
    }
    if (typeof value === "object" && !Object.hasOwn(value!, "$float")) {
        return { $decimal: found.text.includes(".") ? found.text.replace(/\.?0*$/, "") : found.text };
    }
    const float = Number(found.text);
    return { $decimal: String(Number.isInteger(float) && Math.abs(float) <= 2 ** 63 ? BigInt(float) : float) };
}

/** The properties whose value differs. */
export const differing = (before: Record<string, Json> = {}, after: Record<string, Json> = {}): string[] =>
    Object.keys({ ...before, ...after }).filter(
        (property) =>
            JSON.stringify(comparable(own(before, property))) !== JSON.stringify(comparable(own(after, property))),
    );

/** Stands where the name of a property is expected. */
const LABELS = ":labels";

/** An update of an open graph's node, with its labels among the properties if they change. */
export function withLabels(change: Change): Change {
    const { labels, labelsBefore } = change.entity ?? {};
    return labels && labelsBefore && text(labels) !== text(labelsBefore)
        ? {
              ...change,
              before: { [LABELS]: labelsBefore, ...change.before },
              data: { [LABELS]: labels, ...change.data },
          }
        : change;
}

export const HUES = Array.from({ length: 11 }, (_, index) => `hue-${index}`);

/** What the user has chosen for a type in this browser. */
export interface Look {
    hue?: string;
    /** A property. Only the drawings of queries use it, and never reviews. */
    caption?: string | undefined;
    /** Properties, with the same scope. */
    colourBy?: string | undefined;
    sizeBy?: string | undefined;
}

const lookKey = (graph: string, type: string): string => `hedgerow:look:${graph}:${type}`;

export const lookOf = (graph: string, type: string): Look => stored(lookKey(graph, type)) ?? {};

export const setLook = (graph: string, type: string, change: Look): void =>
    localStorage.setItem(lookKey(graph, type), JSON.stringify({ ...lookOf(graph, type), ...change }));

/** The class with the colour of a type. By default, node types have colours in the order of the schema. */
export function hue(schema: Schema | undefined, type: string): string {
    const index = schema?.nodes.findIndex((each) => each.name === type) ?? -1;
    return lookOf(schema?.graph ?? "", type).hue ?? HUES[index < 0 ? 0 : (index % (HUES.length - 1)) + 1]!;
}
