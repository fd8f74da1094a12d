/** Places the types of a schema, so that related types are near each other and none overlap. */
import type { NodeType, Schema } from "hedgerow-client/api";
import { count } from "../base/format";
import { type LabelSet, labelCounts } from "./observed";

export interface Box {
    name: string;
    x: number;
    y: number;
    width: number;
    height: number;
    count: number;
    /** Further labels of its nodes, with their numbers unless all have them. */
    labels: string[];
    /** The first properties, the key first. */
    lines: string[];
}

export interface Arrow {
    name: string;
    path: string;
    label: string;
    /** The centre of the label. */
    x: number;
    y: number;
}

/** A line, with the places for its label in the order of preference. */
interface Line {
    path: string;
    spots: { x: number; y: number }[];
}

interface Edge {
    name: string;
    label: string;
    from: Box;
    to: Box;
}

type Area = Pick<Box, "x" | "y" | "width" | "height">;

export interface Diagram {
    boxes: Box[];
    arrows: Arrow[];
    left: number;
    top: number;
    width: number;
    height: number;
}

export const BOX_HEAD = 44;
export const LINE = 15;
const LINES_MAX = 5;
const LABELS_MAX = 4;
const NAME_MAX = 28;
/** About so many comparisons are spent on a layout. */
const EFFORT = 20_000_000;
const SWAPS_MAX = 20_000;
const MARGIN = 40;
/** The room between boxes, for lines and their labels. */
const GAP = { x: 130, y: 56 };
const CHARACTER = 7.6;
const LABEL_HEIGHT = 16;

const labelWidth = (label: string): number => 6.3 * label.length + 8;

/** The point where a line from the centre of the box leaves it. */
function border(box: Box, x: number, y: number): [number, number] {
    const dx = x - box.x;
    const dy = y - box.y;
    const scale = Math.min(
        (box.width / 2 + 3) / Math.max(1e-6, Math.abs(dx)),
        (box.height / 2 + 3) / Math.max(1e-6, Math.abs(dy)),
    );
    return [box.x + dx * scale, box.y + dy * scale];
}

function loop(box: Box, index: number): Line {
    const x = box.x + box.width / 2 - 26;
    const top = box.y - box.height / 2;
    const height = 46 + index * 24;
    return {
        path: `M${x - 22} ${top - 3}C${x - 34} ${top - height} ${x + 34} ${top - height} ${x + 16} ${top - 4}`,
        spots: [{ x, y: top - height * 0.76 - 4 }],
    };
}

function curve(from: Box, to: Box, bend: number): Line {
    const dx = to.x - from.x;
    const dy = to.y - from.y;
    const length = Math.hypot(dx, dy) || 1;
    const x = (from.x + to.x) / 2 - (dy / length) * bend;
    const y = (from.y + to.y) / 2 + (dx / length) * bend;
    const [x1, y1] = border(from, x, y);
    const [x2, y2] = border(to, x, y);
    const at = (t: number, a: number, b: number, c: number) => (1 - t) ** 2 * a + 2 * t * (1 - t) * b + t ** 2 * c;
    const spots = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].map((t) => ({ x: at(t, x1, x, x2), y: at(t, y1, y, y2) }));
    return { path: `M${x1} ${y1}Q${x} ${y} ${x2} ${y2}`, spots };
}

/** The first free place on a line, or else the nearest one above or below it. */
function freeArea({ spots }: Line, width: number, taken: Area[]): Area {
    for (let shift = 0; ; shift = shift < 0 ? -shift : -shift - LABEL_HEIGHT / 2) {
        const free = spots.find(({ x, y }) => !taken.some((area) => covers(area, x, y + shift, width, LABEL_HEIGHT)));
        if (free) {
            return { x: free.x, y: free.y + shift, width, height: LABEL_HEIGHT };
        }
    }
}

export const clipped = (name: string): string => (name.length > NAME_MAX ? `${name.slice(0, NAME_MAX - 1)}…` : name);

const shortened = (all: string[], most: number): string[] =>
    all.length > most ? [...all.slice(0, most - 1), `${all.length - most + 1} more`] : all;

/** @param sets those that begin with its label */
function boxOf(schema: Schema, { name, key, properties }: NodeType, sets: LabelSet[]): Box {
    const counts = labelCounts(sets);
    const total = counts.get(name) ?? schema.counts?.[name] ?? 0;
    const others = [...counts].filter(([label]) => label !== name);
    const labels = shortened(
        others.map(([label, nodes]) => `:${clipped(label)}${nodes < total ? ` (${count(nodes)})` : ""}`),
        LABELS_MAX,
    );
    const all = [...new Set([...key, ...properties.map((each) => each.name)])].map(clipped);
    const lines = shortened(all, LINES_MAX);
    const characters = Math.max(clipped(name).length, ...[...labels, ...lines].map((each) => 0.88 * each.length));
    return {
        name,
        x: 0,
        y: 0,
        width: Math.max(96, characters * CHARACTER + 48),
        height: BOX_HEAD + LINE * (labels.length + lines.length) + 4,
        count: total,
        labels,
        lines,
    };
}

const turn = (a: Box, b: Box, c: Box): number => Math.sign((b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x));

