/** The rows of a result as table, drawing and plan, and the element that the user has selected. */
import { useEffect, useMemo, useReducer, useState } from "react";
import { ArrowUpRight, Maximize2, Spline, X } from "lucide-react";
import type { Schema } from "hedgerow-client/api";
import { plural } from "../base/format";
import { Button, Failure, Link } from "../base/parts";
import type { Result as Shown } from "../base/place";
import { caption, hue, keyText, lookOf, text } from "../base/values";
import { Drawing, type Item, States, Tool, signs } from "../drawing/items";
import { revision } from "./at";
import { EntityHistory, Labels, type Neighbours, Properties, Relationships } from "./details";
import { encoding, placeOf } from "./encoding";
import { NEIGHBOURS, useExploration } from "./exploration";
import { type Element, cellId, isNode, valuesOf } from "./graph";
import { Legend } from "./legend";
import { Plan } from "./plan";
import type { Result } from "./result";
import { Table } from "./table";
import { brief } from "./vector";

const CHANGES = 5;

interface BodyOptions {
    graph: string;
    result: Result;
    schema: Schema | undefined;
    show: Shown;
    writes: boolean;
    /** The version that the drawing compares the result with. */
    base: string | undefined;
    refresh: () => void;
    /** Reports the commit of that version. */
    onCompared: (commit: string | undefined) => void;
}

/** The nodes, and the relationships that have both of their nodes. */
function itemsOf(graph: string, schema: Schema | undefined, elements: Element[]): Item[] {
    const ids = new Set(elements.map((each) => each.id));
    const looks = new Map<string, Pick<Item, "hue" | "size">>();
    for (const [type, members] of Map.groupBy(elements, (each) => each.entity.type)) {
        const { colour, size } = encoding(graph, type, members);
        const plain = hue(schema, type);
        members.forEach(({ id }, i) => looks.set(id, { hue: colour?.hues[i] ?? plain, size: size?.factors[i] }));
    }
    return elements
        .filter(({ ends = [] }) => ends.every((id) => ids.has(id)))
        .map((element) => {
            const { type, properties } = element.entity;
            const own = lookOf(graph, type).caption;
            const name =
                own !== undefined && Object.hasOwn(properties, own) ? text(properties[own]) : caption(element.entity);
            const place = element.ends ? undefined : placeOf(element.entity);
            return { ...element, ...looks.get(element.id)!, type, caption: name, place };
        });
}

/** Its state belongs to the text of one query, and stays while that query moves in time. */
export function ResultBody({ graph, result, schema, show, writes, base, refresh, onCompared }: BodyOptions) {
    const [selected, select] = useState<string | null>(null);
    const [connects, setConnects] = useState(false);
    const [isFull, setFull] = useState(false);
    const [looks, restyle] = useReducer((version: number) => version + 1, 0);
    const { elements, expand, baseCommit, notes, error } = useExploration(graph, result, schema, base, connects);
    const items = useMemo(() => itemsOf(graph, schema, elements), [elements, schema, looks]);
    const legend = useMemo(
        () => schema && <Legend schema={schema} elements={elements} onChange={restyle} onStored={refresh} />,
        [items],
    );
    useEffect(() => {
        const leave = ({ key }: KeyboardEvent) =>
            key === "Escape" && !document.querySelector(":popover-open, :modal") && setFull(false);
        addEventListener("keydown", leave);
        return () => removeEventListener("keydown", leave);
    }, []);
    useEffect(() => onCompared(baseCommit), [baseCommit]);
    if (show === "plan") {
        return <Plan graph={graph} query={result.query} writes={writes} />;
    }
    const header = result.header!;
    const chosen = elements.find((each) => each.id === selected);
    const draws = show === "graph" && items.length > 0;
    const expandNode = (id: string, kind?: Neighbours) => {
        const entity = elements.find((each) => each.id === id)?.entity;
        if (entity && isNode(entity) && !base) {
            void expand(entity, kind);
        }
    };
    const loose = elements.length - items.length;
    const allNotes = [
        baseCommit &&
            `Changes of the result from ${revision(base!)} to ${revision(header.at)}. Nodes cannot be expanded in a comparison.`,
        loose > 0 && `Not drawn: ${plural(loose, "relationship")} with a node that the query does not return.`,
        ...notes,
    ];
    const warnings = [
        ...(result.summary?.warnings ?? []),
        ...(baseCommit && !draws ? ["Only the drawing compares versions, and the query must return nodes."] : []),
    ];
    return (
        <div className={["result-body", chosen && "with-node", isFull && draws && "full"].filter(Boolean).join(" ")}>
            <div className="result-rows">
                {error && <Failure error={error} />}
                {draws && (
                    <Drawing
                        items={items}
                        selected={selected}
                        onSelect={select}
                        onExpand={expandNode}
                        legend={
                            <>
                                {baseCommit ? <States items={items} /> : base && !error && <b>Comparing …</b>}
                                {legend}
                            </>
                        }
                        tools={
                            <>
                                <Tool
                                    name="Draw all relationships between these nodes"
                                    icon={<Spline />}
                                    on={connects}
                                    run={() => setConnects(!connects)}
                                />
                                <Tool
                                    name="Full window"
                                    icon={<Maximize2 />}
                                    on={isFull}
                                    run={() => setFull(!isFull)}
                                />
                            </>
                        }
                        notes={allNotes.map((note) => note && <p key={note}>{note}</p>)}
                    />
                )}
                {warnings.map((warning) => (
                    <p key={warning} className="changed query-warning" role="status">
                        {warning}
                    </p>
                ))}
                {result.rows.length === 0 && !result.running ? (
                    <p className="empty">The query has no rows.</p>
                ) : (
                    <Table
                        header={header}
                        rows={result.rows}
                        schema={schema}
                        selected={selected}
                        onSelect={(entity) => select(cellId(entity))}
                    />
                )}
            </div>
            {chosen && (
                <Inspector
                    graph={graph}
                    version={chosen.state === "removed" ? { at: base!, commit: baseCommit! } : header}
                    element={chosen}
                    schema={schema}
                    onClose={() => select(null)}
                    onShow={draws && !base ? (kind) => expandNode(chosen.id, kind) : undefined}
                />
            )}
        </div>
    );
}

