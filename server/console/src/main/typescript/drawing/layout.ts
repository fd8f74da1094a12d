/** A worker that computes the positions of nodes, so that the page stays responsive. All layouts are deterministic. */
import { Graph, layout } from "@dagrejs/dagre";
import { forceCollide, forceLink, forceManyBody, forceSimulation, forceX, forceY } from "d3-force";
import { bounds, outline, turnLevel } from "./outline";

export type Point = { x: number; y: number };
export type Layout = "force" | "hierarchy" | "map";

export interface LayoutRequest {
    kind: Layout;
    /** For each node, the position that it must keep, if any. */
    fixed: (Point | undefined)[];
    /** For each node, its coordinates in any unit, if it has some. */
    places: (Point | undefined)[];
    /** The indexes of related nodes, without loops. */
    links: [number, number][];
    /** The width of the canvas divided by its height. */
    aspect: number;
    /** For each node, the length of a caption that needs room, or 0. */
    letters: number[];
}

/** Captions are wide, so the simulation runs in a space that is narrower by this factor. */
const STRETCH = 1.6;
/** Up to this many nodes, relationships are long enough for their captions. */
const NODES_SPACIOUS = 40;
/** The length of a relationship in an outline. */
const HOP = 60;
/** Times the root of the number of nodes. In a wider map, the nodes would be too small when all are shown. */
const MAP_SIZE_MAX = 260;

/** A simulation often ends with avoidable crossings, so a small drawing takes the best of several. */
function force(request: LayoutRequest): Point[] {
    // an outline cannot grow around many nodes that stay
    if (request.fixed.length > Math.max(NODES_SPACIOUS, 10 * request.fixed.filter(Boolean).length)) {
        return shaped(request);
    }
    if (request.fixed.length > NODES_SPACIOUS || request.links.length > 4 * NODES_SPACIOUS) {
        return simulate(request, 0);
    }
    const tries = Array.from({ length: 12 }, (_, seed) => simulate(request, seed));
    const costs = tries.map((points) => tangle(points, request.links));
    return tries[costs.indexOf(Math.min(...costs))]!;
}

/** Counts crossings, and with more weight the nodes that lie on a relationship of others. */
function tangle(points: Point[], links: [number, number][]): number {
    const lines = links.map(([a, b]) => [points[a]!, points[b]!] as const);
    const side = (a: Point, b: Point, c: Point) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
    const length = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y);
    return lines.reduce((sum, [a, b]) => {
        const crossed = lines.filter(
            ([c, d]) => side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0,
        );
        const touched = points.filter((c) => c !== a && c !== b && length(a, c) + length(c, b) < length(a, b) + 20);
        return sum + crossed.length + 4 * touched.length;
    }, 0);
}

