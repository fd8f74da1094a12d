/** Corrects a value in place, as a commit on the branch. */
import { type ReactNode, useState } from "react";
import { PenLine } from "lucide-react";
import type { Change, Json, Schema } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { graphPath, useCaller } from "../base/data";
import { ValueEditor } from "../base/editor";
import { editable, problem } from "../base/input";
import { Button } from "../base/parts";
import { plain } from "../base/values";
import { write } from "../base/write";
import { fieldOf, valueFor } from "./input";

/** The row that gives a property another value. */
function correction(schema: Schema, change: Change, property: string, value: Json): Record<string, Json> {
    const type = [...schema.nodes, ...schema.edges].find((each) => each.name === (change.edge ?? change.type));
    const key = Object.fromEntries((type?.key ?? []).map((name) => [name, plain(change.data?.[name])]));
    const row = { op: "update", data: { ...key, [property]: value } };
    return change.edge
        ? { ...row, edge: change.edge, from: plain(change.from), to: plain(change.to) }
        : { ...row, type: change.type! };
}

/** The same in an open graph, whose rows cannot change a single property. */
const assignment = (change: Change, property: string, value: Json) => ({
    cypher:
        `OPTIONAL MATCH ${change.edge ? "()-[e]->()" : "(e)"} WHERE elementId(e) = $id ` +
        "CALL apoc.util.validate(e IS NULL, 'the branch no longer has this row', []) SET e[$property] = $value",
    parameters: { id: change.key ?? null, property, value },
});

/** Warns a user that typing a value makes them an author. Tokens cannot approve, so they get no warning. */
export const AuthorNote = () =>
    useCaller().data?.user !== undefined && (
        <small className="muted">Your own value makes you an author, who cannot approve this review.</small>
    );

interface EditOptions {
    graph: string;
    branch: string;
    schema: Schema;
    change: Change;
    property: string;
    onCommitted: () => void;
    children: ReactNode;
}

export function EditableValue({ graph, branch, schema, change, property, onCommitted, children }: EditOptions) {
    const value = change.data?.[property] ?? null;
    const field = fieldOf(schema, change.edge ?? change.type!, property, value ?? change.before?.[property] ?? null);
    const [editing, setEditing] = useState<{ seen: string; typed: string } | null>(null);
    const action = useAction();
    if (!field) {
        return children;
    }
    const now = editable(field.type, value);
    if (!editing) {
        return (
            <button
                type="button"
                className="editable"
                title={`Change this value on ${branch}`}
                onClick={() => setEditing({ seen: now, typed: now })}
            >
                {children}
                <PenLine aria-label="Edit" />
            </button>
        );
    }
    const { seen, typed } = editing;
    const canSave = !action.busy && problem(field, typed) === undefined;
    const save = async () => {
        const next = valueFor(schema, field, typed);
        const message = `Review: ${property} of ${change.view.subject}`;
        await write(
            "POST",
            `${graphPath(graph)}/${schema.open ? "query?values=typed" : "mutate"}`,
            schema.open
                ? { at: branch, message, ...assignment(change, property, next) }
                : { on: branch, message, ops: [correction(schema, change, property, next)] },
        );
        // what was typed meanwhile stays
        setEditing((latest) => (latest?.typed === typed ? null : latest && { ...latest, seen: typed }));
        onCommitted();
    };
    const submit = () => (typed === now ? setEditing(null) : canSave && void action.run(save));
    return (
        <span className="correction">
            <ValueEditor
                label={`${property} on ${branch}`}
                field={field}
                typed={typed}
                autoFocus
                onChange={(next) => setEditing({ seen, typed: next })}
                onKey={({ key }) => (key === "Enter" ? submit() : key === "Escape" && setEditing(null))}
            />
            <Button small disabled={!canSave} onClick={submit}>
                Save <kbd>Enter</kbd>
            </Button>
            {now !== seen && !action.busy && (
                <small className="changed">Others have changed this value meanwhile, to {now || "no value"}.</small>
            )}
            <AuthorNote />
            {action.status}
        </span>
    );
}
