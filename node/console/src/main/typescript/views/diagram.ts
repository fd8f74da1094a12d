/** Places the types of a schema, so that related types are near each other and none overlap. */
import type { Schema } from "../base/api";
import { arrange } from "../base/forces";

export interface Box {
    name: string;
    x: number;
    y: number;
    width: number;
}

export interface Arrow {
    name: string;
    path: string;
    x: number;
    y: number;
}

export interface Diagram {
    boxes: Box[];
    arrows: Arrow[];
    left: number;
    top: number;
    width: number;
    height: number;
}

export const BOX_HEIGHT = 44;
const SPRING = 210;
const MARGIN = 40;
const CHARACTER = 7.6;

/** The point where a line from the centre of the box leaves it. */
function border(box: Box, x: number, y: number): [number, number] {
    const dx = x - box.x;
    const dy = y - box.y;
    const scale = Math.min(
        (box.width / 2 + 3) / Math.max(1e-6, Math.abs(dx)),
        (BOX_HEIGHT / 2 + 3) / Math.max(1e-6, Math.abs(dy)),
    );
    return [box.x + dx * scale, box.y + dy * scale];
}

function loop(name: string, box: Box, index: number): Arrow {
    const x = box.x + box.width / 2 - 26;
    const top = box.y - BOX_HEIGHT / 2;
    const height = 46 + index * 24;
    return {
        name,
        path: `M${x - 22} ${top - 3}C${x - 34} ${top - height} ${x + 34} ${top - height} ${x + 16} ${top - 4}`,
        x,
        y: top - height * 0.76 - 4,
    };
}

function curve(name: string, from: Box, to: Box, bend: number): Arrow {
    const dx = to.x - from.x;
    const dy = to.y - from.y;
    const length = Math.hypot(dx, dy) || 1;
    const x = (from.x + to.x) / 2 - (dy / length) * bend;
    const y = (from.y + to.y) / 2 + (dx / length) * bend;
    const [x1, y1] = border(from, x, y);
    const [x2, y2] = border(to, x, y);
    return { name, path: `M${x1} ${y1}Q${x} ${y} ${x2} ${y2}`, x: (x1 + 2 * x + x2) / 4, y: (y1 + 2 * y + y2) / 4 };
}

export function diagram(schema: Schema): Diagram {
    const boxes = schema.nodes.map(({ name }, index): Box => {
        const angle = (2 * Math.PI * index) / schema.nodes.length;
        return {
            name,
            x: 260 * Math.cos(angle),
            y: 160 * Math.sin(angle),
            width: Math.max(96, name.length * CHARACTER + 48),
        };
    });
    const named = new Map(boxes.map((box) => [box.name, box]));
    const edges = schema.edges.flatMap(({ name, from, to }) => {
        const ends = [named.get(from), named.get(to)];
        return ends[0] && ends[1] ? [{ name, from: ends[0], to: ends[1] }] : [];
    });
    arrange(
        boxes,
        edges.filter(({ from, to }) => from !== to).map(({ from, to }) => [boxes.indexOf(from), boxes.indexOf(to)]),
        SPRING,
    );
    const between = new Map<string, number>();
    const arrows = edges.map(({ name, from, to }) => {
        const pair = [from.name, to.name].sort().join("\u0000");
        const index = between.get(pair) ?? 0;
        between.set(pair, index + 1);
        const side = from.name < to.name ? 1 : -1;
        return from === to
            ? loop(name, from, index)
            : curve(name, from, to, side * (index === 0 ? 14 : (index % 2 ? -1 : 1) * (26 + 26 * index)));
    });
    const left = Math.min(0, ...boxes.map((box) => box.x - box.width / 2)) - MARGIN;
    const right = Math.max(0, ...boxes.map((box) => box.x + box.width / 2)) + MARGIN;
    const top = Math.min(0, ...boxes.map((box) => box.y), ...arrows.map((arrow) => arrow.y)) - MARGIN;
    const bottom = Math.max(0, ...boxes.map((box) => box.y), ...arrows.map((arrow) => arrow.y)) + MARGIN;
    return { boxes, arrows, left, top, width: right - left, height: bottom - top };
}
