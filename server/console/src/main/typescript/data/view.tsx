/** The rows of a type: filtered, sorted and paged by the server, changed in place, and committed together. */
import { useEffect, useRef, useState } from "react";
import { useMutation } from "@tanstack/react-query";
import { ChevronLeft, ChevronRight, Plus, Table2 } from "lucide-react";
import type { Json, Release, Schema } from "hedgerow-client/api";
import { graphPath, useCaller, useRelease, useSchema } from "../base/data";
import { count, plural } from "../base/format";
import { editable } from "../base/input";
import { Button, Failure, Link, Loaded, TypeName } from "../base/parts";
import { PickerButton } from "../base/picker";
import { type Place, go, isMoment, replaceAddress } from "../base/place";
import { send } from "../base/request";
import { hue, own } from "../base/values";
import { Bar } from "../frame";
import { AtPicker } from "../query/at";
import { save } from "../query/export";
import { Timeline } from "../query/timeline";
import { impliedLabels, useLabelSets } from "../views/observed";
import { Changes } from "./changes";
import { type Edit, editOf, isEditable, newRow, setEdit, useStaged, withValue } from "./edits";
import { type Editing, Grid, type GridActions, type ShownRow } from "./grid";
import {
    PAGE,
    type Row,
    type RowType,
    type Selection,
    columns,
    filters,
    idOf,
    isEdge,
    keyColumns,
    outgoing,
    storedJson,
    useRows,
} from "./rows";

type DataPlace = Extract<Place, { view: "data" }>;

/** The version that the page shows. */
interface View {
    branch: string;
    commit: string;
    /** What links name to show the same version. */
    at: string;
    /** Whether it is the newest commit of the branch, which alone can be changed. */
    isHead: boolean;
}

const keyOf = ({ values }: ShownRow, keys: string[]): Row["key"] =>
    Object.fromEntries(keys.map((each) => [each, values[each] ?? null]));

/** What the grid does with the edits of a branch. */
function actionsFor(
    graph: string,
    branch: string,
    type: string,
    keys: string[],
    onError: (error: Error | null) => void,
): Omit<GridActions, "open"> & { add: (row: Edit) => void } {
    const asRow = (row: ShownRow): Row => ({ key: keyOf(row, keys), values: row.values, types: row.types });
    const set = (row: { id: string }, edit: Edit | null) => {
        try {
            setEdit(graph, branch, row.id, edit);
            onError(null);
            return true;
        } catch (error) {
            // the row is being committed, there are too many, or the browser has no space for them
            onError(error as Error);
            return false;
        }
    };
    return {
        add: (row) => set(row, row),
        change: (row, property, typed) => {
            const edit = row.edit ?? editOf(type, asRow(row), "update");
            const types = edit.types && { ...edit.types, [property.name]: property.type };
            return set(row, withValue({ ...edit, types }, property.name, typed, own(row.values, property.name)));
        },
        remove: (row) => {
            if (row.edit?.op !== "delete") {
                const deletion = { ...editOf(type, asRow(row), "delete"), replaced: row.edit };
                set(row, row.edit?.op === "insert" ? null : deletion);
            }
        },
        undo: (row) => set(row, row.edit?.replaced ?? null),
        settle: (row, property, isMine) => {
            const edit = row.edit!;
            const { [property]: value, ...theirs } = edit.theirs!;
            set(
                row,
                isMine
                    ? { ...edit, theirs, before: { ...edit.before, [property]: value ?? null } }
                    : edit.op === "delete"
                      ? null
                      : withValue(edit, property, null, undefined),
            );
        },
    };
}

function Pager({ page, total, turn }: { page: number; total: number | undefined; turn: (page: number) => void }) {
    const last = Math.max(0, Math.ceil((total ?? 0) / PAGE) - 1);
    return (
        <div className="pager">
            <span className="muted" role="status">
                {total === undefined
                    ? "Loading…"
                    : total === 0
                      ? "No row matches"
                      : `${count(page * PAGE + 1)} to ${count(Math.min(total, (page + 1) * PAGE))} of ${count(total)}`}
            </span>
            <Button small aria-label="Previous rows" disabled={page === 0} onClick={() => turn(page - 1)}>
                <ChevronLeft />
            </Button>
            <Button small aria-label="Next rows" disabled={page >= last} onClick={() => turn(page + 1)}>
                <ChevronRight />
            </Button>
        </div>
    );
}

