/** The rows that the merge changes. Values can be corrected in place, as a commit on the branch. */
import { type ReactNode, useEffect, useState } from "react";
import { PenLine, Waypoints } from "lucide-react";
import type { Change, Counts, Json, NodeType, Schema } from "../base/api";
import { count } from "../base/format";
import { graphPath, useSchema } from "../base/data";
import { Button, Failure, Link, TypeName } from "../base/parts";
import { newKey, request } from "../base/request";
import { LABELS, caption, hue, keyText, text, withLabels } from "../base/values";
import { isSingleKey } from "../overlays";
import { clipped } from "../views/diagram";
import { ChangeDrawing } from "./drawing";
import { isTypable, parsed, parsedLike } from "./input";
import { changedRows, differing } from "./neighbourhood";
import { type EndName, useEndNames } from "./ends";

const signs = {
    insert: { sign: "+", tone: "added", word: "new" },
    update: { sign: "~", tone: "changed", word: "changed" },
    delete: { sign: "−", tone: "removed", word: "deleted" },
};

const SHOWN = 4;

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

/** An embedding would fill the page. */
const LIST_MAX = 100;
const brief = (value: Json | undefined): string =>
    Array.isArray(value) && text(value).length > LIST_MAX ? `${text(value).slice(0, LIST_MAX)}…` : text(value);

interface EditOptions {
    graph: string;
    branch: string;
    schema: Schema;
    change: Change;
    property: string;
    onCommitted: () => void;
}

