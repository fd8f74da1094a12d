import type { Json, Schema } from "../base/api";
/** Values that the user types, in the type of their property. */

const AS_TEXT = /^(String|Uuid|Enum|Date|DateTime|Decimal|U64|Blob)/;

/** Text for properties whose JSON is a text; else JSON. An empty field is null. */
export function parsed(schema: Schema | undefined, type: string, property: string | undefined, typed: string): Json {
    const known = [...(schema?.nodes ?? []), ...(schema?.edges ?? [])].find((each) => each.name === type);
    const valueType = known?.properties.find((each) => each.name === property)?.type ?? "String";
    return read(typed, AS_TEXT.test(valueType));
}

/** The same in an open graph, where the present value has the type. */
export const parsedLike = (present: Json | undefined, typed: string): Json => read(typed, typeof present === "string");

/** Whether the text of an open graph's value tells its type. That of a date does not. */
export const isTypable = (value: Json | undefined): boolean =>
    Array.isArray(value) ? value.every(isTypable) : value === null || typeof value !== "object";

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
