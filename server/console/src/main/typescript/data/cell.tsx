/** One value of the grid: how it is shown, typed, and settled if others have changed it. */
import { type KeyboardEvent, useRef, useState } from "react";
import type { Json, Property } from "hedgerow-client/api";
import { Brief } from "../query/vector";
import { choices, editable, isNumber, problem } from "./values";

/** Where the focus goes after the user has typed a value. */
export type Step = "down" | "right" | "left" | "stay";

export function Editor({
    property,
    value,
    first,
    onDone,
}: {
    property: Property;
    value: string;
    /** The key that began the edit; undefined to change the value that is there. */
    first: string | undefined;
    /** Gets null if the value stays as it is. */
    onDone: (typed: string | null, step: Step) => void;
}) {
    const [typed, setTyped] = useState(first ?? value);
    // an input would drop the line breaks
    const isMultiline = /[\r\n]/.test(value);
    const Field = isMultiline ? "textarea" : "input";
    const isDone = useRef(false);
    const wrong = problem(property, typed);
    const done = (result: string | null, step: Step) => {
        if (!isDone.current) {
            isDone.current = true;
            onDone(result, step);
        }
    };
    const press = (event: KeyboardEvent) => {
        event.stopPropagation();
        if (event.key === "Escape") {
            done(null, "stay");
        } else if ((event.key === "Enter" && !(isMultiline && event.shiftKey)) || event.key === "Tab") {
            event.preventDefault();
            done(typed, event.key === "Enter" ? "down" : event.shiftKey ? "left" : "right");
        }
    };
    const options = {
        "aria-label": property.name,
        "aria-invalid": wrong !== undefined,
        title: wrong ?? property.type,
        autoFocus: true,
        onKeyDown: press,
        onBlur: () => done(typed, "stay"),
    };
    const few = choices(property.type);
    return few ? (
        <select value={typed} {...options} onChange={(event) => setTyped(event.target.value)}>
            {["", ...few].map((each) => (
                <option key={each} value={each}>
                    {each || "no value"}
                </option>
            ))}
        </select>
    ) : (
        <Field
            value={typed}
            spellCheck={false}
            autoComplete="off"
            inputMode={isNumber(property.type) ? "decimal" : "text"}
            {...options}
            onChange={(event) => setTyped(event.target.value)}
        />
    );
}

/** The typed value and that of others. One of them goes on. */
export function Choice({ mine, theirs, choose }: { mine: string; theirs: Json; choose: (isMine: boolean) => void }) {
    return (
        <span className="choice" role="group" aria-label="Others have changed this value">
            <button type="button" title="Write your value" onClick={() => choose(true)}>
                <small>yours</small> {mine || "no value"}
            </button>
            <button type="button" title="Keep the value of others" onClick={() => choose(false)}>
                <small>now</small> {editable(theirs) || "no value"}
            </button>
        </span>
    );
}

export const Shown = ({ value, typed }: { value: Json | undefined; typed: string | undefined }) => {
    const shown = typed ?? value ?? "";
    return shown === "" ? <span className="null">–</span> : <Brief value={shown} />;
};
