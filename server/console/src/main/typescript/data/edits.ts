/**
 * Changes of rows that are not committed yet. The browser stores each at once, for all windows, so that neither a
 * restart of the server nor the end of a session loses what was typed.
 */
import { useSyncExternalStore } from "react";
import type { Branch, Json, Property, Schema } from "hedgerow-client/api";
import { HedgerowError, NoAnswer, newKey } from "hedgerow-client/http";
import { branchPath, get, graphPath } from "../base/data";
import { request } from "../base/request";
import { type Row, type RowType, columns, idOf, isEdge, propertiesOf, keyColumns, present } from "./rows";
import { statement } from "./statement";
import { written } from "./values";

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
}

interface Edits {
    edits: Edit[];
    /** A commit whose answer did not arrive, with its edits. */
    sent?: { key: string; body: Json; edits: Edit[] };
}

const EDITS_MAX = 1000;
const ATTEMPTS = 5;
const CHANGED = "hedgerow:edits";
const NONE: Edits = { edits: [] };

const keyOf = (graph: string, branch: string): string => `hedgerow:edits:${graph}:${branch}`;
const parsedTexts = new Map<string, { text: string; value: Edits }>();

function read(graph: string, branch: string): Edits {
    const key = keyOf(graph, branch);
    const text = localStorage.getItem(key);
    if (text === null) {
        return NONE;
    }
    const known = parsedTexts.get(key);
    if (known?.text === text) {
        return known.value;
    }
    const value = JSON.parse(text) as Edits;
    parsedTexts.set(key, { text, value });
    return value;
}

function write(graph: string, branch: string, edits: Edits): void {
    if (edits.edits.length === 0) {
        localStorage.removeItem(keyOf(graph, branch));
    } else {
        localStorage.setItem(keyOf(graph, branch), JSON.stringify(edits));
    }
    window.dispatchEvent(new Event(CHANGED));
}

export const useEdits = (graph: string, branch: string): Edit[] =>
    useSyncExternalStore(
        (listener) => {
            window.addEventListener(CHANGED, listener);
            window.addEventListener("storage", listener);
            return () => {
                window.removeEventListener(CHANGED, listener);
                window.removeEventListener("storage", listener);
            };
        },
        () => read(graph, branch).edits,
    );

/** Replaces the edit of a row, or removes it. */
export function setEdit(graph: string, branch: string, id: string, edit: Edit | null): void {
    const { edits, ...sent } = read(graph, branch);
    const index = edits.findIndex((each) => each.id === id);
    if (edit && index < 0 && edits.length >= EDITS_MAX) {
        throw new Error(`Commit these ${EDITS_MAX} changes first.`);
    }
    const others = edits.filter((each) => each.id !== id);
    const next = edit ? others.toSpliced(index < 0 ? others.length : index, 0, edit) : others;
    write(graph, branch, { ...sent, edits: next });
}

export const discard = (graph: string, branch: string): void => write(graph, branch, NONE);

const same = (one: Json | undefined, other: Json | undefined): boolean =>
    JSON.stringify(one ?? null) === JSON.stringify(other ?? null);

/** The edit with another value of a property; null if nothing is left of it. */
export function withValue(edit: Edit, property: string, typed: string | null, current: Json | undefined): Edit | null {
    const { [property]: _typed, ...texts } = edit.typed;
    const { [property]: known, ...before } = edit.before;
    const { [property]: _problem, ...problems } = edit.problems ?? {};
    const { [property]: _theirs, ...theirs } = edit.theirs ?? {};
    if (typed === null) {
        const rest = { ...edit, typed: texts, before, problems, theirs };
        return edit.op === "update" && Object.keys(texts).length === 0 ? null : rest;
    }
    return {
        ...edit,
        typed: { ...texts, [property]: typed },
        before: { ...before, [property]: known ?? current ?? null },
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
    type: row.types?.[property.name] ?? property.type,
});

const typeOf = (schema: Schema, name: string): RowType | undefined =>
    [...schema.nodes, ...schema.edges].find((each) => each.name === name);

/** A value of a key without the name of its type. */
const bare = (value: Json): Json =>
    value !== null && typeof value === "object" && !Array.isArray(value) ? (Object.values(value)[0] ?? null) : value;

/** The row of a mutation. */
function operation(schema: Schema, edit: Edit): Record<string, Json> {
    const type = typeOf(schema, edit.type)!;
    const properties = columns(schema, type);
    const texts = Object.entries(edit.typed).filter(([, typed]) => edit.op !== "insert" || typed !== "");
    const values = Object.fromEntries([
        ...Object.entries(edit.key).map(([name, value]) => [name, bare(value)]),
        ...(edit.op === "delete"
            ? []
            : texts.map(([name, typed]) => [
                  name,
                  written(
                      properties.find((each) => each.name === name)!,
                      typed,
                  ),
              ])),
    ]) as Record<string, Json>;
    if (!isEdge(type)) {
        return { op: edit.op, type: edit.type, data: values };
    }
    const { from = null, to = null, ...data } = values;
    return { op: edit.op, edge: edit.type, from, to, data: propertiesOf(data) };
}

