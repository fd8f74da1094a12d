/** Draws a graph with WebGL, and keeps the positions of nodes when others come or go. */
import { createEdgeCurveProgram } from "@sigma/edge-curve";
import { MultiDirectedGraph } from "graphology";
import { Sigma } from "sigma";
import { colour } from "../base/theme";
import { workerScript } from "../base/workers";
import type { DrawnGraph } from "./graph";
import type { LayoutRequest } from "./layout";

interface Shown {
    x: number;
    y: number;
    size: number;
    label: string;
    color: string;
    highlighted?: boolean;
    zIndex?: number;
}

interface Line {
    label: string;
    color: string;
    size: number;
}

const SIZE_MIN = 4.5;
const SIZE_MAX = 13;
/** Larger graphs have smaller nodes, thinner lines and fewer labels. */
const NODES_LARGE = 60;
const SCALE_MIN = 0.3;
const EDGES_MANY = 600;
/** Labels of larger nodes are bold. */
const SIZE_BOLD = 9.5;
const EDGES_CURVED_MAX = 2000;
const LABELS = 1.5;
const LABELS_LARGE = 0.25;
const STRETCH_MAX = 2.2;
const EDGE = 1.9;
/** With more relationships, only those of the selected node have labels. */
const EDGES_LABELLED_MAX = 40;
const LABEL_HEIGHT = 13;
const ARROW = { extremity: "target", lengthToThicknessRatio: 5, widenessToThicknessRatio: 4 } as const;

interface Label {
    x: number;
    y: number;
    size: number;
    label: string | null;
    highlighted?: boolean;
}

export class Scene {
    private readonly graph = new MultiDirectedGraph<Shown, Line>();
    private readonly sigma: Sigma<Shown, Line>;
    private readonly worker = new Worker(workerScript("layout"), { type: "module" });
    private palette = readPalette();
    private drawn: DrawnGraph = { nodes: new Map(), edges: new Map() };
    private selected: string | null = null;
    private near = new Set<string>();
    private many = false;
    /** The left, right and base line of each label of this frame. */
    private labels: [number, number, number][] = [];

    /** Fails if the browser has no WebGL. */
    constructor(container: HTMLElement, onSelect: (id: string | null) => void, onExpand: (id: string) => void) {
        this.sigma = new Sigma<Shown, Line>(this.graph, container, {
            allowInvalidContainer: true,
            defaultEdgeType: "curved",
            defaultDrawNodeLabel: (context, data) => {
                if (!(data as Label).highlighted) {
                    this.drawLabel(context, data as Label, true);
                }
            },
            defaultDrawNodeHover: (context, data) => this.drawRing(context, data as Label),
            edgeProgramClasses: { curved: createEdgeCurveProgram<Shown, Line>({ arrowHead: ARROW }) },
            edgeReducer: (edge, data) => this.edgeStyle(edge, data),
            edgeLabelColor: { color: this.palette.muted },
            edgeLabelFont: "JetBrains Mono, monospace",
            edgeLabelSize: 9,
            renderEdgeLabels: true,
            labelDensity: LABELS,
            labelGridCellSize: 60,
            labelRenderedSizeThreshold: 3,
            maxCameraRatio: 4,
            minCameraRatio: 0.02,
            stagePadding: 48,
            zIndex: true,
        });
        this.sigma.on("beforeRender", () => (this.labels = []));
        this.sigma.on("clickNode", ({ node }) => onSelect(node));
        this.sigma.on("clickStage", () => onSelect(null));
        this.sigma.on("doubleClickNode", ({ node, preventSigmaDefault }) => {
            preventSigmaDefault();
            onExpand(node);
        });
        this.sigma.on("enterNode", () => (container.style.cursor = "pointer"));
        this.sigma.on("leaveNode", () => (container.style.cursor = ""));
        this.letNodesMove();
        this.worker.onmessage = ({ data }: MessageEvent<Float64Array>) => this.place(data);
    }

