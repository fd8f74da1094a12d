/** Corrects a value in place, as a commit on the branch. */
import { type ReactNode, useState } from "react";
import { PenLine } from "lucide-react";
import type { Change, Json, NodeType, Schema } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { graphPath } from "../base/data";
import { Button, Failure } from "../base/parts";
import { request } from "../base/request";
import { text } from "../base/values";
import { parsed, parsedLike } from "./input";

/** The row that gives a property another value. */
function correction(schema: Schema, change: Change, property: string, value: Json): Record<string, Json> {
    if (change.edge) {
        return {
            op: "merge",
            edge: change.edge,
            from: change.from ?? null,
            to: change.to ?? null,
            data: { [property]: value },
        };
    }
    const type: NodeType | undefined = schema.nodes.find((each) => each.name === change.type);
    const parts = type?.key.length === 1 ? [change.key ?? null] : (change.key as Json[]);
    const key = Object.fromEntries((type?.key ?? []).map((name, index) => [name, parts[index] ?? null]));
    return { op: "merge", type: change.type!, data: { ...key, [property]: value } };
}

/** The functions that make a tagged value of its text. */
const CONSTRUCTORS: Record<string, string> = {
    $integer: "CASE WHEN e[$property] IS :: FLOAT NOT NULL THEN toFloat($value) ELSE toInteger($value) END",
    $float: "toFloat($value)",
    ...Object.fromEntries(
        ["date", "time", "localtime", "datetime", "localdatetime"].map((name) => [`$${name}`, `${name}($value)`]),
    ),
};

/** The same in an open graph, whose rows cannot change a single property. */
function assignment(change: Change, property: string, value: Json) {
    const tag = Object.keys(CONSTRUCTORS).find((each) => typeof value === "object" && value !== null && each in value);
    return {
        cypher: `MATCH ${change.edge ? "()-[e]->()" : "(e)"} WHERE elementId(e) = $id SET e[$property] = ${tag ? CONSTRUCTORS[tag] : "$value"}`,
        parameters: { id: change.key ?? null, property, value: tag ? text(value) : value },
    };
}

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
    const [typed, setTyped] = useState<string | null>(null);
    const [error, setError] = useState<Error | null>(null);
    if (typed === null) {
        return (
            <button
                type="button"
                className="editable"
                title={`Change this value on ${branch}`}
                onClick={() => setTyped(value === null ? "" : text(value))}
            >
                {children}
                <PenLine aria-label="Edit" />
            </button>
        );
    }
    const save = async () => {
        const next = schema.open
            ? parsedLike(value ?? change.before?.[property], typed)
            : parsed(schema, change.edge ?? change.type ?? "", property, typed);
        const message = `Review: ${property} of ${change.view.subject}`;
        try {
            await request("POST", `${graphPath(graph)}/${schema.open ? "query" : "mutate"}`, {
                key: newKey(),
                body: schema.open
                    ? { at: branch, message, ...assignment(change, property, next) }
                    : { on: branch, message, ops: [correction(schema, change, property, next)] },
            });
            setTyped(null);
            onCommitted();
        } catch (failure) {
            setError(failure as Error);
        }
    };
    return (
        <>
            <input
                aria-label={`${property} on ${branch}`}
                autoFocus
                value={typed}
                onChange={(event) => setTyped(event.target.value)}
                onKeyDown={(event) => {
                    if (event.key === "Enter") {
                        void save();
                    } else if (event.key === "Escape") {
                        setTyped(null);
                    }
                }}
            />
            <Button small onClick={() => void save()}>
                Save <kbd>Enter</kbd>
            </Button>
            {error && <Failure error={error} />}
        </>
    );
}
