/** What the user types above a column, as a condition of a query. */
import type { Json, Property } from "hedgerow-client/api";
import { isNumber, isStructure, problem } from "../base/input";
import { name } from "../query/names";

/** Part of a query. */
export interface Condition {
    cypher: string;
    value?: Json;
}

/** A value as a parameter. An integer beyond 64 bits equals the decimal with its digits. */
function parameter(type: string, typed: string): Json {
    if (isNumber(type)) {
        return { [type.startsWith("F") ? "$float" : /^(Decimal|U64)/.test(type) ? "$decimal" : "$integer"]: typed };
    }
    if (type === "DateTime") {
        return { $datetime: typed.length === 10 ? `${typed}T00:00:00Z` : typed };
    }
    if (/^(Date|LocalDateTime|Time|LocalTime|Duration)$/.test(type)) {
        return { [`$${type.toLowerCase()}`]: typed };
    }
    return type === "Bool" ? typed === "true" : typed;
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
    // a bound can have more digits than the values
    const type = property.type.replace(/^Decimal.*/, "Decimal");
    if (type.startsWith("[")) {
        return { cypher: `any(x IN ${place} WHERE toString(x) CONTAINS $${at})`, value: rest };
    }
    if (isStructure(type) || type === "Blob") {
        return "Only null and !null filter this type";
    }
    if (!sign && !isNumber(type) && type !== "Bool") {
        return { cypher: `toLower(toString(${place})) CONTAINS toLower($${at})`, value: rest };
    }
    const checked = type === "DateTime" && rest.length === 10 ? "Date" : type;
    const wrong = rest === "" ? `A value must follow ${sign}` : problem({ type: checked, nullable: false }, rest);
    return wrong ?? { cypher: `${place} ${sign === "!=" ? "<>" : (sign ?? "=")} $${at}`, value: parameter(type, rest) };
}
