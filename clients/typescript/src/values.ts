/** The values of Cypher that JavaScript does not have, and the JSON form of all values. */
import type { EdgeCell, Json, NodeCell } from "./api.js";
import { invalid } from "./errors.js";
import { parseExactly } from "./http.js";

/** A value of a result. An integer is a `bigint` only if a `number` would round it. */
export type Value =
    | (null | boolean | number | bigint | string | Uint8Array)
    | (TypedValue | Point | Node | Relationship | Path)
    | Value[]
    | { [name: string]: Value };

const TYPES = ["date", "time", "localtime", "datetime", "localdatetime", "duration", "decimal", "float"] as const;

/**
 * A time or duration in ISO 8601, or a decimal, with all its digits. The type `float` is only for parameters, where a
 * whole `number` would be an integer.
 */
export class TypedValue {
    constructor(
        readonly type: (typeof TYPES)[number],
        readonly text: string,
    ) {}

    toString(): string {
        return this.text;
    }
}

/** A point. Its `srid` is 4326 or 4979 for WGS 84, and 7203 or 9157 for Cartesian coordinates. */
export class Point {
    constructor(
        readonly srid: number,
        readonly coordinates: number[],
    ) {}
}

/** A node. In an open graph, `type` is its first label and `key` its element id. */
export class Node {
    constructor(
        readonly type: string,
        readonly key: Value,
        readonly properties: Record<string, Value>,
        readonly labels: string[],
        readonly id: string,
    ) {}
}

/** A relationship, with the keys of its two nodes. */
export class Relationship {
    constructor(
        readonly type: string,
        readonly source: Value,
        readonly target: Value,
        readonly properties: Record<string, Value>,
        readonly id: string,
    ) {}
}

export class Path {
    constructor(
        readonly nodes: Node[],
        readonly relationships: Relationship[],
    ) {}
}

/** Parses JSON, with a `bigint` for each integer beyond 2^53. */
export function parse<T>(json: string): T {
    return parseExactly(json, BigInt);
}

/** The reverse of `parse`. */
export function stringify(body: unknown): string {
    return JSON.stringify(body, (name, value) => {
        if (typeof value === "number" && !Number.isFinite(value)) {
            throw invalid(`'${name}' must be a finite number, got ${value}`);
        }
        return typeof value === "bigint" ? JSON.rawJSON(`${value}`) : value;
    });
}

const members = <T>(map: object, convert: (value: never) => T): Record<string, T> =>
    Object.fromEntries(
        Object.entries(map).flatMap(([name, value]) => (value === undefined ? [] : [[name, convert(value as never)]])),
    );

/** The name of a typed value, such as `$date`. */
function tagOf(map: object): string | undefined {
    const names = Object.keys(map);
    return names.length === 1 && names[0]!.startsWith("$") ? names[0] : undefined;
}

/** Converts the typed JSON of a result. */
export function decode(json: Json = null): Value {
    if (json === null || typeof json !== "object") {
        return json;
    }
    if (Array.isArray(json)) {
        return json.map(decode);
    }
    const tag = tagOf(json);
    const content = (tag && json[tag]) as unknown;
    switch (tag) {
        case "$map":
            return members(content as object, decode);
        case "$float":
            return Number(content);
        case "$bytes":
            return Uint8Array.from(atob(content as string), (each) => each.charCodeAt(0));
        case "$point":
            return new Point((content as number[])[0]!, (content as number[]).slice(1));
        case "$node": {
            const { type, key, properties, labels = [type], elementId } = content as NodeCell;
            return new Node(type, decode(key), members(properties, decode), labels, elementId!);
        }
        case "$edge": {
            const { type, from, to, properties, id } = content as EdgeCell;
            return new Relationship(type, decode(from), decode(to), members(properties, decode), id!);
        }
        case "$path": {
            const { nodes, edges } = content as Record<string, Json>;
            return new Path(decode(nodes) as Node[], decode(edges) as Relationship[]);
        }
    }
    const type = TYPES.find((each) => each === tag?.slice(1));
    return type ? new TypedValue(type, content as string) : members(json, decode);
}

const float = (value: number) =>
    Number.isFinite(value) && !Number.isInteger(value) ? value : { $float: Object.is(value, -0) ? "-0" : `${value}` };

function encode(value: unknown): unknown {
    if (value === null || ["boolean", "string", "bigint"].includes(typeof value)) {
        return value;
    } else if (typeof value === "number") {
        return Number.isSafeInteger(value) && !Object.is(value, -0) ? value : float(value);
    } else if (Array.isArray(value)) {
        return Array.from(value, encode);
    } else if (value instanceof Float32Array || value instanceof Float64Array) {
        return Array.from(value, float);
    } else if (value instanceof Uint8Array) {
        return { $bytes: btoa(Array.from(value, (each) => String.fromCharCode(each)).join("")) };
    } else if (value instanceof TypedValue) {
        return { [`$${value.type}`]: value.text };
    } else if (value instanceof Point) {
        return { $point: [value.srid, ...value.coordinates] };
    } else if (value instanceof Date && !Number.isNaN(value.getTime())) {
        return { $datetime: value.toISOString() };
    } else if (typeof value === "object" && !Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value)) {
        const map = members(value, encode);
        return tagOf(map) ? { $map: map } : map;
    }
    const kind = typeof value === "object" ? value.constructor.name : typeof value;
    throw invalid(`A parameter must be a Cypher value other than a node, relationship or path, got ${kind}`);
}

/** Converts the parameters of a query to typed JSON. Members that are `undefined` are omitted. */
export const encodeParameters = (parameters: object) => members(parameters, encode);
