/** The parameters of a query in the editor. They have no declared type, so each is JSON if it can be, and else text. */
import type { Json } from "hedgerow-client/api";
import { ValueEditor } from "../base/editor";
import { digitsOf, typedJson } from "../base/json";
import { cell, text } from "../base/values";

type Typed = Record<string, string>;

function valueOf(typed: string): Json {
    const json = typedJson(typed);
    return json === undefined ? typed : json;
}

/** What the user has typed for these parameters. */
export const typedFor = (names: string[], typed: Typed): Typed =>
    Object.fromEntries(names.map((name) => [name, typed[name] ?? ""]));

export const parameterValues = (typed: Typed): Record<string, Json> =>
    Object.fromEntries(Object.entries(typed).map(([name, each]) => [name, valueOf(each)]));

/** The reverse of {@link parameterValues}. */
export const parameterTexts = (values: Record<string, Json>): Typed =>
    Object.fromEntries(
        Object.entries(values).map(([name, value]) => [
            name,
            typeof value === "string" && valueOf(value) === value
                ? value
                : cell(value).kind === "number" && !("$decimal" in Object(value))
                  ? text(value)
                  : JSON.stringify(value),
        ]),
    );

/** What the server takes a text for. */
function kind(typed: string): string {
    const value = valueOf(typed);
    const digits = digitsOf(value);
    if (digits !== undefined) {
        return /^-?\d+$/.test(digits) ? "integer" : "float";
    }
    if (typeof value === "object") {
        return value === null
            ? "null"
            : Array.isArray(value)
              ? "list"
              : cell(value).kind === "map"
                ? "map"
                : Object.keys(value)[0]!.slice(1);
    }
    return typeof value;
}

export function Parameters({
    typed,
    onChange,
    run,
}: {
    typed: Typed;
    onChange: (change: Typed) => void;
    run: () => void;
}) {
    const all = Object.entries(typed);
    return (
        all.length > 0 && (
            <div className="parameters">
                {all.map(([name, each]) => (
                    <span key={name}>
                        <code>${name}</code>
                        <ValueEditor
                            label={`$${name}`}
                            field={{ type: "Any", nullable: true }}
                            typed={each}
                            placeholder="text or JSON"
                            onChange={(next) => onChange({ [name]: next })}
                            onKey={(event) => event.key === "Enter" && !event.repeat && run()}
                        />
                        {each !== "" && <small className="muted">{kind(each)}</small>}
                    </span>
                ))}
            </div>
        )
    );
}