    private letNodesMove(): void {
        let moved: string | null = null;
        this.sigma.on("downNode", ({ node }) => {
            moved = node;
            // otherwise the drawing would change its scale with the node
            this.sigma.setCustomBBox(this.sigma.getBBox());
        });
        this.sigma.on("moveBody", ({ event, preventSigmaDefault }) => {
            if (moved !== null && this.graph.hasNode(moved)) {
                this.graph.mergeNodeAttributes(moved, this.sigma.viewportToGraph(event));
                preventSigmaDefault();
            }
        });
        const release = () => (moved = null);
        this.sigma.on("upNode", release);
        this.sigma.on("upStage", release);
    }

    /** Shows the graph. Nodes that were there stay where they are until the layout is computed. */
    show(next: DrawnGraph): void {
        this.drawn = next;
        const degrees = new Map<string, number>();
        for (const { from, to } of next.edges.values()) {
            degrees.set(from, (degrees.get(from) ?? 0) + 1);
            degrees.set(to, (degrees.get(to) ?? 0) + 1);
        }
        this.graph.filterNodes((node) => !next.nodes.has(node)).forEach((node) => this.graph.dropNode(node));
        this.graph.filterEdges((edge) => !next.edges.has(edge)).forEach((edge) => this.graph.dropEdge(edge));
        let index = 0;
        const degreeMax = Math.max(1, ...degrees.values());
        const scale = Math.max(SCALE_MIN, Math.min(1, Math.sqrt(NODES_LARGE / next.nodes.size)));
        for (const { id, caption, hue } of next.nodes.values()) {
            const size = scale * (SIZE_MIN + (SIZE_MAX - SIZE_MIN) * Math.sqrt((degrees.get(id) ?? 0) / degreeMax));
            const look = { size, label: caption, color: this.palette.hue(hue) };
            if (this.graph.hasNode(id)) {
                this.graph.mergeNodeAttributes(id, look);
            } else {
                // a spiral: equal for every run of a query, with no two nodes at one place
                const angle = index * 2.39996;
                const radius = 10 * Math.sqrt(index + 1);
                this.graph.addNode(id, { ...look, x: radius * Math.cos(angle), y: radius * Math.sin(angle) });
            }
            index++;
        }
        for (const { id, type, from, to } of next.edges.values()) {
            if (!this.graph.hasEdge(id)) {
                this.graph.addDirectedEdgeWithKey(id, from, to, { label: type, color: this.palette.edge, size: EDGE });
            }
        }
        this.many = next.edges.size > EDGES_MANY;
        this.sigma.setSetting("labelDensity", scale === 1 ? LABELS : LABELS_LARGE);
        this.sigma.setSetting("defaultEdgeType", next.edges.size > EDGES_CURVED_MAX ? "arrow" : "curved");
        this.arrange();
    }

    private arrange(): void {
        const numbers = new Map(this.graph.nodes().map((node, index) => [node, index]));
        const positions = new Float64Array(this.graph.order * 2);
        this.graph.nodes().forEach((node, index) => {
            const { x, y } = this.graph.getNodeAttributes(node);
            positions.set([x, y], 2 * index);
        });
        const edges = Uint32Array.from(
            this.graph.edges().flatMap((edge) => this.graph.extremities(edge).map((node) => numbers.get(node)!)),
        );
        const request: LayoutRequest = { positions, edges };
        this.worker.postMessage(request, [positions.buffer, edges.buffer]);
    }

    private place(positions: Float64Array): void {
        // the answer for an earlier graph; that for this one follows
        if (positions.length !== this.graph.order * 2) {
            return;
        }
        const { width, height } = this.sigma.getDimensions();
        // layouts are round, and most windows are wide
        const stretch = Math.max(1, Math.min(STRETCH_MAX, width / Math.max(1, height)));
        let index = 0;
        this.sigma.setCustomBBox(null);
        this.graph.updateEachNodeAttributes(
            (_, data) => {
                const moved = { ...data, x: positions[2 * index]! * stretch, y: positions[2 * index + 1]! };
                index++;
                return moved;
            },
            { attributes: ["x", "y"] },
        );
    }

