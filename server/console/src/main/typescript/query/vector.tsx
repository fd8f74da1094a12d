/** Embeddings would fill the page, so a vector is shown as `vector(384)` until it is opened. */
import { useState } from "react";
import { createPortal } from "react-dom";
import type { Json } from "hedgerow-client/api";
import { Button, CopyButton } from "../base/parts";
import { cell, plain, text } from "../base/values";
import { Dialog } from "../dialog";

/** A longer list of numbers counts as a vector. */
const NUMBERS_MAX = 32;

function coordinates(value: Json | undefined): Json[] | undefined {
    if (Array.isArray(value)) {
        return value.length > NUMBERS_MAX && value.every((each) => cell(each).kind === "number") ? value : undefined;
    }
    return value && typeof value === "object" && Array.isArray(value.$vector) ? value.$vector : undefined;
}

/** Whether the value is a vector, or contains one at any depth. */
export const hasVector = (value: Json | undefined): boolean =>
    typeof value === "object" &&
    value !== null &&
    (coordinates(value) !== undefined || Object.values(value).some(hasVector));

function abridged(value: Json): Json {
    const vector = coordinates(value);
    if (vector || typeof value !== "object" || value === null) {
        return vector ? `vector(${vector.length})` : value;
    }
    return Array.isArray(value)
        ? value.map(abridged)
        : Object.fromEntries(Object.entries(value).map(([name, each]) => [name, abridged(each)]));
}

/** The value on one line, without the coordinates of its vectors. */
export function brief(value: Json | undefined): string {
    return text(abridged(value ?? null));
}

export function AllValues({ value, onClose }: { value: Json; onClose: () => void }) {
    const vector = coordinates(value);
    const all = plain(vector ?? value);
    const title = vector ? brief(value) : "All values";
    return (
        <Dialog label={title} className="form-dialog vector-dialog" onClose={onClose}>
            <form method="dialog">
                <h2>{title}</h2>
                <pre tabIndex={0} role="region" aria-label="Values">
                    {vector ? vector.map(text).join("\n") : JSON.stringify(all, null, 2)}
                </pre>
                <div>
                    <CopyButton small={false} text={() => JSON.stringify(all)}>
                        Copy
                    </CopyButton>
                    <Button type="submit">Close</Button>
                </div>
            </form>
        </Dialog>
    );
}

/** {@link brief}, as a button that opens all values if it omits some. */
export function Brief({ value }: { value: Json | undefined }) {
    const [isOpen, setOpen] = useState(false);
    if (!hasVector(value)) {
        return brief(value);
    }
    return (
        // in the data grid, a double click in the dialog would edit the cell
        <span onDoubleClick={(event) => event.stopPropagation()}>
            <button type="button" className="vector" title="Show all values" onClick={() => setOpen(true)}>
                {brief(value)}
            </button>
            {isOpen && createPortal(<AllValues value={value!} onClose={() => setOpen(false)} />, document.body)}
        </span>
    );
}
