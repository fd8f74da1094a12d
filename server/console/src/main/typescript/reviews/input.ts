import type { Json, Schema } from "hedgerow-client/api";
/** Values that the user types, in the type of their property. */

const AS_TEXT = /^(String|Uuid|Enum|Date|DateTime|Decimal|U64|Blob)/;

/** Text for properties whose JSON is a text; else JSON. An empty field is null. */
export function parsed(schema: Schema | undefined, type: string, property: string | undefined, typed: string): Json {
    const known = [...(schema?.nodes ?? []), ...(schema?.edges ?? [])].find((each) => each.name === type);
    const valueType = known?.properties.find((each) => each.name === property)?.type ?? "String";
    return read(typed, AS_TEXT.test(valueType));
}

/** The tag of a value such as `{"$date": "2026-01-31"}`. */
const tagOf = (value: Json | undefined): string | undefined =>
    value && typeof value === "object" && !Array.isArray(value)
        ? Object.keys(value).find((tag) => typeof value[tag] === "string")
        : undefined;

/** Whether text can give an open graph's value without changing its type. A browser cannot tell `[1.0]` from `[1]`. */
export const isTypable = (value: Json | undefined): boolean =>
    Array.isArray(value)
        ? value.every((each) => typeof each === "string")
        : value === null || typeof value !== "object" || tagOf(value) !== undefined;

/** The same in an open graph, where the present value has the type. Numbers are tagged, so that `1.0` stays a float. */
export function parsedLike(present: Json | undefined, typed: string): Json {
    const isNumber = typeof present !== "string" && /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(typed);
    const tag = isNumber ? (/^-?\d+$/.test(typed) ? "$integer" : "$float") : tagOf(present);
    return tag && typed !== "" ? { [tag]: typed } : read(typed, typeof present === "string");
}

function read(typed: string, isText: boolean): Json {
    if (typed === "") {
        return null;
    }
    if (isText) {
        return typed;
    }
    try {
        return JSON.parse(typed) as Json;
    } catch {
        return typed;
    }
}
