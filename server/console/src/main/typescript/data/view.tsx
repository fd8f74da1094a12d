/** The rows of a type: filtered, sorted and paged by the server, changed in place, and committed together. */
import { useEffect, useRef, useState } from "react";
import { useMutation } from "@tanstack/react-query";
import { ChevronLeft, ChevronRight, GitCommitHorizontal, GitPullRequestArrow, Plus, Table2 } from "lucide-react";
import type { Branch, Schema } from "hedgerow-client/api";
import { client, graphPath, useBranch, useCaller, useGraph, useSchema } from "../base/data";
import { count, plural } from "../base/format";
import { Button, Failure, Link, Loaded, Placeholder, TypeName } from "../base/parts";
import { PickerButton } from "../base/picker";
import { type Place, go, rename } from "../base/place";
import { send } from "../base/request";
import { hue } from "../base/values";
import { Bar } from "../frame";
import { AtPicker } from "../query/at";
import { save } from "../query/export";
import { Timeline } from "../query/timeline";
import { isReviewed, propose } from "../reviews/propose";
import { impliedLabels, useLabelSets } from "../views/observed";
import {
    type Edit,
    commit,
    discard,
    editOf,
    isEditable,
    newRow,
    propertyIn,
    setEdit,
    useEdits,
    withValue,
} from "./edits";
import { Grid, type GridActions, type ShownRow } from "./grid";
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
    useRows,
} from "./rows";
import { problem } from "./values";

type DataPlace = Extract<Place, { view: "data" }>;

const isMoment = (at: string): boolean => /^co_|^\d{4}-|~/.test(at);

/** The number of the edits that are wrong or that others have changed. */
const openEdits = (schema: Schema, edits: Edit[]): number =>
    edits.filter((edit) => {
        const type = [...schema.nodes, ...schema.edges].find((each) => each.name === edit.type);
        const properties = type ? columns(schema, type) : [];
        const isWrong = properties.some(
            (each) =>
                edit.typed[each.name] !== undefined &&
                problem(propertyIn(edit, each), edit.typed[each.name]!) !== undefined,
        );
        return isWrong || edit.isGone || Object.keys(edit.theirs ?? {}).length > 0;
    }).length;

/** All edits of the branch, and the commit or review that they become. */
function Changes({ graph, branch, schema, edits }: { graph: string; branch: Branch; schema: Schema; edits: Edit[] }) {
    const [message, setMessage] = useState("");
    const [busy, setBusy] = useState(false);
    const [leaving, setLeaving] = useState(false);
    const [error, setError] = useState<Error | null>(null);
    const current = useBranch(graph, branch.name);
    const needsReview = isReviewed(branch);
    const open = openEdits(schema, edits);
    const types = [...new Set(edits.map((each) => each.type))];
    const text = message.trim() || `Change ${types.join(", ")}`;

    const finish = async () => {
        setBusy(true);
        setError(null);
        try {
            // the branch can be protected since the page was read
            const now = (await current.refetch()).data ?? branch;
            await (isReviewed(now)
                ? propose(graph, branch.name, "edit", text, (on) => commit(graph, branch.name, schema, text, on))
                : commit(graph, branch.name, schema, text));
        } catch (failure) {
            setError(failure as Error);
        }
        await client.invalidateQueries();
        setBusy(false);
    };
    const form = useRef<HTMLFormElement>(null);
    useEffect(() => {
        const press = (event: KeyboardEvent) => {
            if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
                form.current!.querySelector<HTMLButtonElement>("[type=submit]")!.click();
            }
        };
        window.addEventListener("keydown", press);
        return () => window.removeEventListener("keydown", press);
    }, []);
    return (
        <form
            ref={form}
            className="edits"
            aria-label="Changes"
            onSubmit={(event) => {
                event.preventDefault();
                void finish();
            }}
        >
            {error && <Failure error={error} />}
            <b>{plural(edits.length, "changed row")}</b>
            {types.length > 1 && <span className="muted">of {types.join(", ")}</span>}
            <input
                aria-label="Message of the commit"
                placeholder={`Why? For example: ${text}`}
                maxLength={1000}
                value={message}
                onChange={(event) => setMessage(event.target.value)}
            />
            <Button primary type="submit" disabled={busy || open > 0}>
                {needsReview ? <GitPullRequestArrow /> : <GitCommitHorizontal />}
                {needsReview ? "Open a review" : `Commit to ${branch.name}`}
            </Button>
            <Button
                disabled={busy}
                onBlur={() => setLeaving(false)}
                onClick={() => (leaving ? discard(graph, branch.name) : setLeaving(true))}
            >
                {leaving ? `Discard ${plural(edits.length, "row")}?` : "Discard"}
            </Button>
            {open > 0 && <span className="changed">{plural(open, "row")} to correct first</span>}
            {needsReview && <span className="muted">{branch.name} is protected.</span>}
        </form>
    );
}