interface InspectorOptions {
    graph: string;
    version: { at: string; commit: string };
    element: Element;
    schema: Schema | undefined;
    onClose: () => void;
    onShow: ((kind: Neighbours) => void) | undefined;
}

function Inspector({ graph, version: { at, commit }, element, schema, onClose, onShow }: InspectorOptions) {
    const { entity, state, changed, before } = element;
    const expander = (kind: Neighbours) =>
        onShow && (
            <Button small onClick={() => onShow(kind)}>
                {kind.number > NEIGHBOURS ? `+${NEIGHBOURS}` : "Show"}
            </Button>
        );
    return (
        <aside className="inspector" aria-label={isNode(entity) ? "Node" : "Relationship"}>
            <div className="row">
                <Labels node={entity} schema={schema} />
                <span className="space" />
                {isNode(entity) && !entity.virtual && (
                    <Link
                        to={{ view: "node", graph, type: entity.type, key: keyText(entity.key), at }}
                        aria-label="Open the page of the node"
                        className="icon"
                    >
                        <ArrowUpRight />
                    </Link>
                )}
                <Tool name="Close" icon={<X />} run={onClose} />
            </div>
            <h2 className="name">{caption(entity)}</h2>
            {!isNode(entity) && (
                <p className="muted">
                    <bdi>{entity.endNames?.[0] ?? text(entity.from)}</bdi> →{" "}
                    <bdi>{entity.endNames?.[1] ?? text(entity.to)}</bdi>
                </p>
            )}
            {state !== "same" && (
                <p className={state}>
                    {signs[state]} {state}
                </p>
            )}
            {changed.map((name) => (
                <p key={name}>
                    <code>{name}</code> <bdi className="faint">{brief(valuesOf(before!)[name])}</bdi> →{" "}
                    <bdi>{brief(valuesOf(entity)[name])}</bdi>
                </p>
            ))}
            {isNode(entity) && !entity.virtual && (
                <>
                    {" "}
                    <h3>Relationships</h3>
                    <Relationships graph={graph} at={commit} node={entity} schema={schema} action={expander} />
                </>
            )}
            {Object.keys(entity.properties).length > 0 && <h3>Properties</h3>}
            <Properties entity={entity} schema={schema} />
            <h3>History</h3>
            {entity.virtual ? (
                <p className="faint">None, because a procedure has computed it.</p>
            ) : (
                <EntityHistory graph={graph} at={commit} entity={entity} limit={CHANGES} />
            )}
        </aside>
    );
}
