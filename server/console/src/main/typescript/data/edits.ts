/**
 * Changes of rows that are not committed yet. The browser stores each at once, for all windows of the user, so that
 * neither a restart of the server nor the end of a session loses what was typed.
 */
import { useSyncExternalStore } from "react";
import type { Json, Property, Schema } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { problem } from "../base/input";
import { onDraft, readDraft, writeDraft } from "../base/storage";
import { own } from "../base/values";
import { type Row, type RowType, columns, idOf, isEdge, keyColumns, typeNamed } from "./rows";

export interface Edit {
    op: "insert" | "update" | "delete";
    type: string;
    /** What identifies the row; for a new one, a number of this browser. */
    id: string;
    key: Record<string, Json>;
    /** All values of the row when the edit began. */
    seen: Record<string, Json>;
    /** The values that the user saw, of the properties that change. */
    before: Record<string, Json>;
    /** The text that the user typed, by property. */
    typed: Record<string, string>;
    /** In an open graph, the types that the typed values keep or get. */
    types?: Record<string, string> | undefined;
    /** The labels of a new node of an open graph. */
    labels?: string[];
    /** Values that others have written meanwhile. */
    theirs?: Record<string, Json>;
    /** Whether others have deleted the row meanwhile. */
    isGone?: boolean;
    /** What the server says about a value; `""` for the row. */
    problems?: Record<string, string>;
    /** The edit that a deletion has replaced. Undo brings it back. */
    replaced?: Edit | undefined;
}

/** The request of a commit. It is stored before it is sent, so that it can be repeated until its outcome is known. */
export interface Sent {
    key: string;
    path: string;
    /** As JSON, which keeps the digits of its numbers. */
    body: string;
    /** When it was first sent, in milliseconds. */
    at: number;
    /** The branch that gets the commit. */
    target: string;
    message: string;
}

export interface Staged {
    edits: Edit[];
    /** The rows of a commit that has begun. They cannot be changed until it has ended. */
    commit?: { ids: string[]; sent?: Sent };
}

const EDITS_MAX = 1000;
const NONE: Staged = { edits: [] };

const nameOf = (graph: string, branch: string): string => `edits:${graph}:${branch}`;

export const staged = (graph: string, branch: string): Staged => readDraft(nameOf(graph, branch)) ?? NONE;

export const stage = (graph: string, branch: string, next: Staged): void =>
    writeDraft(nameOf(graph, branch), next.edits.length > 0 ? next : undefined);

export const useStaged = (graph: string, branch: string): Staged =>
    useSyncExternalStore(onDraft, () => staged(graph, branch));

/** Replaces the edit of a row, or removes it. */
export function setEdit(graph: string, branch: string, id: string, edit: Edit | null): void {
    const before = staged(graph, branch);
    const index = before.edits.findIndex((each) => each.id === id);
    if (before.commit?.ids.includes(id)) {
        throw new Error("This row is being committed. Change it when the commit has ended.");
    }
    if (edit && index < 0 && before.edits.length >= EDITS_MAX) {
        throw new Error(`Commit these ${EDITS_MAX} changes first.`);
    }
    const others = before.edits.filter((each) => each.id !== id);
    const edits = edit ? others.toSpliced(index < 0 ? others.length : index, 0, edit) : others;
    stage(graph, branch, { ...before, edits });
}

export const discard = (graph: string, branch: string): void => stage(graph, branch, NONE);

/** The edit with another value of a property; null if nothing is left of it. */
export function withValue(edit: Edit, property: string, typed: string | null, current: Json | undefined): Edit | null {
    const { [property]: _typed, ...texts } = edit.typed;
    const { [property]: _before, ...before } = edit.before;
    const known = own(edit.before, property);
    const { [property]: _problem, ...problems } = edit.problems ?? {};
    const { [property]: _theirs, ...theirs } = edit.theirs ?? {};
    if (typed === null) {
        const rest = { ...edit, typed: texts, before, problems, theirs };
        return edit.op === "update" && Object.keys(texts).length === 0 ? null : rest;
    }
    return {
        ...edit,
        typed: { ...texts, [property]: typed },
        before: { ...before, [property]: known === undefined ? (current ?? null) : known },
        problems,
        theirs,
    };
}

export const newRow = (type: string): Edit => {
    const id = `new ${newKey()}`;
    return { op: "insert", type, id, key: {}, seen: {}, before: {}, typed: {} };
};

export const editOf = (type: string, row: Row, op: "update" | "delete"): Edit => ({
    op,
    type,
    id: idOf(type, row.key),
    key: row.key,
    seen: row.values,
    before: op === "delete" ? row.values : {},
    typed: {},
    types: row.types,
});

/** The property as one row has it. */
export const propertyIn = (row: Pick<Row, "types">, property: Property): Property => ({
    ...property,
    type: own(row.types, property.name) ?? property.type,
});

/** Whether others have changed the row in a way that the user must settle. */
export const isContested = (edit: Edit): boolean => edit.isGone === true || Object.keys(edit.theirs ?? {}).length > 0;

/** Whether a typed text is no value of its property. */
export function isWrong(schema: Schema, edit: Edit): boolean {
    const type = typeNamed(schema, edit.type);
    return (type ? columns(schema, type) : []).some(
        (each) => Object.hasOwn(edit.typed, each.name) && problem(propertyIn(edit, each), edit.typed[each.name]!),
    );
}

/** The edit without what the schema no longer has, and the names of what was dropped. */
export function fitted(schema: Schema, edit: Edit): { edit: Edit | null; dropped: string[] } {
    const type = typeNamed(schema, edit.type);
    if (!type) {
        return { edit: null, dropped: [edit.type] };
    }
    // a node of an open graph can have been edited under another of its labels
    const types = schema.open && !isEdge(type) ? schema.nodes : [type];
    const names = new Set(types.flatMap((each) => columns(schema, each)).map((each) => each.name));
    const gone = Object.keys(edit.typed).filter((name) => !names.has(name));
    return {
        edit: gone.reduce<Edit | null>((rest, name) => rest && withValue(rest, name, null, undefined), edit),
        dropped: gone.map((name) => `${edit.type}.${name}`),
    };
}

export const isEditable = (schema: Schema, type: RowType): boolean => keyColumns(schema, type).length > 0;