function simulate({ kind, fixed, links, aspect, letters }: LayoutRequest, seed: number): Point[] {
    const around = ({ x, y }: Point, radius: number, index: number): Point => {
        const angle = 2.4 * index + seed * (index + 1) ** 2;
        return { x: x / STRETCH + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
    };
    const nodes = fixed.map((at, index) => ({
        ...around({ x: 0, y: 0 }, 10 * Math.sqrt(index), index),
        ...(at && { fx: at.x / STRETCH, fy: at.y }),
    }));
    for (const [known, added] of links.flatMap(([a, b]) => [[a, b] as const, [b, a] as const])) {
        const at = fixed[known];
        if (at) {
            Object.assign(nodes[added]!, around(at, 80, added));
        }
    }
    const distance = nodes.length <= NODES_SPACIOUS ? 115 : 50;
    const degrees = Map.groupBy(links.flat(), (index) => index);
    const radius = (index: number) => Math.max(22 + distance / 5, 4.5 * letters[index]!);
    // hubs and parallel relationships need more room
    const springs = [...Map.groupBy(links, (link) => link.toSorted().join()).values()].map((bundle) => {
        const [source, target] = bundle[0]!;
        const degree = Math.max(degrees.get(source)!.length, degrees.get(target)!.length);
        return {
            source,
            target,
            length: Math.max(
                distance + 12 * Math.min(8, bundle.length - 1),
                18 * Math.sqrt(degree),
                radius(source) + radius(target),
            ),
        };
    });
    // in a wide drawing, the centre would pull new nodes away from their neighbours
    const gravity = (index: number) =>
        (kind === "map" || nodes.length > NODES_SPACIOUS) && degrees.has(index) ? 0 : 0.05;
    const ticks = nodes.length <= 500 ? 240 : 120;
    const simulation = forceSimulation(nodes)
        .stop()
        .alphaDecay(1 - 0.005 ** (1 / ticks))
        .force(
            "link",
            forceLink(springs).distance(({ length }) => length),
        )
        .force(
            "charge",
            forceManyBody()
                .strength(-(distance ** 2) / 20)
                .theta(1.2),
        )
        .force(
            "x",
            forceX().strength((_, index) => gravity(index)),
        )
        .force(
            "y",
            forceY().strength((_, index) => gravity(index)),
        )
        .tick(ticks / 4);
    if (!fixed.some(Boolean)) {
        turnLevel(nodes);
    }
    simulation
        .force(
            "y",
            forceY().strength((_, index) => gravity(index) * Math.min(4, aspect / STRETCH) ** 1.5),
        )
        .tick(ticks / 4)
        .force(
            "collision",
            forceCollide((_, index) => radius(index))
                .strength(0.5)
                .iterations(3),
        )
        .tick(ticks / 2);
    return nodes.map(({ x, y }) => ({ x: x * STRETCH, y }));
}

/** Lets the simulation only separate the nodes of an outline, so that its shape stays. */
function shaped({ fixed, links, aspect, letters }: LayoutRequest): Point[] {
    const shape = outline(fixed.length, links, aspect / STRETCH);
    const { width, height } = bounds(shape);
    const stretch = Math.max(1, Math.min(2 * STRETCH, (aspect * (height + 1)) / (width + 1)));
    // the outline goes to where the best-connected fixed node is
    const degrees = Map.groupBy(links.flat(), (index) => index);
    const weights = fixed.map((at, index) => (at ? (degrees.get(index)?.length ?? 0) : -1));
    const anchor = weights.indexOf(Math.max(...weights));
    const [from, to] = [shape[anchor]!, fixed[anchor] ?? { x: 0, y: 0 }];
    const targets = shape.map(({ x, y }) => ({ x: to.x / stretch + HOP * (x - from.x), y: to.y + HOP * (y - from.y) }));
    const kept = fixed.map((at) => at && { x: at.x / stretch, y: at.y });
    const radii = letters.map((each) => Math.max(0.42 * HOP, (7.2 * each) / stretch));
    return separated(targets, kept, radii).map(({ x, y }) => ({ x: x * stretch, y }));
}

function separated(targets: Point[], fixed: (Point | undefined)[], radii: number[]): Point[] {
    const nodes = targets.map((at, index) => ({ ...at, fx: fixed[index]?.x, fy: fixed[index]?.y }));
    forceSimulation(nodes)
        .stop()
        .alphaDecay(0.06)
        .force(
            "x",
            forceX((_, index) => targets[index]!.x),
        )
        .force(
            "y",
            forceY((_, index) => targets[index]!.y),
        )
        .force(
            "collision",
            forceCollide((_, index) => radii[index]!),
        )
        .tick(60);
    return nodes.map(({ x, y }) => ({ x, y }));
}

/** Nodes leave their coordinates only so far that they do not cover each other. Those without any join their neighbours. */
function map(request: LayoutRequest): Point[] {
    const { places, fixed } = request;
    const known = places.filter((each) => each !== undefined);
    const box = bounds(known);
    const gaps = known
        .map((a) => known.reduce((gap, b) => Math.min(gap, (a.x - b.x) ** 2 + (a.y - b.y) ** 2 || gap), Infinity))
        .sort((a, b) => a - b);
    // the typical node is well apart from its nearest one
    const scale = Math.min(
        (2 * HOP) / Math.sqrt(gaps[gaps.length >> 1]!),
        (MAP_SIZE_MAX * Math.sqrt(known.length)) / Math.max(box.width, box.height),
    );
    const spread = separated(
        known.map(({ x, y }) => ({ x: scale * (x - box.x), y: scale * (y - box.y) })),
        fixed.filter((_, index) => places[index]),
        known.map(() => 18),
    ).values();
    const placed = places.map((place, index) => (place ? spread.next().value : fixed[index]));
    return placed.every((each) => each !== undefined) ? placed : simulate({ ...request, fixed: placed }, 0);
}

/** Layers in which relationships point down (Gansner et al., "A Technique for Drawing Directed Graphs", 1993). */
function hierarchy({ fixed, links, aspect }: LayoutRequest): Point[] {
    const graph = new Graph().setGraph({ nodesep: 10, edgesep: 4, ranksep: 90 });
    const nodes = fixed.map(() => ({ width: 100, height: 40, x: 0, y: 0 }));
    nodes.forEach((node, index) => graph.setNode(`${index}`, node));
    links.forEach(([from, to]) => graph.setEdge(`${from}`, `${to}`, {}));
    layout(graph);
    // wide layers would otherwise be a thin strip
    const stretch = Math.max(1, graph.graph().width / graph.graph().height / aspect);
    return nodes.map(({ x, y }, index) => fixed[index] ?? { x, y: y * stretch });
}

self.onmessage = ({ data }: MessageEvent<LayoutRequest>) =>
    self.postMessage({ force, hierarchy, map }[data.kind](data));
