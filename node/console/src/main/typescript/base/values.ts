import type { Change, Json, NodeType, Schema } from "./api";
/**
 * Values of query results. The node names the types that JSON does not have: `{"$date": "2026-01-31"}`. So a map of the
 * graph is never taken for a node.
 */

export interface NodeCell {
    type: string;
    key: Json;
    id: string;
    properties: Record<string, Json>;
    /** Only in an open graph, where `type` is the first label and `key` the element id. */
    labels?: string[];
    caption?: string;
}

export interface EdgeCell {
    type: string;
    /** The name of its type in rows, if that is not `type`. */
    edge?: string;
    from?: Json;
    to?: Json;
    /** Only in an open graph. */
    id?: string;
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
    const [name, ...others] = Object.keys(value);
    const content = name === undefined ? null : value[name]!;
    if (others.length > 0 || !name?.startsWith("$")) {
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
                text: Array.isArray(content) ? name.slice(1) + JSON.stringify(content) : String(content),
            };
    }
}

/** The value without the names of types, as other programs want it. */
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
            return typeof value === "object" ? found.text : value!;
    }
}

function plainMembers(members: Record<string, Json>): Record<string, Json> {
    return Object.fromEntries(Object.entries(members).map(([name, value]) => [name, plain(value)]));
}

/** A value of a response without the names of types, in which nodes and relationships are found by their members. */
export function marked(value: Json): Json {
    if (Array.isArray(value)) {
        return value.map(marked);
    }
    if (
        value === null ||
        typeof value !== "object" ||
        typeof value.type !== "string" ||
        typeof value.properties !== "object"
    ) {
        return value;
    }
    return "key" in value && "id" in value ? { $node: value } : { $edge: value };
}

/** The value on one line. */
export function text(value: Json | undefined): string {
    const simple = plain(value);
    return typeof simple === "string" ? simple : simple === null ? "null" : JSON.stringify(simple);
}

/** The key as the address of a node has it: a composite one is a JSON array. */
export function keyText(key: Json): string {
    const simple = plain(key);
    return Array.isArray(simple) ? JSON.stringify(simple) : String(simple);
}

const CAPTIONS = ["name", "title", "label", "caption", "full_name", "display_name", "subject"];

/** The property that names nodes of a type for people; undefined if only the key does. */
export function captionProperty(type: NodeType | undefined): string | undefined {
    return CAPTIONS.find((name) => type?.properties.some((each) => each.name === name && each.type === "String"));
}

/** The property that the rules of the graph give for a label. */
export const chosenCaption = (schema: Schema | undefined, label: string): string | undefined =>
    schema && Object.hasOwn(schema.captions, label) ? schema.captions[label] : undefined;

/**
 * The name of a node for people: a property such as `name`, else its key, or its main text instead of a UUID.
 *
 * @param identity the caption that an open graph gives it, which says more than its key
 */
export function caption(
    schema: Schema | undefined,
    type: string,
    key: Json,
    properties?: Record<string, Json>,
    identity?: string,
): string {
    // the nodes of one label need not have the same properties
    const property =
        chosenCaption(schema, type) ??
        (schema?.open
            ? CAPTIONS.find((name) => typeof properties?.[name] === "string")
            : captionProperty(schema?.nodes.find((each) => each.name === type)));
    const value = property && properties ? properties[property] : undefined;
    if (typeof value === "string" && value !== "") {
        return value;
    }
    // a drawing has room for the first words of a fact only without its label and the name of its property
    const isUnnamed = identity === undefined ? OPAQUE.test(keyText(key)) : identity.endsWith('…"}');
    return (isUnnamed ? mainText(properties ?? {}) : undefined) ?? identity ?? keyText(key);
}

/** UUIDs and timestamps tell a person nothing. */
const OPAQUE = /^(?:[0-9a-f]{8}(?:-[0-9a-f]{4}){4}[0-9a-f]{8}|\d{4}-\d\d-\d\d[T ]\d\d:.*)$/i;

const CAPTION_MAX = 60;

/** The beginning of the longest text. */
function mainText(properties: Record<string, Json>): string | undefined {
    const longest = Object.values(properties)
        .filter((each): each is string => typeof each === "string" && each.trim() !== "" && !OPAQUE.test(each))
        .sort((one, other) => other.length - one.length)[0];
    return longest && longest.length > CAPTION_MAX ? `${longest.slice(0, CAPTION_MAX)}…` : longest;
}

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

const HUES = 10;

/** The class with the colour of a type. Types have colours in the order of the schema. */
export function hue(schema: Schema | undefined, type: string): string {
    const index = schema?.nodes.findIndex((each) => each.name === type) ?? -1;
    return index < 0 ? "hue-0" : `hue-${(index % HUES) + 1}`;
}