/** What the grid does with the edits of a branch. */
function actionsFor(
    graph: string,
    branch: string,
    type: string,
    keys: string[],
    onError: (error: Error | null) => void,
): GridActions {
    const asRow = ({ values, types }: ShownRow): Row => ({
        key: Object.fromEntries(keys.map((each) => [each, values[each] ?? null])),
        values,
        types,
    });
    const set = (row: ShownRow, edit: Edit | null) => {
        try {
            setEdit(graph, branch, row.id, edit);
            onError(null);
        } catch (error) {
            // there are too many, or the browser has no space for them
            onError(error as Error);
        }
    };
    return {
        change: (row, property, typed) => {
            const edit = row.edit ?? editOf(type, asRow(row), "update");
            const types = edit.types && { ...edit.types, [property.name]: property.type };
            set(row, withValue({ ...edit, types }, property.name, typed, row.values[property.name]));
        },
        remove: (row) => set(row, row.edit?.op === "insert" ? null : editOf(type, asRow(row), "delete")),
        undo: (row) => set(row, null),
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

function Rows({ place, schema, type, branch }: { place: DataPlace; schema: Schema; type: RowType; branch: Branch }) {
    const { graph, at = "main" } = place;
    const [selection, setSelection] = useState<Selection>({ where: place.where ?? {}, sort: place.sort });
    const [page, setPage] = useState(0);
    // a link to the same type with other filters
    useEffect(() => setSelection({ where: place.where ?? {}, sort: place.sort }), [place]);
    const [refused, setRefused] = useState<Error | null>(null);
    const isReader = useCaller().data?.right === "read";
    const readOnly = isMoment(at) || isReader || !isEditable(schema, type);
    const edits = useEdits(graph, branch.name);
    const found = useRows(graph, isMoment(at) ? at : branch.commit, schema, type, selection, page);
    const keys = keyColumns(schema, type);
    const { problems } = filters(schema, type, selection.where);
    const select = (next: Selection) => {
        setSelection(next);
        setPage(0);
        const { where: _where, sort: _sort, ...rest } = place;
        rename({ ...rest, where: next.where, ...(next.sort ? { sort: next.sort } : {}) });
    };
    // a new Airport is an Entity too, if all others are
    const labels = impliedLabels(useLabelSets(schema).data ?? [], type.name);
    const add = () => {
        const row: Edit = { ...newRow(type.name), ...(schema.open ? { types: {}, labels } : {}) };
        setEdit(graph, branch.name, row.id, row);
        // after the row is in the page
        setTimeout(() => [...document.querySelectorAll<HTMLElement>("tr.added [data-cell$=' 0']")].at(-1)?.focus());
    };
    const own = readOnly ? [] : edits.filter((each) => each.type === type.name);
    const byId = new Map(own.map((each) => [each.id, each]));
    const shown = (found.data?.rows ?? []).map((row, index): ShownRow => {
        const id = keys.length > 0 ? idOf(type.name, row.key) : String(index);
        return { id, values: row.values, related: row.related, types: row.types, edit: byId.get(id) };
    });
    const onPage = new Set(shown.map((each) => each.id));
    const others = own
        .filter((each) => !onPage.has(each.id))
        .map((edit): ShownRow => ({ id: edit.id, values: edit.seen, types: edit.types, edit }));
    return (
        <>
            {found.error && <Failure error={found.error} retry={() => void found.refetch()} />}
            {refused && <Failure error={refused} />}
            {found.data ? (
                <Grid
                    graph={graph}
                    type={type.name}
                    isNode={!isEdge(type)}
                    schema={schema}
                    at={at}
                    relationships={outgoing(schema, type)}
                    properties={columns(schema, type)}
                    keys={keys}
                    rows={[...others, ...shown]}
                    readOnly={readOnly}
                    selection={selection}
                    problems={problems}
                    select={select}
                    actions={actionsFor(graph, branch.name, type.name, keys, setRefused)}
                />
            ) : (
                <Placeholder lines={8} />
            )}
            <footer>
                {!readOnly && (
                    <Button small onClick={add}>
                        <Plus /> Add a row
                    </Button>
                )}
                {!readOnly && !isEdge(type) && labels.length > 1 && <code className="muted">:{labels.join(":")}</code>}
                {isMoment(at) && <span className="muted">An earlier state cannot be changed.</span>}
                {!isMoment(at) && !isReader && readOnly && (
                    <span className="muted">These rows have no key of their own. A query can change them.</span>
                )}
                <Pager page={page} total={found.data?.total} turn={setPage} />
            </footer>
            {!isMoment(at) && edits.length > 0 && (
                <Changes graph={graph} branch={branch} schema={schema} edits={edits} />
            )}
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

export default function DataView({ place }: { place: DataPlace }) {
    const { graph, at = "main" } = place;
    const schema = useSchema(graph, at);
    // an earlier commit stays one of the branch that led to it
    const last = useRef("main");
    const on = isMoment(at) ? last.current : at;
    last.current = on;
    const branch = useBranch(graph, on).data;
    const head = useGraph(graph).data?.commit;
    // rows follow the commits of others
    useEffect(() => void client.invalidateQueries({ queryKey: ["branches", graph] }), [graph, head]);
    const types: RowType[] = schema.data ? [...schema.data.nodes, ...schema.data.edges] : [];
    const type = types.find((each) => each.name === place.type) ?? types[0];
    const archive = useMutation({ mutationFn: (format: string) => download(graph, at, format) });
    return (
        <div className="data">
            <Bar>
                <AtPicker
                    graph={graph}
                    branch={on}
                    moment={isMoment(at) ? at : undefined}
                    onChange={(name, moment) =>
                        go({ view: "data", graph, at: moment ?? name, ...(type ? { type: type.name } : {}) })
                    }
                />
                {type && (
                    <PickerButton
                        label="Type"
                        placeholder="Find a type"
                        empty="No type has this name."
                        choices={types.map((each) => ({
                            id: each.name,
                            text: each.name,
                            hint: count(schema.data?.counts?.[each.name] ?? 0),
                            chosen: each === type,
                            run: () => go({ view: "data", graph, at, type: each.name }),
                        }))}
                    >
                        {isEdge(type) ? <Table2 /> : <TypeName hue={hue(schema.data, type.name)}>{""}</TypeName>}
                        {type.name}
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
            <Loaded of={schema}>
                {(data) =>
                    type && branch ? (
                        <Rows key={`${type.name} ${at}`} place={place} schema={data} type={type} branch={branch} />
                    ) : (
                        <p className="empty">
                            The graph has no type yet. <Link to={{ view: "import", graph }}>Import files</Link>
                        </p>
                    )
                }
            </Loaded>
            <Timeline
                graph={graph}
                branch={on}
                moment={isMoment(at) ? at : undefined}
                onChange={(commit) => go({ ...place, view: "data", graph, at: commit ?? on })}
            />
        </div>
    );
}
