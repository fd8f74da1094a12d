/** What the user types for a property: its check, its JSON and its meaning as a filter. */
import type { Json, Property } from "hedgerow-client/api";
import { cell, text } from "../base/values";
import { name } from "../query/names";

const FORMATS: [RegExp, RegExp, string][] = [
    [/^[IU](32|64)/, /^-?\d{1,20}$/, "an integer"],
    [/^(F32|F64|Decimal)/, /^-?\d*\.?\d+(e[+-]?\d+)?$/i, "a number"],
    [
        /^DateTime/,
        /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)(\[.+\])?$/,
        "a time such as 2026-01-31T12:00:00Z",
    ],
    [/^Date/, /^\d{4}-\d\d-\d\d$/, "a day such as 2026-01-31"],
    [/^LocalDateTime/, /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?$/, "a time such as 2026-01-31T12:00:00"],
    [/^Uuid/, /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i, "a UUID"],
];

const isStructure = (type: string): boolean => /^(Json|Vector|\[)/.test(type);

export const isNumber = (type: string): boolean => /^([IUF](32|64)|Decimal)/.test(type);

/** The values of a type that has only a few. */
export function choices(type: string): string[] | undefined {
    if (type === "Bool") {
        return ["true", "false"];
    }
    return /^enum\((.*)\)$/.exec(type)?.[1]?.split(/,\s*/);
}

/** Why a text is no value of the property; undefined if it is one. An empty text is null. */
export function problem(property: Property, typed: string): string | undefined {
    if (typed === "") {
        return property.nullable || property.type === "String" ? undefined : "This property needs a value";
    }
    if (isStructure(property.type)) {
        try {
            JSON.parse(typed);
            return undefined;
        } catch {
            return "Expected JSON";
        }
    }
    const format = FORMATS.find(([type]) => type.test(property.type));
    return format && !format[1].test(typed) ? `Expected ${format[2]}` : undefined;
}

/** The JSON for a write. The server reads values of all simple types from text. */
export function written(property: Property, typed: string): Json {
    if (typed === "") {
        return property.nullable ? null : "";
    }
    return isStructure(property.type) ? (JSON.parse(typed) as Json) : typed;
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

const elementType = (type: string): string | undefined => /^\[(.*)\]$/.exec(type)?.[1];

/** A result of `valueType()` in the schema language. An empty list takes strings. */
export function openType(valueType: string): string {
    const type = valueType.replaceAll(" NOT NULL", "").replace("NOTHING", "STRING");
    const element = /^LIST<(.*)>$/.exec(type)?.[1];
    return element ? `[${openType(element)}]` : (OPEN_TYPES[type] ?? type);
}

/** Whether text can give an open graph's value of this type. Where the types of a column differ, it gives a string. */
export const isTypable = (type: string): boolean =>
    type === "Any" || Object.values(OPEN_TYPES).includes(elementType(type) ?? type);

/**
 * The parameter for a value of an open graph. An empty text removes the property.
 *
 * @throws Error if the text is no value of the type
 */
export function openValue(type: string, typed: string): Json {
    const element = elementType(type);
    if (typed === "") {
        return null;
    }
    if (element) {
        const items = JSON.parse(typed) as Json;
        if (!Array.isArray(items)) {
            throw new Error(`Expected a JSON list, got ${typed}`);
        }
        return items.map((each) => openValue(element, text(each)) ?? "");
    }
    if (type === "I64" && !Number.isSafeInteger(Number(typed))) {
        throw new Error(`Expected an integer below 2^53, got ${typed}. A query can set larger ones.`);
    }
    if (type === "Bool" && !choices(type)!.includes(typed)) {
        throw new Error(`Expected true or false, got ${typed}`);
    }
    if (type === "String" || type === "Any") {
        return typed;
    }
    const tag = type === "F64" ? "$float" : `$${type.toLowerCase()}`;
    return type === "I64" ? Number(typed) : type === "Bool" ? typed === "true" : { [tag]: typed };
}

/** The text to edit. */
export const editable = (value: Json | undefined): string => (cell(value).kind === "null" ? "" : text(value));

/** Part of a query. */
export interface Condition {
    cypher: string;
    value?: Json;
}

/** A number of a query. JSON has no exact integers beyond 2^53, and they equal decimal numbers. */
export const numeric = (typed: string): Json => (/^-?\d{16,}$/.test(typed) ? { $decimal: typed } : Number(typed));

/** A value as a parameter. */
function parameter(type: string, typed: string): Json {
    if (/^Decimal/.test(type)) {
        return { $decimal: typed };
    }
    if (isNumber(type)) {
        return numeric(typed);
    }
    if (/^DateTime/.test(type)) {
        return { $datetime: typed.length === 10 ? `${typed}T00:00:00Z` : typed };
    }
    return type === "Date" ? { $date: typed } : type === "Bool" ? typed === "true" : typed;
}

/**
 * The condition of a filter such as `Bonn`, `=Bonn`, `>= 7`, `null` or `!null`. A text without a sign is contained in the
 * value, for numbers equal to it.
 *
 * @param at the name of the parameter
 * @return a sentence if the text is no filter for this type
 */
export function condition(property: Property, typed: string, at: string): Condition | string {
    const place = `n.${name(property.name)}`;
    if (typed === "null" || typed === "!null") {
        return { cypher: `${place} IS ${typed === "null" ? "" : "NOT "}NULL` };
    }
    const [, sign, rest = ""] = /^(>=|<=|!=|=|>|<)?\s*(.*)$/s.exec(typed)!;
    const { type } = property;
    if (type.startsWith("[")) {
        return { cypher: `any(x IN ${place} WHERE toString(x) CONTAINS $${at})`, value: rest };
    }
    if (isStructure(type) || type === "Blob") {
        return "Only null and !null filter this type";
    }
    if (!sign && !isNumber(type) && type !== "Bool") {
        return { cypher: `toLower(toString(${place})) CONTAINS toLower($${at})`, value: rest };
    }
    const isDay = /^DateTime/.test(type) && /^\d{4}-\d\d-\d\d$/.test(rest);
    const wrong = rest === "" ? "Expected a value" : isDay ? undefined : problem(property, rest);
    if (wrong) {
        return wrong;
    }
    return { cypher: `${place} ${sign === "!=" ? "<>" : (sign ?? "=")} $${at}`, value: parameter(type, rest) };
}
