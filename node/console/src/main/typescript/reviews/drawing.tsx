/** Draws changed rows with their neighbours. Signs, rings and dashes say what the colours say. */
import { useId, useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { ChevronRight, X } from "lucide-react";
import type { Change, Schema } from "../base/api";
import { useSchema } from "../base/data";
import { count, plural } from "../base/format";
import { Loaded } from "../base/parts";
import { address, go } from "../base/place";
import { hue, keyText } from "../base/values";
import { Dialog } from "../dialog";
import { type ChangedEdge, type ChangedNode, type Neighbourhood, type State, neighbourhood } from "./neighbourhood";

const RADIUS = 13;
const MARGIN = 70;
const CAPTION_MAX = 24;
/** With more changed relationships, only their signs are drawn. */
const NAMED_MAX = 6;

const signs: Record<State, string> = { added: "+", changed: "~", removed: "−", same: "" };

const shortened = (text: string): string => (text.length > CAPTION_MAX ? `${text.slice(0, CAPTION_MAX - 1)}…` : text);

/**
 * @param named whether there is room for the types of changed relationships
 * @param heads begins the ids of the arrowheads
 */
function Edge({
    edge,
    from,
    to,
    named,
    heads,
}: {
    heads: string;
    edge: ChangedEdge;
    from: ChangedNode;
    to: ChangedNode;
    named: boolean;
}) {
    const dx = to.x - from.x;
    const dy = to.y - from.y;
    const length = Math.hypot(dx, dy) || 1;
    const gap = RADIUS + 7;
    const [ux, uy] = [dx / length, dy / length];
    const [x1, y1, x2, y2] = [from.x + ux * gap, from.y + uy * gap, to.x - ux * gap, to.y - uy * gap];
    const bend = Math.min(16, length / 8);
    const [cx, cy] = [(x1 + x2) / 2 - uy * bend, (y1 + y2) / 2 + ux * bend];
    const path =
        from === to ? `M${from.x - 8} ${from.y - gap}c-14 -34 30 -34 16 0` : `M${x1} ${y1}Q${cx} ${cy} ${x2} ${y2}`;
    return (
        <g className={`line ${edge.state}`}>
            <title>{`${edge.type}: ${from.caption} → ${to.caption}${edge.state === "same" ? "" : `, ${edge.state}`}`}</title>
            <path d={path} markerEnd={`url(#${heads}-${edge.state})`} />
            {edge.state !== "same" && (
                <text x={(x1 + 2 * cx + x2) / 4} y={(y1 + 2 * cy + y2) / 4 + 4}>
                    {signs[edge.state]} {named && edge.type}
                </text>
            )}
        </g>
    );
}

function Node({ graph, at, schema, node }: { graph: string; at: string; schema: Schema; node: ChangedNode }) {
    const place = { view: "node", graph, type: node.type, key: keyText(node.key), at } as const;
    return (
        <g transform={`translate(${node.x} ${node.y})`}>
            <a
                href={address(place)}
                className={`${hue(schema, node.type)} ${node.state}`}
                aria-label={`${node.type} ${[node.caption, node.properties.join(", ")].map(shortened).join(" ").trim()}${node.state === "same" ? "" : `, ${node.state}`}`}
                onClick={(event) => {
                    if (!event.ctrlKey && !event.metaKey && !event.shiftKey) {
                        event.preventDefault();
                        go(place);
                    }
                }}
            >
                <circle r={RADIUS} />
                {node.state !== "same" && <circle className="ring" r={RADIUS + 4} />}
                <text className="sign" y="5">
                    {signs[node.state]}
                </text>
                <text y={RADIUS + 20}>{`${shortened(node.caption)} `}</text>
                {node.properties.length > 0 && (
                    <text className="properties" y={RADIUS + 34}>
                        {shortened(node.properties.join(", "))}
                    </text>
                )}
            </a>
        </g>
    );
}

const STATES: State[] = ["added", "changed", "removed", "same"];

function Picture({ of, graph, branches, schema }: { of: Neighbourhood; graph: string } & Shown) {
    const heads = useId();
    const nodes = new Map(of.nodes.map((node) => [node.id, node]));
    const named = of.edges.filter((edge) => edge.state !== "same").length <= NAMED_MAX;
    const xs = of.nodes.map((node) => node.x);
    const ys = of.nodes.map((node) => node.y);
    const [left, top] = [Math.min(...xs) - MARGIN, Math.min(...ys) - MARGIN / 2];
    const [width, height] = [Math.max(...xs) + MARGIN - left, Math.max(...ys) + MARGIN - top];
    return (
        <svg
            viewBox={`${left} ${top} ${width} ${height}`}
            style={{ maxWidth: width * 1.4 }}
            role="group"
            aria-label={`${plural(of.nodes.length, "node")}, ${plural(of.edges.length, "relationship")}`}
        >
            <defs>
                {STATES.map((state) => (
                    <marker
                        key={state}
                        id={`${heads}-${state}`}
                        className={state}
                        viewBox="0 0 8 8"
                        refX="7"
                        refY="4"
                        markerWidth="7"
                        markerHeight="7"
                        markerUnits="userSpaceOnUse"
                        orient="auto"
                    >
                        <path d="M0 1 7 4 0 7z" />
                    </marker>
                ))}
            </defs>
            {of.edges.map((edge) => (
                <Edge
                    key={edge.id}
                    edge={edge}
                    named={named}
                    heads={heads}
                    from={nodes.get(edge.from)!}
                    to={nodes.get(edge.to)!}
                />
            ))}
            {of.nodes.map((node) => (
                <Node
                    key={node.id}
                    graph={graph}
                    at={node.state === "removed" ? branches.into : branches.from}
                    schema={schema}
                    node={node}
                />
            ))}
        </svg>
    );
}

interface Shown {
    branches: { from: string; into: string };
    /** Of the branch. */
    schema: Schema;
}

/** @param total the number of all changes, of which these are the first */
export function ChangeDrawing({
    graph,
    review,
    version,
    target,
    changes,
    total,
    onClose,
    ...shown
}: Shown & {
    graph: string;
    review: string;
    version: string;
    /** The schema of the target branch. */
    target: Schema;
    changes: Change[];
    total: number;
    onClose: () => void;
}) {
    const found = useQuery({
        queryKey: ["neighbourhood", graph, review, version, changes],
        queryFn: ({ signal }) => neighbourhood(graph, review, [shown.schema, target], changes, signal),
        placeholderData: undefined,
    });
    const partial = found.data?.partial || changes.length < total;
    return (
        <Dialog label="Changes in the graph" className="change-drawing" onClose={onClose}>
            <header>
                <h2>Changes in the graph</h2>
                <span className="legend" aria-label="Legend">
                    <span className="added">+ added</span>
                    <span className="changed">~ changed</span>
                    <span className="removed">− removed, dashed</span>
                </span>
                <span className="space" />
                <button type="button" className="icon" aria-label="Close" title="Close (Esc)" onClick={onClose}>
                    <X />
                </button>
            </header>
            <Loaded of={found}>{(data) => <Picture of={data} graph={graph} {...shown} />}</Loaded>
            {partial && (
                <p className="muted">
                    {changes.length < total
                        ? `These are the first ${count(changes.length)} of ${count(total)} changes. `
                        : "These rows have more neighbours than the drawing. "}
                    Press G on a row to draw only its neighbourhood.
                </p>
            )}
        </Dialog>
    );
}

/** The neighbourhood of one change after the other, beside the review. */
export function DrawingCard({
    graph,
    review,
    version,
    changes,
    ...shown
}: Shown & { graph: string; review: string; version: string; changes: Change[] }) {
    const [turned, setTurned] = useState(0);
    const target = useSchema(graph, shown.branches.into).data;
    const index = turned % Math.max(1, changes.length);
    const one = changes.slice(index, index + 1);
    const found = useQuery({
        queryKey: ["neighbourhood", graph, review, version, one],
        queryFn: ({ signal }) => neighbourhood(graph, review, [shown.schema, target!], one, signal),
        enabled: target !== undefined && one.length > 0,
    });
    return (
        found.data &&
        one.length > 0 && (
            <section className="card change-drawing small-drawing" aria-label="One change in the graph">
                <header>
                    <b>
                        Change {index + 1} of {count(changes.length)}
                    </b>
                    <span className="space" />
                    <button
                        type="button"
                        className="icon"
                        aria-label="Next change"
                        onClick={() => setTurned(index + 1)}
                    >
                        <ChevronRight />
                    </button>
                </header>
                <Picture of={found.data} graph={graph} {...shown} />
            </section>
        )
    );
}
