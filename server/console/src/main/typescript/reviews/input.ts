/** Values that a reviewer types, in the type of their property. */
import type { Json, Schema } from "hedgerow-client/api";
import { type Field, openValue, typeOfValue, typedValue } from "../base/input";

/** Whether text can give an open graph's value without changing its type. */
export const isTypable = (value: Json): boolean => typeOfValue(value) !== undefined;

/**
 * The type of a property; undefined if its values cannot be typed.
 *
 * @param present a value of it, which has the type in an open graph
 */
export function fieldOf(schema: Schema, type: string, property: string | undefined, present: Json): Field | undefined {
    if (schema.open) {
        const found = typeOfValue(present);
        return found === undefined ? undefined : { type: found, nullable: true };
    }
    const known = [...schema.nodes, ...schema.edges].find((each) => each.name === type);
    return known?.properties.find((each) => each.name === property);
}

/** The JSON of a valid text. */
export const valueFor = (schema: Schema, field: Field, typed: string): Json =>
    schema.open ? openValue(field.type, typed) : typedValue(field, typed);