    select(id: string | null): void {
        if (this.selected !== null && this.graph.hasNode(this.selected)) {
            this.graph.setNodeAttribute(this.selected, "highlighted", false);
        }
        this.selected = id !== null && this.graph.hasNode(id) ? id : null;
        this.near = new Set(this.selected === null ? [] : this.graph.edges(this.selected));
        if (this.selected !== null) {
            this.graph.setNodeAttribute(this.selected, "highlighted", true);
        }
        this.sigma.refresh();
    }

    private edgeStyle(edge: string, data: Line) {
        return this.selected !== null && this.near.has(edge)
            ? {
                  ...data,
                  color: this.graph.getNodeAttribute(this.selected, "color"),
                  size: this.many ? EDGE / 2 : 2.4,
                  forceLabel: this.near.size <= EDGES_LABELLED_MAX,
                  zIndex: 1,
              }
            : {
                  ...data,
                  label: this.graph.size <= EDGES_LABELLED_MAX ? data.label : "",
                  forceLabel: this.graph.size <= EDGES_LABELLED_MAX,
                  color: this.palette.edge,
                  size: this.many ? EDGE / 3 : EDGE,
              };
    }

    /** @param yields whether the label is left out where it would cover another one */
    private drawLabel(context: CanvasRenderingContext2D, { x, y, size, label }: Label, yields: boolean): void {
        if (!label) {
            return;
        }
        const bold = size > SIZE_BOLD;
        context.font = bold ? "550 11px Inter, sans-serif" : "450 10.5px Inter, sans-serif";
        context.textAlign = "center";
        context.lineJoin = "round";
        context.lineWidth = 3.5;
        context.strokeStyle = this.palette.ground;
        context.fillStyle = bold ? this.palette.ink : this.palette.muted;
        const text = label.length > 26 ? `${label.slice(0, 25)}…` : label;
        const half = context.measureText(text).width / 2 + 2;
        const base = y + size + LABEL_HEIGHT;
        if (yields) {
            if (
                this.labels.some(
                    ([left, right, line]) =>
                        left < x + half && x - half < right && Math.abs(line - base) < LABEL_HEIGHT,
                )
            ) {
                return;
            }
            this.labels.push([x - half, x + half, base]);
        }
        context.strokeText(text, x, base);
        context.fillText(text, x, base);
    }

    private drawRing(context: CanvasRenderingContext2D, data: Label): void {
        context.beginPath();
        context.arc(data.x, data.y, data.size + 4.5, 0, 2 * Math.PI);
        context.fillStyle = this.palette.ground;
        context.fill();
        context.lineWidth = 1.75;
        context.strokeStyle = this.palette.ink;
        context.stroke();
        // a node under the pointer can have its label already, which this one covers exactly
        this.drawLabel(
            context,
            data.highlighted ? { ...data, size: Math.max(data.size, SIZE_BOLD + 0.1) } : data,
            false,
        );
    }

    /** Reads the colours again after the theme has changed. */
    recolour(): void {
        this.palette = readPalette();
        this.sigma.setSetting("edgeLabelColor", { color: this.palette.muted });
        this.graph.updateEachNodeAttributes((node, data) => ({
            ...data,
            color: this.palette.hue(this.drawn.nodes.get(node)!.hue),
        }));
        this.sigma.refresh();
    }

    zoom(direction: "in" | "out" | "all"): void {
        const camera = this.sigma.getCamera();
        const options = { duration: 150 };
        void (direction === "in"
            ? camera.animatedZoom(options)
            : direction === "out"
              ? camera.animatedUnzoom(options)
              : camera.animatedReset(options));
    }

    close(): void {
        this.worker.terminate();
        this.sigma.kill();
    }
}

function readPalette() {
    const hues = new Map<string, string>();
    const hue = (name: string): string => {
        const known = hues.get(name) ?? colour(name);
        hues.set(name, known);
        return known;
    };
    return { ground: colour("ground"), ink: colour("ink"), muted: colour("muted"), edge: colour("line-2"), hue };
}