function Rows({ place, schema, type, view }: { place: DataPlace; schema: Schema; type: RowType; view: View }) {
    const { graph } = place;
    const { branch } = view;
    const [selection, setSelection] = useState<Selection>({ where: place.where ?? {}, sort: place.sort });
    const [page, setPage] = useState(0);
    // a link to the same type with other filters
    useEffect(() => setSelection({ where: place.where ?? {}, sort: place.sort }), [place]);
    const [refused, setRefused] = useState<Error | null>(null);
    const isReader = useCaller().data?.right === "read";
    const readOnly = !view.isHead || isReader || !isEditable(schema, type);
    const staged = useStaged(graph, branch);
    const found = useRows(graph, view.commit, schema, type, selection, page);
    const [editing, setEditing] = useState<Editing | null>(null);
    // The rows stand still under an open editor, so its edit is compared with the value that the user saw.
    const [rows, setRows] = useState(found.data?.rows);
    if (!editing && rows !== found.data?.rows) {
        setRows(found.data?.rows);
    }
    const keys = keyColumns(schema, type);
    const { problems } = filters(schema, type, selection.where);
    const select = (next: Selection) => {
        setSelection(next);
        setPage(0);
        const { where: _where, sort: _sort, ...rest } = place;
        replaceAddress({ ...rest, where: next.where, ...(next.sort ? { sort: next.sort } : {}) });
    };
    // a new Airport is an Entity too, if all others are
    const labels = impliedLabels(useLabelSets(schema).data ?? [], type.name);
    const actions = actionsFor(graph, branch, type.name, keys, setRefused);
    const open: GridActions["open"] = (row, { name, type: valueType }, first) => {
        const begin = (value: Json | undefined) => {
            const stored = editable(valueType, value);
            setEditing({ row: row.id, property: name, stored, first: first ?? own(row.edit?.typed, name) ?? stored });
        };
        if (valueType === "Json" && !isEdge(type) && first === undefined && row.edit?.op !== "insert") {
            storedJson(graph, view.commit, type.name, keyOf(row, keys), name).then(begin, setRefused);
        } else {
            begin(own(row.values, name));
        }
    };
    const add = () => {
        const row: Edit = { ...newRow(type.name), ...(schema.open ? { types: {}, labels } : {}) };
        actions.add(row);
        // after the row is in the page
        setTimeout(() => [...document.querySelectorAll<HTMLElement>("tr.added [data-cell$=' 0']")].at(-1)?.focus());
    };
    const edits = readOnly ? [] : staged.edits;
    const byId = new Map(edits.map((each) => [each.id, each]));
    const locked = new Set(staged.commit?.ids);
    const shown = (rows ?? []).map((row, index): ShownRow => {
        const id = keys.length > 0 ? idOf(type.name, row.key) : String(index);
        return { ...row, id, edit: byId.get(id), isLocked: locked.has(id) };
    });
    const onPage = new Set(shown.map((each) => each.id));
    const others = edits
        .filter((each) => each.type === type.name && !onPage.has(each.id))
        .map((edit): ShownRow => ({
            id: edit.id,
            values: edit.seen,
            types: edit.types,
            edit,
            isLocked: locked.has(edit.id),
        }));
    const properties = columns(schema, type);
    const hasRow = [...others, ...shown].some(({ id }) => id === editing?.row);
    if (editing && !(hasRow && properties.some(({ name }) => name === editing.property))) {
        // another window has committed or discarded the new row, or the property was dropped
        setEditing(null);
    }
    return (
        <>
            {refused && <Failure error={refused} />}
            <Loaded of={found} lines={8}>
                {() => (
                    <Grid
                        graph={graph}
                        type={type.name}
                        isNode={!isEdge(type)}
                        schema={schema}
                        at={view.at}
                        relationships={outgoing(schema, type)}
                        properties={properties}
                        keys={keys}
                        rows={[...others, ...shown]}
                        readOnly={readOnly}
                        selection={selection}
                        problems={problems}
                        select={select}
                        actions={{ ...actions, open }}
                        editing={editing}
                        setEditing={setEditing}
                    />
                )}
            </Loaded>
            <footer>
                {!readOnly && (
                    <Button small onClick={add}>
                        <Plus /> Add a row
                    </Button>
                )}
                {!readOnly && !isEdge(type) && labels.length > 1 && <code className="muted">:{labels.join(":")}</code>}
                {!view.isHead && <span className="muted">An earlier state cannot be changed.</span>}
                {view.isHead && !isReader && readOnly && (
                    <span className="muted">These rows have no key of their own. A query can change them.</span>
                )}
                <Pager page={page} total={found.data?.total} turn={setPage} />
            </footer>
        </>
    );
}

/** A link could not send the session's header. The browser spills a large blob to disk. */
async function download(graph: string, at: string, format: string): Promise<void> {
    const response = await send("GET", `${graphPath(graph)}/export?${new URLSearchParams({ at, format })}`, {
        accept: "*/*",
    });
    save(await response.blob(), `${graph.replaceAll("/", "-")}-${format}.zip`);
}

