/** The rows of a result as table, drawing and plan, and the node that the user has chosen. */
import { Suspense, lazy, useEffect, useMemo, useRef, useState } from "react";
import { ArrowUpRight, X } from "lucide-react";
import type { Json, Schema } from "../base/api";
import { Link, Placeholder } from "../base/parts";
import type { Result as Shown } from "../base/place";
import { type NodeCell, caption, keyText } from "../base/values";
import { Labels, type Neighbours, NodeHistory, Properties, Relationships, neighbourQuery } from "./details";
import { type DrawnGraph, cellId, graphOf } from "./graph";
import { Plan } from "./plan";
import type { Result } from "./result";
import { ask } from "./run";
import { Table } from "./table";

const Drawing = lazy(() => import("./drawing"));

const NEIGHBOURS = 50;
const CHANGES = 5;

interface BodyOptions {
    graph: string;
    result: Result;
    schema: Schema | undefined;
    show: Shown;
    writes: boolean;
}

/** The graph of the result with the neighbours that the user has added. */
function useDrawn({ result, schema }: BodyOptions): [DrawnGraph, (rows: Json[][]) => void] {
    const [added, setAdded] = useState<Json[][]>([]);
    useEffect(() => setAdded([]), [result.header]);
    // a layout for each group of rows would move the nodes all the time
    const rows = useRef<Json[][]>(result.running ? [] : result.rows);
    if (!result.running) {
        rows.current = result.rows;
    }
    const drawn = useMemo(() => graphOf([...rows.current, ...added], schema), [rows.current, added, schema]);
    return [drawn, (rows) => setAdded((before) => [...before, ...rows])];
}

export function ResultBody(options: BodyOptions) {
    const { graph, result, schema, show, writes } = options;
    const [chosen, setChosen] = useState<NodeCell | null>(null);
    // the node belongs to the rows of one query; it stays while the same query moves in time
    const [chosenIn, setChosenIn] = useState(result.query.cypher);
    if (chosenIn !== result.query.cypher) {
        setChosenIn(result.query.cypher);
        setChosen(null);
    }
    const [drawn, add] = useDrawn(options);
    const selected = chosen && cellId(chosen);
    const header = result.header!;
    const expand = async (node: NodeCell, kind: Neighbours) => {
        const { cypher, parameters } = neighbourQuery(schema!, node, kind, NEIGHBOURS);
        add(await ask(graph, cypher, { at: header.commit, parameters }));
    };
    const expandAll = async (id: string) => {
        const node = drawn.nodes.get(id)?.node;
        if (node && schema) {
            const types = schema.edges.flatMap((each): Neighbours[] => [
                ...(each.from === node.type
                    ? [{ edge: each.relationshipType, type: each.to, outgoing: true, number: 0 }]
                    : []),
                ...(each.to === node.type
                    ? [{ edge: each.relationshipType, type: each.from, outgoing: false, number: 0 }]
                    : []),
            ]);
            await Promise.all(types.map((kind) => expand(node, kind)));
        }
    };
    if (show === "plan") {
        return <Plan graph={graph} query={result.query} writes={writes} />;
    }
    const draws = show === "graph" && drawn.nodes.size > 0;
    return (
        <div className={chosen ? "result-body with-node" : "result-body"}>
            <div className="result-rows">
                {draws && (
                    <Suspense
                        fallback={
                            <div className="drawing">
                                <Placeholder />
                            </div>
                        }
                    >
                        <Drawing
                            graph={drawn}
                            selected={selected}
                            onExpand={(id) => void expandAll(id)}
                            onSelect={(id) => setChosen(id === null ? null : (drawn.nodes.get(id)?.node ?? null))}
                        />
                    </Suspense>
                )}
                {result.summary?.warnings?.map((warning) => (
                    <p key={warning} className="changed query-warning" role="status">
                        {warning}
                    </p>
                ))}
                {result.rows.length === 0 && !result.running ? (
                    <p className="empty">The query has no rows.</p>
                ) : (
                    <Table header={header} rows={result.rows} schema={schema} selected={selected} onNode={setChosen} />
                )}
            </div>
            {chosen && (
                <Inspector
                    graph={graph}
                    at={header.at}
                    commit={header.commit}
                    node={chosen}
                    schema={schema}
                    onClose={() => setChosen(null)}
                    onShow={draws ? (kind) => void expand(chosen, kind) : undefined}
                />
            )}
        </div>
    );
}

function Inspector({
    graph,
    at,
    commit,
    node,
    schema,
    onClose,
    onShow,
}: {
    graph: string;
    at: string;
    commit: string;
    node: NodeCell;
    schema: Schema | undefined;
    onClose: () => void;
    onShow: ((kind: Neighbours) => void) | undefined;
}) {
    const isBranch = !/^co_|^\d{4}-|~/.test(at);
    return (
        <aside className="inspector" aria-label="Node">
            <div className="row">
                <Labels node={node} schema={schema} />
                <span className="space" />
                <Link
                    to={{ view: "node", graph, type: node.type, key: keyText(node.key), at }}
                    aria-label="Open the page of the node"
                    className="icon"
                >
                    <ArrowUpRight />
                </Link>
                <button type="button" className="icon" aria-label="Close" onClick={onClose}>
                    <X />
                </button>
            </div>
            <h2 className="name">{caption(schema, node.type, node.key, node.properties, node.caption)}</h2>
            <Properties node={node} schema={schema} />
            <h3>Relationships</h3>
            <Relationships
                graph={graph}
                at={commit}
                node={node}
                schema={schema}
                action={(kind) =>
                    onShow && (
                        <button type="button" className="button small" onClick={() => onShow(kind)}>
                            Show
                        </button>
                    )
                }
            />
            {isBranch && (
                <>
                    <h3>History</h3>
                    <NodeHistory graph={graph} branch={at} node={node} limit={CHANGES} />
                </>
            )}
        </aside>
    );
}
