/** What the user types for a property: its check, and its JSON for a typed or an open graph. */
import type { Json, Property } from "hedgerow-client/api";
import { digitsOf, numeral, typedJson } from "./json";
import { cell, text } from "./values";

/** A type of the schema language, one of an open graph, or `Any` for a string in a column of several types. */
export type Field = Pick<Property, "type" | "nullable">;

const CLOCK = String.raw`([01]\d|2[0-3]):[0-5]\d(:[0-5]\d(\.\d+)?)?`;
const DAY = String.raw`[+-]?\d{4,}-\d\d-\d\d`;
const OFFSET = String.raw`(Z|[+-]\d\d:\d\d)`;

/** By the name of a type, its pattern, and what a message calls it. */
const FORMATS: Record<string, [string, string]> = {
    Date: [DAY, "a day such as 2026-01-31"],
    DateTime: [String.raw`${DAY}T${CLOCK}${OFFSET}(\[.+\])?`, "a time such as 2026-01-31T12:00:00Z"],
    LocalDateTime: [`${DAY}T${CLOCK}`, "a time such as 2026-01-31T12:00:00"],
    Time: [CLOCK + OFFSET, "a time such as 12:00:00Z"],
    LocalTime: [CLOCK, "a time such as 12:00:00"],
    Duration: [String.raw`-?P[-\d.YMWDTHS]+`, "a duration such as P1DT12H"],
    Uuid: [String.raw`[\da-fA-F]{8}(-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`, "a UUID"],
    Blob: [String.raw`[A-Za-z\d+/]*={0,2}`, "base64"],
};

const NUMBER = /^-?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
const SHOWN = 40;

const elementType = (type: string): string | undefined => /^\[(.*)\]$/.exec(type)?.[1];

