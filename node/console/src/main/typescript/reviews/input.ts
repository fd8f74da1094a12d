import type { Json, Schema } from "../base/api";
/** Values that the user types, in the type of their property. */

const AS_TEXT = /^(String|Uuid|Enum|Date|DateTime|Decimal|U64|Blob)/;

/** Text for properties whose JSON is a text; else JSON. An empty field is null. */
export function parsed(schema: Schema | undefined, type: string, property: string | undefined, typed: string): Json {
    const known = [...(schema?.nodes ?? []), ...(schema?.edges ?? [])].find((each) => each.name === type);
    const valueType = known?.properties.find((each) => each.name === property)?.type ?? "String";
    if (typed === "") {
        return null;
    }
    if (AS_TEXT.test(valueType)) {
        return typed;
    }
    try {
        return JSON.parse(typed) as Json;
    } catch {
        return typed;
    }
}
