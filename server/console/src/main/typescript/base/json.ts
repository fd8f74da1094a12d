/**
 * The only reader of JSON that has values of a graph. A JavaScript number rounds 64-bit integers and long fractions, and
 * cannot tell 3.0 from 3, so such a number keeps its text.
 */
import type { Json } from "hedgerow-client/api";

type Context = { source?: string };

/** The members of the API's records that have values of a graph. All other numbers are counts and measurements. */
const VALUES = /^(rows|samples|added|removed|properties|parameters|key|from|to|before|after|data|value)$/;

/** A reviver is slow, and most texts need none. The fractions in the rows of a query are floats already. */
const INEXACT = /\d{16}|\.0\b|\dE[+\d]/;
const INEXACT_ROW = /(?<![\d.])\d{16}|\.0\b|\dE\d/;

/** A number, or its text in the tagged form that the server reads too, such as `{"$integer": "9007199254740993"}`. */
function exact(_: string, value: unknown, { source = "" }: Context = {}): unknown {
    if (typeof value !== "number") {
        return value;
    }
    if (/^-?\d+$/.test(source)) {
        return Number.isSafeInteger(value) ? value : { $integer: source };
    }
    const isRounded = /^-?[\d.]{17,}$/.test(source) && source !== String(value);
    return Number.isInteger(value) || !Number.isFinite(value) || isRounded ? { $float: source } : value;
}

/** A record of the API, whose own numbers are plain. */
function untagged(json: Json): Json {
    if (json === null || typeof json !== "object") {
        return json;
    }
    if (Array.isArray(json)) {
        return json.map(untagged);
    }
    const number = json.$integer ?? json.$float;
    return typeof number === "string"
        ? Number(number)
        : Object.fromEntries(
              Object.entries(json).map(([name, each]) => [name, VALUES.test(name) ? each : untagged(each)]),
          );
}

/** Parses an answer of the server: a record, or a row of a stream. */
export function parse<T>(json: string): T {
    if (json.startsWith("[")) {
        return JSON.parse(json, INEXACT_ROW.test(json) ? exact : undefined) as T;
    }
    return (INEXACT.test(json) ? untagged(JSON.parse(json, exact) as Json) : JSON.parse(json)) as T;
}

/** A number that `JSON.stringify` writes with exactly these digits. */
export const numeral = (digits: string): Json => JSON.rawJSON(digits) as unknown as Json;

/** The digits of a {@link numeral}. */
export const digitsOf = (value: Json | undefined): string | undefined =>
    JSON.isRawJSON(value) ? value.rawJSON : undefined;

/** JSON that the user has typed, with a {@link numeral} for each number; undefined if the text is no JSON. */
export function typedJson(typed: string): Json | undefined {
    try {
        return JSON.parse(typed, (_, value: unknown, { source = "" }: Context = {}) =>
            typeof value === "number" ? numeral(source) : value,
        ) as Json;
    } catch {
        return undefined;
    }
}