function EditableValue({ graph, branch, schema, change, property, onCommitted }: EditOptions) {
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
                <code>{brief(value)}</code>
                <PenLine aria-label="Edit" />
            </button>
        );
    }
    const save = async () => {
        const next = schema.open
            ? parsedLike(value ?? change.before?.[property], typed)
            : parsed(schema, change.edge ?? change.type ?? "", property, typed);
        const name = change.entity?.caption ?? change.edge ?? `${change.type} ${keyText(change.key ?? null)}`;
        const message = `Review: ${property} of ${name}`;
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

interface ChangeOptions {
    graph: string;
    from: string;
    schema: Schema;
    mayWrite: boolean;
    onCommitted: () => void;
}

function ChangeRows({
    change,
    draw,
    endName,
    ...options
}: ChangeOptions & { change: Change; draw?: () => void; endName: EndName }) {
    const { graph, from, schema, mayWrite, onCommitted } = options;
    const { sign, tone, word } = signs[change.op];
    const properties = change.op === "update" ? differing(change.before, change.data) : [];
    const type = change.type ?? "";
    const edge = change.entity ? (
        change.entity.caption
    ) : (
        <>
            <span className="edge">{change.edge}</span> {clipped(endName(change, "from"))} →{" "}
            {clipped(endName(change, "to"))}
        </>
    );
    const edgeName = draw ? (
        <button type="button" className="ellipsis" data-row title="Draw this relationship" onClick={draw}>
            {edge}
        </button>
    ) : (
        <span className="ellipsis">{edge}</span>
    );
    const name = change.edge ? (
        edgeName
    ) : (
        <Link
            data-row
            to={{
                view: "node",
                graph,
                type,
                key: keyText(change.key ?? null),
                at: change.op === "delete" ? "main" : from,
            }}
        >
            <TypeName hue={hue(schema, type)}>
                {caption(schema, type, change.key ?? null, change.data ?? change.before, change.entity?.caption)}
            </TypeName>
        </Link>
    );
    const row = (property: string, content: ReactNode) => (
        <div
            className={change.edge ? "change-row of-edge" : "change-row"}
            key={property}
            onKeyDown={(event) => {
                if (draw && event.key === "g" && isSingleKey(event.nativeEvent)) {
                    event.stopPropagation();
                    draw();
                }
            }}
        >
            <span className={`sign ${tone}`}>{sign}</span>
            {name}
            {content}
        </div>
    );
    if (change.op !== "update") {
        const values = Object.entries(change.data ?? change.before ?? {}).filter(([, value]) => value !== null);
        return row(
            word,
            <>
                <span className="muted">
                    {word} {change.edge ? "relationship" : type}
                </span>
                <span className="muted ellipsis">
                    {values
                        .slice(0, SHOWN)
                        .map(([property, value]) => `${property} ${text(value)}`)
                        .join(", ")}
                </span>
            </>,
        );
    }
    const isKey = (property: string) => schema.nodes.find((each) => each.name === type)?.key.includes(property);
    return properties.map((property) =>
        row(
            property,
            <>
                <code className="muted ellipsis">{property}</code>
                <span className="values">
                    <code className="faint">{brief(change.before?.[property])} →</code>{" "}
                    {mayWrite &&
                    !isKey(property) &&
                    (!schema.open || (property !== LABELS && isTypable(change.data?.[property]))) ? (
                        <EditableValue
                            graph={graph}
                            branch={from}
                            schema={schema}
                            change={change}
                            property={property}
                            onCommitted={onCommitted}
                        />
                    ) : (
                        <code>{brief(change.data?.[property])}</code>
                    )}
                </span>
            </>,
        ),
    );
}

/** So many equal updates become one row that can be opened. */
const GROUP_MIN = 5;

/** What an update does, whichever row it changes. */
const effect = ({ before, data }: Change): string =>
    differing(before, data)
        .map((name) => `${name} ${text(before?.[name])} → ${text(data?.[name])}`)
        .join(", ");

const idOf = (change: Change): string => JSON.stringify([change.type, change.edge, change.key, change.from, change.to]);

/** Equal updates are one group, at the place of the first. Every other change is its own. */
function grouped(changes: Change[]): Change[][] {
    const keys = changes.map((each) =>
        each.op === "update" ? `${each.type ?? each.edge} ${effect(each)}` : idOf(each),
    );
    const groups = new Map<string, Change[]>();
    changes.forEach((each, index) => groups.set(keys[index]!, [...(groups.get(keys[index]!) ?? []), each]));
    return changes.flatMap((each, index) => {
        const group = groups.get(keys[index]!)!;
        return group.length < GROUP_MIN ? [[each]] : group[0] === each ? [group] : [];
    });
}

/** Calls the function when `G` is pressed outside a row, which has its own drawing. */
function useDrawingKey(draw: () => void): void {
    useEffect(() => {
        const press = (event: KeyboardEvent) => event.key === "g" && isSingleKey(event) && draw();
        window.addEventListener("keydown", press);
        return () => window.removeEventListener("keydown", press);
    });
}

export function ChangeSection({
    drawing,
    counts,
    changes,
    type,
    setType,
    empty = "The merge changes no rows.",
    more,
    ...options
}: ChangeOptions & {
    /** The review whose changes can be drawn. */
    drawing?: { review: string; version: string; into: string };
    counts: Record<string, Counts>;
    changes: Change[];
    type: string;
    setType: (type: string) => void;
    /** What is said if there are no changes. */
    empty?: string;
    more: ReactNode;
}) {
    const { graph, from, schema } = options;
    const target = useSchema(graph, drawing?.into ?? from).data;
    const [drawn, setDrawn] = useState<Change[] | null>(null);
    const drawAll = () => drawing && changes.length > 0 && setDrawn(changes);
    useDrawingKey(drawAll);
    const endName = useEndNames(graph, from, schema, changes);
    const rows = (change: Change) => (
        <ChangeRows
            key={idOf(change)}
            change={change}
            endName={endName}
            draw={drawing && (() => setDrawn([change]))}
            {...options}
        />
    );
    const all = changedRows(type && counts[type] ? { [type]: counts[type] } : counts);
    return (
        <section id="changes">
            <h2>
                Changes <span className="space" />
                {Object.entries(counts).map(([name, { inserted, updated, deleted }]) => (
                    <button
                        key={name}
                        type="button"
                        className="chip"
                        aria-pressed={name === type}
                        onClick={() => setType(name === type ? "" : name)}
                    >
                        {schema.nodes.some((each) => each.name === name) ? (
                            <TypeName hue={hue(schema, name)}>{name}</TypeName>
                        ) : (
                            name
                        )}
                        {updated > 0 && <span className="changed">~{count(updated)}</span>}
                        {inserted > 0 && <span className="added">+{count(inserted)}</span>}
                        {deleted > 0 && <span className="removed">−{count(deleted)}</span>}
                    </button>
                ))}
                {drawing && (
                    <Button small disabled={changes.length === 0} onClick={drawAll}>
                        <Waypoints /> Draw <kbd>G</kbd>
                    </Button>
                )}
            </h2>
            <div className="changes">
                {grouped(changes.map(withLabels)).map((group) =>
                    group.length === 1 ? (
                        rows(group[0]!)
                    ) : (
                        <details key={idOf(group[0]!)} className="change-group">
                            <summary className="change-row" data-row>
                                <span className="sign changed">~</span>
                                <b>
                                    {count(group.length)} × {group[0]!.type ?? group[0]!.edge}
                                </b>
                                <code className="ellipsis">{effect(group[0]!)}</code>
                            </summary>
                            {group.map(rows)}
                        </details>
                    ),
                )}
                {changes.length === 0 && <p className="empty">{empty}</p>}
            </div>
            {more}
            {drawing && drawn && target && (
                <ChangeDrawing
                    graph={graph}
                    review={drawing.review}
                    version={drawing.version}
                    branches={{ from, into: drawing.into }}
                    schema={schema}
                    target={target}
                    changes={drawn}
                    total={drawn === changes ? all : drawn.length}
                    onClose={() => setDrawn(null)}
                />
            )}
        </section>
    );
}
