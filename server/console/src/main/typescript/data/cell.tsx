/** One value of the grid: how it is shown, typed, and settled if others have changed it. */
import { useRef, useState } from "react";
import type { Json, Property } from "hedgerow-client/api";
import { ValueEditor } from "../base/editor";
import { text } from "../base/values";
import { Brief } from "../query/vector";

/** Where the focus goes after the user has typed a value. */
export type Step = "down" | "right" | "left" | "stay";

export function Editor({
    property,
    first,
    onDone,
}: {
    property: Property;
    first: string;
    /** Gets null if the value stays as it is, and no step if the focus has left. Returns whether the editor closes. */
    onDone: (typed: string | null, step?: Step) => boolean;
}) {
    const [typed, setTyped] = useState(first);
    const isDone = useRef(false);
    const done = (result: string | null, step?: Step) => {
        if (!isDone.current) {
            // the step moves the focus, which would end the editor a second time
            isDone.current = true;
            isDone.current = onDone(result, step);
        }
    };
    return (
        <ValueEditor
            label={property.name}
            field={property}
            typed={typed}
            autoFocus
            onChange={setTyped}
            onBlur={() => done(typed)}
            onKey={(event) => {
                if (event.key === "Escape") {
                    done(null, "stay");
                } else if (event.key === "Enter") {
                    done(typed, event.ctrlKey || event.metaKey ? "stay" : "down");
                } else if (event.key === "Tab") {
                    event.preventDefault();
                    done(typed, event.shiftKey ? "left" : "right");
                }
            }}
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
                <small>now</small> {text(theirs ?? "") || "no value"}
            </button>
        </span>
    );
}

export const Shown = ({ value, typed }: { value: Json | undefined; typed: string | undefined }) => {
    const shown = typed ?? value ?? "";
    return shown === "" ? <span className="null">–</span> : <Brief value={shown} />;
};