export const isStructure = (type: string): boolean => /^(Json|Vector|\[)/.test(type);

export const isNumber = (type: string): boolean => /^([IUF](32|64)|Decimal)/.test(type);

/** The values of a type that has only a few. */
export const choices = (type: string): string[] | undefined =>
    type === "Bool" ? ["true", "false"] : /^enum\((.*)\)$/.exec(type)?.[1]?.split(/,\s*/);

function expectedNumber(type: string, typed: string): string | undefined {
    const [, sign, bits] = /^([IU])(32|64)$/.exec(type) ?? [];
    if (bits) {
        const size = 1n << BigInt(bits);
        const least = sign === "I" ? -size / 2n : 0n;
        if (!/^-?\d{1,40}$/.test(typed)) {
            return "an integer";
        }
        const fits = BigInt(typed) >= least && BigInt(typed) < least + size;
        return fits ? undefined : `an integer from ${least} to ${least + size - 1n}`;
    }
    if (!NUMBER.test(typed) || !Number.isFinite(type === "F32" ? Math.fround(Number(typed)) : Number(typed))) {
        return "a number such as 1234.5";
    }
    const [digits, scale] = type.match(/\d+/g)?.map(Number) ?? [];
    const [, whole = "", fraction = ""] = /^-?0*(\d*)\.?(\d*?)0*$/.exec(typed) ?? [];
    return scale !== undefined && (whole.length > digits! - scale || fraction.length > scale)
        ? `a number with at most ${digits! - scale} digits before the point and ${scale} after it`
        : undefined;
}

function expectedStructure(type: string, typed: string): string | undefined {
    const json = typedJson(typed);
    if (type === "Json") {
        return json === undefined ? 'JSON, such as {"a": 1} or "text"' : undefined;
    }
    const size = /^Vector\((\d+)\)$/.exec(type)?.[1];
    const element = elementType(type) ?? "F32";
    const fits =
        Array.isArray(json) &&
        (size === undefined || json.length === Number(size)) &&
        json.every((each) => each !== null && !expected(element, itemText(each)));
    return fits ? undefined : `a JSON list of ${size ? `${size} numbers` : element}`;
}

const itemText = (item: Json): string => digitsOf(item) ?? (typeof item === "string" ? item : JSON.stringify(item));

/** Whether the calendar has the day that a text begins with. */
function hasDay(typed: string): boolean {
    const day = /^\d{4}-\d\d-\d\d/.exec(typed)?.[0];
    return day === undefined || new Date(day).toJSON()?.startsWith(day) === true;
}

/** What a text would have to be; undefined if it is a value of the type. */
function expected(type: string, typed: string): string | undefined {
    const few = choices(type);
    if (few) {
        return few.includes(typed) ? undefined : new Intl.ListFormat("en", { type: "disjunction" }).format(few);
    }
    if (isStructure(type)) {
        return expectedStructure(type, typed);
    }
    if (isNumber(type)) {
        return expectedNumber(type, typed);
    }
    const [pattern, name] = FORMATS[type] ?? [];
    return pattern && !(new RegExp(`^${pattern}$`).test(typed) && hasDay(typed)) ? name : undefined;
}

/** Why a text is no value of the property; undefined if it is one. An empty text is null. */
export function problem({ type, nullable }: Field, typed: string): string | undefined {
    if (typed === "") {
        return nullable || type === "String" ? undefined : "This property needs a value";
    }
    const wanted = expected(type, typed);
    return wanted && `The value must be ${wanted}, got '${typed.length > SHOWN ? `${typed.slice(0, SHOWN)}…` : typed}'`;
}

/** The JSON of a valid text for a typed graph, whose server reads values of all simple types from text. */
export function typedValue({ type, nullable }: Field, typed: string): Json {
    if (typed === "") {
        return nullable ? null : "";
    }
    return isStructure(type) ? typedJson(typed)! : typed;
}

/** The tagged JSON of a valid text for an open graph. An empty text removes the property. */
export function openValue(type: string, typed: string): Json {
    const element = elementType(type);
    if (typed === "") {
        return null;
    }
    if (element) {
        return (typedJson(typed) as Json[]).map((each) => openValue(element, itemText(each)) ?? "");
    }
    if (type === "String" || type === "Any") {
        return typed;
    }
    return type === "Bool" ? typed === "true" : { [tagOf(type)]: typed };
}

/** A value of the type `Json` as it is stored. It has no tagged values but numbers, so a `$date` in it is the user's. */
function asStored(value: Json): Json {
    const found = cell(value);
    if (value === null || typeof value !== "object") {
        return value;
    }
    if (found.kind === "number") {
        return NUMBER.test(found.text) ? numeral(found.text) : found.text;
    }
    const members = Object.entries(found.kind === "map" ? found.members : value);
    return Array.isArray(value)
        ? value.map(asStored)
        : Object.fromEntries(members.map(([name, each]) => [name, asStored(each)]));
}

/** The text that gives a value again. */
export function editable(type: string, value: Json | undefined): string {
    if (cell(value).kind === "null") {
        return "";
    }
    return type === "Json" ? JSON.stringify(asStored(value!)) : text(value);
}

/** The types of Cypher that can be typed, with their names in the schema language. */
const OPEN_TYPES: Record<string, string> = {
    STRING: "String",
    BOOLEAN: "Bool",
    INTEGER: "I64",
    FLOAT: "F64",
    DATE: "Date",
    "LOCAL TIME": "LocalTime",
    "ZONED TIME": "Time",
    "LOCAL DATETIME": "LocalDateTime",
    "ZONED DATETIME": "DateTime",
    DURATION: "Duration",
};

const tagOf = (type: string): string => ({ I64: "$integer", F64: "$float" })[type] ?? `$${type.toLowerCase()}`;

/** A result of `valueType()` in the schema language. An empty list takes strings. */
export function openType(valueType: string): string {
    const type = valueType.replaceAll(" NOT NULL", "").replace("NOTHING", "STRING");
    const element = /^LIST<(.*)>$/.exec(type)?.[1];
    return element ? `[${openType(element)}]` : (OPEN_TYPES[type] ?? type);
}

/** Whether text can give an open graph's value of this type. Where the types of a column differ, it gives a string. */
export const isTypable = (type: string): boolean =>
    type === "Any" || Object.values(OPEN_TYPES).includes(elementType(type) ?? type);

/** The type of an open graph's value; undefined if it cannot be typed. */
export function typeOfValue(value: Json): string | undefined {
    if (Array.isArray(value)) {
        const [element, ...others] = new Set(value.length > 0 ? value.map(typeOfValue) : ["String"]);
        return element && others.length === 0 ? `[${element}]` : undefined;
    }
    if (typeof value === "number") {
        return Number.isInteger(value) ? "I64" : "F64";
    }
    if (value === null || typeof value !== "object") {
        return typeof value === "boolean" ? "Bool" : "String";
    }
    return Object.values(OPEN_TYPES).find((type) => typeof value[tagOf(type)] === "string");
}
