/**
 * Commits the staged edits of a branch. A commit takes the edits that exist when it begins, and removes only those. Its
 * request is stored first, and repeated until the outcome is known, also after a reload; no other commit begins before.
 */
import type { Branch, Json, Schema } from "hedgerow-client/api";
import { HedgerowError, newKey } from "hedgerow-client/http";
import { branchPath, graphPath } from "../base/data";
import { typedValue } from "../base/input";
import { request } from "../base/request";
import { own, plain } from "../base/values";
import { OutcomeUnknown, untilKnown } from "../base/write";
import { openReview } from "../reviews/propose";
import { type Edit, isContested, stage, staged } from "./edits";
import { type Row, type RowType, columns, isEdge, present, propertiesOf, refreshRows, typeNamed } from "./rows";
import { statement } from "./statement";

const ATTEMPTS = 5;
/** The server remembers an idempotency key for a day. */
const REPEATABLE_MS = 23 * 3600_000;

const same = (one: Json | undefined, other: Json | undefined): boolean =>
    JSON.stringify(one ?? null) === JSON.stringify(other ?? null);

/** The row of a mutation. */
function operation(schema: Schema, type: RowType, edit: Edit): Record<string, Json> {
    const typed = columns(schema, type).filter(
        ({ name }) => Object.hasOwn(edit.typed, name) && (edit.op !== "insert" || edit.typed[name] !== ""),
    );
    const values = Object.fromEntries([
        ...Object.entries(edit.key).map(([name, value]) => [name, plain(value)]),
        ...typed.map((property) => [property.name, typedValue(property, edit.typed[property.name]!)]),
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
    const existing = edits.filter((each) => each.op !== "insert");
    for (const [name, group] of Map.groupBy(existing, (each) => each.type)) {
        const keys = group.map((each) => each.key);
        (await present(graph, commit, schema, typeNamed(schema, name)!, keys)).forEach((row, id) => rows.set(id, row));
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
        // a deletion also takes the values that others have added
        const names = Object.keys({ ...edit.before, ...(edit.op === "delete" && row.values) });
        const moved = names.filter((name) => !same(own(edit.before, name), own(row.values, name)));
        return moved.length === 0
            ? rest
            : { ...rest, theirs: Object.fromEntries(moved.map((name) => [name, own(row.values, name) ?? null])) };
    });
}

/** Puts the problems of a refused mutation at their cells. */
function marked(edits: Edit[], { violations }: HedgerowError, schema: Schema): Edit[] {
    return edits.map((edit, index) => {
        const names = columns(schema, typeNamed(schema, edit.type)!).map((each) => each.name);
        const problems = violations
            .filter((each) => each.place === `ops:${index + 1}`)
            .map(({ property = "", problem }) => [names.includes(property) ? property : "", problem] as const);
        return problems.length > 0 ? { ...edit, problems: Object.fromEntries(problems) } : edit;
    });
}

/** The request that commits the edits, unless their rows change after `head`. */
async function requestFor(graph: string, target: string, head: string, schema: Schema, edits: Edit[], message: string) {
    const typed = edits.map((edit): [RowType, Edit] => [typeNamed(schema, edit.type)!, edit]);
    const body = schema.open
        ? { at: target, ...(await statement(graph, head, schema, typed)) }
        : { on: target, ops: typed.map((each) => operation(schema, ...each)), ifHead: head };
    const path = `${graphPath(graph)}/${schema.open ? "query?values=typed" : "mutate"}`;
    return { key: newKey(), path, body: JSON.stringify({ ...body, message }), at: Date.now(), target, message };
}

/** Lets the user change all rows again. `changed` replaces the edits with the same ids. */
function unlock(graph: string, branch: string, changed: Edit[] = []): void {
    const byId = new Map(changed.map((each) => [each.id, each]));
    stage(graph, branch, { edits: staged(graph, branch).edits.map((each) => byId.get(each.id) ?? each) });
}

/**
 * Ends the commit that has begun, if there is one: its edits go if the server has them, and are unlocked if it has not.
 *
 * A commit to another branch ends with the review of that branch.
 *
 * @throws the refusal of the server, or OutcomeUnknown
 */
export async function settle(graph: string, branch: string): Promise<void> {
    const { ids = [], sent } = staged(graph, branch).commit ?? {};
    if (!sent || Date.now() - sent.at > REPEATABLE_MS) {
        unlock(graph, branch);
        if (sent) {
            throw new Error("An earlier commit of these rows got no answer. Look at the history before you repeat it.");
        }
        return;
    }
    // another window can settle it first, and begin the next one
    const isOwn = () => staged(graph, branch).commit?.sent?.key === sent.key;
    try {
        await untilKnown(() => request("POST", sent.path, { key: sent.key, body: sent.body }));
        if (sent.target !== branch) {
            await openReview(graph, sent.target, branch, sent.message, `${sent.key}-review`);
        }
    } catch (error) {
        const isOpen = error instanceof OutcomeUnknown || (error instanceof HedgerowError && error.status === 401);
        if (!isOpen && isOwn()) {
            unlock(graph, branch);
        }
        throw error;
    }
    // without its edits, the grid would show and edit the old values
    await refreshRows(graph);
    if (isOwn()) {
        stage(graph, branch, { edits: staged(graph, branch).edits.filter((each) => !ids.includes(each.id)) });
    }
}

interface CommitOptions {
    graph: string;
    branch: string;
    /** The branch that gets the commit. It differs if `branch` is protected. */
    target: string;
    schema: Schema;
    message: string;
}

/** Locks the rows, and compares them with the head. Returns them as they are stored with their request. */
async function prepare(
    { graph, branch, target, schema, message }: CommitOptions,
    taken: Edit[],
    head: Promise<string>,
) {
    const ids = taken.map((each) => each.id);
    const current = () => staged(graph, branch).edits.filter((each) => ids.includes(each.id));
    const isUntouched = () =>
        !staged(graph, branch).commit?.sent && JSON.stringify(current()) === JSON.stringify(taken);
    stage(graph, branch, { ...staged(graph, branch), commit: { ids } });
    let edits: Edit[] = [];
    try {
        edits = await compared(graph, await head, schema, taken);
        if (edits.some(isContested)) {
            throw new Error("Others have changed the same rows. Choose a value at each marked cell.");
        }
        const sent = await requestFor(graph, target, await head, schema, edits, message);
        if (!isUntouched()) {
            throw new Error("Another window has changed or committed these rows. Look at them, and commit again.");
        }
        stage(graph, branch, { ...staged(graph, branch), commit: { ids, sent } });
        return edits;
    } catch (error) {
        if (!staged(graph, branch).commit?.sent) {
            unlock(graph, branch, isUntouched() ? edits : []);
        }
        throw error;
    }
}

/** Commits the edits with these ids. An earlier commit must be {@link settle}d. */
export async function commit(options: CommitOptions, ids: string[]): Promise<void> {
    const { graph, branch, target, schema } = options;
    const readHead = async () => (await request<Branch>("GET", branchPath(graph, target))).commit;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
        const taken = staged(graph, branch).edits.filter((each) => ids.includes(each.id));
        const head = readHead();
        const edits = await prepare(options, taken, head);
        try {
            await settle(graph, branch);
            return;
        } catch (error) {
            if (!(error instanceof HedgerowError) || staged(graph, branch).commit) {
                throw error;
            }
            const refused = marked(edits, error, schema);
            unlock(graph, branch, refused);
            const problems = refused.flatMap((each) => Object.values(each.problems ?? {}));
            if (problems.length > 0) {
                throw new Error(`Nothing was committed: ${problems[0]}. Correct the marked cells.`, { cause: error });
            }
            // The guards of a statement share their code, but only one that lost a race has a new head.
            const lostRace =
                error.code === "precondition_failed" ||
                (error.context.detail === "ProcedureCallFailed" && (await readHead()) !== (await head));
            if (!lostRace) {
                throw error;
            }
        }
    }
    throw new Error(`${target} gets new commits all the time. Try again.`);
}