const covers = (box: Area, x: number, y: number, width = 0, height = 0): boolean =>
    Math.abs(x - box.x) < (box.width + width) / 2 && Math.abs(y - box.y) < (box.height + height) / 2;

/** Counts what makes a layout hard to read: lines and labels on boxes, crossings, and long lines. */
function flaws(boxes: Box[], edges: Edge[]): number {
    let sum = edges.reduce((length, { from, to }) => length + Math.hypot(from.x - to.x, from.y - to.y) / 500, 0);
    for (const box of boxes) {
        for (const { label, from, to } of edges.filter((each) => each.from !== each.to)) {
            const at = (share: number): [number, number] => [
                from.x + share * (to.x - from.x),
                from.y + share * (to.y - from.y),
            ];
            sum += Number(covers(box, ...at(0.5), labelWidth(label), LABEL_HEIGHT));
            sum +=
                4 *
                Number(
                    box !== from &&
                        box !== to &&
                        [0.2, 0.35, 0.5, 0.65, 0.8].some((share) => covers(box, ...at(share))),
                );
        }
    }
    for (const { from, to } of edges) {
        sum += edges.filter(
            (other) =>
                turn(from, to, other.from) * turn(from, to, other.to) < 0 &&
                turn(other.from, other.to, from) * turn(other.from, other.to, to) < 0,
        ).length;
    }
    return sum;
}

/** Puts boxes into the cells of a grid by simulated annealing. The same schema always gets the same layout. */
function place(boxes: Box[], edges: Edge[]): void {
    const gap = Math.max(GAP.x, ...edges.map(({ label }) => labelWidth(label) + 24));
    const width = Math.max(0, ...boxes.map((box) => box.width)) + gap;
    // the labels around a type with many relationships need more rows
    const busiest = Math.max(
        0,
        ...boxes.map((box) => edges.filter(({ from, to }) => from === box || to === box).length),
    );
    const height =
        Math.max(0, ...boxes.map((box) => box.height)) + Math.max(GAP.y, LABEL_HEIGHT * Math.min(12, busiest - 1));
    const columns = Math.max(1, Math.round(Math.sqrt((2.2 * boxes.length * height) / width)));
    const cells = Array.from(
        { length: columns * Math.ceil((1.25 * boxes.length) / columns) },
        (_, index): Box | undefined => boxes[index],
    );
    const move = (cell: number) =>
        Object.assign(cells[cell] ?? {}, { x: (cell % columns) * width, y: Math.floor(cell / columns) * height });
    const swap = (one: number, other: number) => {
        [cells[one], cells[other]] = [cells[other], cells[one]];
        [one, other].forEach(move);
    };
    cells.forEach((_, cell) => move(cell));
    let seed = 1;
    // the generator of Park and Miller
    const random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
    const swaps = Math.min(
        SWAPS_MAX,
        40 * cells.length ** 2,
        EFFORT / (1 + edges.length * (6 * boxes.length + edges.length)),
    );
    let present = flaws(boxes, edges);
    for (let step = 0; step < swaps; step++) {
        const [one, other] = [Math.floor(random() * cells.length), Math.floor(random() * cells.length)];
        swap(one, other);
        const next = flaws(boxes, edges);
        if (next <= present - 1.5 * (1 - step / swaps) ** 2 * Math.log(random())) {
            present = next;
        } else {
            swap(one, other);
        }
    }
}

/** In an open graph, a node is only in the box of its first label, where its relationships end too. */
export function diagram(schema: Schema, sets: LabelSet[] = []): Diagram {
    const boxes = schema.nodes.flatMap((type) => {
        const own = sets.filter((each) => each.labels[0] === type.name);
        return sets.length > 0 && own.length === 0 ? [] : [boxOf(schema, type, own)];
    });
    const named = new Map(boxes.map((box) => [box.name, box]));
    const edges = schema.edges.flatMap(({ name, relationshipType, from, to }) => {
        const ends = [named.get(from), named.get(to)];
        return ends[0] && ends[1] ? [{ name, label: clipped(relationshipType), from: ends[0], to: ends[1] }] : [];
    });
    place(boxes, edges);
    const between = new Map<string, number>();
    const taken: Area[] = [...boxes];
    const arrows = edges.map(({ name, label, from, to }) => {
        const pair = [from.name, to.name].sort().join("\u0000");
        const index = between.get(pair) ?? 0;
        between.set(pair, index + 1);
        const side = from.name < to.name ? 1 : -1;
        const bend = side * (index === 0 ? 14 : (index % 2 ? -1 : 1) * (26 + 26 * index));
        const line = from === to ? loop(from, index) : curve(from, to, bend);
        const area = freeArea(line, labelWidth(label), taken);
        taken.push(area);
        return { name, label, path: line.path, x: area.x, y: area.y };
    });
    const left = Math.min(boxes[0]?.x ?? 0, ...taken.map((area) => area.x - area.width / 2)) - MARGIN;
    const right = Math.max(0, ...taken.map((area) => area.x + area.width / 2)) + MARGIN;
    const top = Math.min(boxes[0]?.y ?? 0, ...taken.map((area) => area.y - area.height / 2)) - MARGIN;
    const bottom = Math.max(0, ...taken.map((area) => area.y + area.height / 2)) + MARGIN;
    return { boxes, arrows, left, top, width: right - left, height: bottom - top };
}