/** The edits with what others have written meanwhile. */
async function compared(graph: string, commit: string, schema: Schema, edits: Edit[]): Promise<Edit[]> {
    const rows = new Map<string, Row>();
    for (const name of new Set(edits.map((each) => each.type))) {
        const type = typeOf(schema, name);
        const keys = edits.filter((each) => each.type === name && each.op !== "insert").map((each) => each.key);
        if (type && keys.length > 0) {
            (await present(graph, commit, schema, type, keys)).forEach((row, id) => rows.set(id, row));
        }
    }
    return edits.map((edit) => {
        const { theirs: _theirs, isGone: _isGone, problems: _problems, ...rest } = edit;
        const row = rows.get(edit.id);
        if (edit.op === "insert" || (!row && edit.op === "delete")) {
            return rest;
        }
        if (!row) {
            return { ...rest, isGone: true };
        }
        const moved = Object.keys(edit.before).filter((name) => !same(edit.before[name], row.values[name]));
        return moved.length === 0
            ? rest
            : { ...rest, theirs: Object.fromEntries(moved.map((name) => [name, row.values[name] ?? null])) };
    });
}

const isOpen = (edit: Edit): boolean => edit.isGone === true || edit.theirs !== undefined;

/** Puts the problems of a refused mutation at their cells. */
function marked(schema: Schema, edits: Edit[], refused: HedgerowError): Edit[] {
    return edits.map((edit, index) => {
        const own = refused.violations.filter((each) => each.place === `ops:${index + 1}`);
        const type = typeOf(schema, edit.type)!;
        const problems: Record<string, string> = {};
        for (const { problem, fix, property = "" } of own) {
            const place = columns(schema, type).some((each) => each.name === property) ? property : "";
            problems[place] = fix ? `${problem} (${fix})` : problem;
        }
        return own.length > 0 ? { ...edit, problems } : edit;
    });
}

/** The request that commits the edits, unless their rows change after `head`. */
async function commitBody(graph: string, on: string, head: string, schema: Schema, edits: Edit[]) {
    if (!schema.open) {
        return { on, ops: edits.map((edit) => operation(schema, edit)), ifHead: head };
    }
    const typed = edits.map((edit): [RowType, Edit] => {
        const type = typeOf(schema, edit.type);
        if (!type) {
            throw new Error(`The graph has no ${edit.type} any more. Discard the changes.`);
        }
        return [type, edit];
    });
    return { at: on, ...(await statement(graph, head, schema, typed)) };
}

const send = (graph: string, key: string, body: Json) =>
    request("POST", `${graphPath(graph)}/${"cypher" in (body as object) ? "query?values=typed" : "mutate"}`, {
        key,
        body,
    });

export class Unsettled extends Error {}

/**
 * Commits all edits of a branch at once.
 *
 * @param target the branch that gets the commit, if the other one is protected
 * @throws Unsettled if others have changed the same values; the edits have them then
 */
export async function commit(
    graph: string,
    branch: string,
    schema: Schema,
    message: string,
    target = branch,
): Promise<void> {
    const { sent } = read(graph, branch);
    if (sent && (await repeated(graph, sent))) {
        // what was typed after the first attempt is not in it
        const known = new Set(sent.edits.map((each) => JSON.stringify(each)));
        const later = read(graph, branch).edits.filter((each) => !known.has(JSON.stringify(each)));
        write(graph, branch, { edits: later });
        if (later.length === 0) {
            return;
        }
    }
    const readHead = async () => (await get<Branch>(branchPath(graph, target), new AbortController().signal)).commit;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
        const head = await readHead();
        const edits = await compared(graph, head, schema, read(graph, branch).edits);
        const open = edits.filter(isOpen).length;
        if (open > 0) {
            write(graph, branch, { edits });
            throw new Unsettled("Others have changed the same rows. Choose a value at each marked cell.");
        }
        const body = { ...(await commitBody(graph, target, head, schema, edits)), message } as Json;
        const key = newKey();
        write(graph, branch, { edits, sent: { key, body, edits } });
        try {
            await send(graph, key, body);
            discard(graph, branch);
            return;
        } catch (error) {
            if (error instanceof NoAnswer) {
                throw error;
            }
            write(graph, branch, { edits: error instanceof HedgerowError ? marked(schema, edits, error) : edits });
            // The guards of a statement share their code, but only one that lost a race has a new head.
            const lostRace =
                error instanceof HedgerowError &&
                (error.code === "precondition_failed" ||
                    (error.context.detail === "ProcedureCallFailed" && (await readHead()) !== head));
            if (!lostRace) {
                throw error;
            }
        }
    }
    throw new Error(`${target} gets new commits all the time. Try again.`);
}

/** Whether a commit without an answer is complete now. The server writes it once. */
async function repeated(graph: string, { key, body }: { key: string; body: Json }): Promise<boolean> {
    try {
        await send(graph, key, body);
        return true;
    } catch (error) {
        if (error instanceof HedgerowError && error.status < 500 && error.status !== 401) {
            return false;
        }
        throw error;
    }
}

export const isEditable = (schema: Schema, type: RowType): boolean => keyColumns(schema, type).length > 0;