/** Says that readers see an older commit than the newest, and leads to the other one. */
function ReleaseNote({ place, release: { branch, freshness } }: { place: DataPlace; release: Release }) {
    const later = plural(freshness.commits, "later commit");
    const hidden = useStaged(place.graph, branch).edits.length;
    return (
        <p className="view-note" role="status">
            {place.newest
                ? `This is the newest commit of ${branch}. Readers see its release, without ${later}. `
                : `This is the release of ${branch}, as readers see it, without ${later}. `}
            {!place.newest && hidden > 0 && `Your edits of ${plural(hidden, "row")} are kept for the newest commit. `}
            <Link to={{ ...place, newest: !place.newest }}>
                {place.newest ? "Show the release" : "Show the newest commit"}
            </Link>
        </p>
    );
}

function viewOf({ at = "main", newest }: DataPlace, { branch, freshness: { head, visible } }: Release): View {
    if (isMoment(at)) {
        return { branch, commit: at, at, isHead: false };
    }
    const commit = newest ? head : visible;
    return { branch, commit, at: commit === visible ? at : commit, isHead: commit === head };
}

export default function DataView({ place }: { place: DataPlace }) {
    const { graph, at = "main" } = place;
    // an earlier commit stays one of the branch that led to it
    const last = useRef("main");
    const on = isMoment(at) ? last.current : at;
    last.current = on;
    const release = useRelease(graph, on);
    const view = release.data && viewOf(place, release.data);
    const schema = useSchema(graph, view?.isHead === false ? view.commit : at);
    const types: RowType[] = schema.data ? [...schema.data.nodes, ...schema.data.edges] : [];
    const type = place.type === undefined ? types[0] : types.find((each) => each.name === place.type);
    const archive = useMutation({ mutationFn: (format: string) => download(graph, view?.commit ?? at, format) });
    const content = (data: Schema, shown: View) => (
        <>
            {type ? (
                <Rows key={`${type.name} ${at}`} place={place} schema={data} type={type} view={shown} />
            ) : place.type === undefined ? (
                <p className="empty">
                    The graph has no type yet. <Link to={{ view: "import", graph }}>Import files</Link>
                </p>
            ) : (
                <p className="empty">This version of the graph has no {place.type}.</p>
            )}
            {shown.isHead && <Changes key={on} graph={graph} branch={on} head={shown.commit} schema={data} />}
        </>
    );
    return (
        <div className="data">
            <Bar>
                <AtPicker
                    graph={graph}
                    branch={on}
                    moment={isMoment(at) ? at : undefined}
                    ignoresRelease={place.newest}
                    onChange={(name, moment) =>
                        go({ view: "data", graph, at: moment ?? name, ...(type ? { type: type.name } : {}) })
                    }
                />
                {types.length > 0 && (
                    <PickerButton
                        label="Type"
                        placeholder="Find a type"
                        empty="No type has this name."
                        choices={types.map((each) => ({
                            id: each.name,
                            text: each.name,
                            hint: count(schema.data?.counts?.[each.name] ?? 0),
                            chosen: each === type,
                            run: () => go({ view: "data", graph, at, newest: place.newest, type: each.name }),
                        }))}
                    >
                        {!type || isEdge(type) ? (
                            <Table2 />
                        ) : (
                            <TypeName hue={hue(schema.data, type.name)}>{""}</TypeName>
                        )}
                        {type?.name ?? "Type"}
                    </PickerButton>
                )}
                <PickerButton
                    label="Export the graph"
                    placeholder="Find a format"
                    empty="No format has this name."
                    choices={["Parquet", "CSV"].map((format) => ({
                        id: format,
                        text: format,
                        hint: "all types, as ZIP",
                        run: () => archive.mutate(format.toLowerCase()),
                    }))}
                >
                    {archive.isPending ? "Exporting …" : "Export"}
                </PickerButton>
            </Bar>
            {archive.error && <Failure error={archive.error} />}
            <h1 className="hidden">
                Data of {graph}
                {type && `: ${type.name}`}
            </h1>
            {!isMoment(at) && release.data?.freshness.state === "behind" && (
                <ReleaseNote place={place} release={release.data} />
            )}
            <Loaded of={release}>{() => <Loaded of={schema}>{(data) => content(data, view!)}</Loaded>}</Loaded>
            <Timeline
                graph={graph}
                branch={on}
                moment={isMoment(at) ? at : undefined}
                onChange={(commit) => go({ ...place, view: "data", graph, at: commit ?? on })}
            />
        </div>
    );
}
