/** The overall shape of a large drawing, which a force simulation cannot find because it ends in a local minimum. */
import type { Point } from "./layout";

const ROUNDS = 30;
/** A round samples at most so many pairs per node, which bounds the time for a large component. */
const PARTNERS_MAX = 200;

/** The distance of each reachable node in hops, in breadth-first order. */
function hops(start: number, neighbours: number[][]): Map<number, number> {
    const found = new Map([[start, 0]]);
    for (const [node, distance] of found) {
        neighbours[node]!.forEach((next) => found.has(next) || found.set(next, distance + 1));
    }
    return found;
}

/**
 * Makes drawn distances match graph distances (Zheng et al., "Graph Drawing by Stochastic Gradient Descent", 2019).
 * The unit is one hop.
 */
function stress(members: number[], neighbours: number[][]): Point[] {
    let seed = 1;
    // the generator of Park and Miller
    const random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
    const rows = members.map((member) => {
        const found = hops(member, neighbours);
        return Uint16Array.from(members.map((other) => found.get(other)!));
    });
    const points = members.map(() => ({ x: random(), y: random() }));
    const first = (2 * Math.max(1, ...rows[0]!)) ** 2;
    for (let round = 0; round < ROUNDS; round++) {
        const rate = first * (0.05 / first) ** (round / (ROUNDS - 1));
        for (let step = members.length * Math.min(members.length, PARTNERS_MAX); step > 0; step--) {
            const [i, j] = [Math.floor(random() * members.length), Math.floor(random() * members.length)];
            const [a, b, wanted] = [points[i]!, points[j]!, rows[i]![j]!];
            const [dx, dy] = [a.x - b.x, a.y - b.y];
            const drawn = Math.sqrt(dx * dx + dy * dy);
            const share = drawn && (Math.min(1, rate / wanted ** 2) * (drawn - wanted)) / drawn / 2;
            a.x -= share * dx;
            a.y -= share * dy;
            b.x += share * dx;
            b.y += share * dy;
        }
    }
    turnLevel(points);
    return points;
}

/** Rotates the principal axis of the points to the horizontal. */
export function turnLevel(points: Point[]): void {
    const sum = (term: (point: Point) => number) => points.reduce((total, each) => total + term(each), 0);
    const [cx, cy] = [sum(({ x }) => x) / points.length, sum(({ y }) => y) / points.length];
    const angle =
        Math.atan2(
            sum(({ x, y }) => 2 * (x - cx) * (y - cy)),
            sum(({ x, y }) => (x - cx) ** 2 - (y - cy) ** 2),
        ) / 2;
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    points.forEach((at) => Object.assign(at, { x: at.x * cos + at.y * sin, y: at.y * cos - at.x * sin }));
}

export function bounds(points: Point[]): Point & { width: number; height: number } {
    const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
    const [x, y] = [Math.min(...xs), Math.min(...ys)];
    return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/** Lays out each connected component, and packs them in rows, the tallest first. The unit is a short relationship. */
export function outline(size: number, links: [number, number][], aspect: number): Point[] {
    const neighbours = Array.from({ length: size }, (): number[] => []);
    for (const [a, b] of links) {
        neighbours[a]!.push(b);
        neighbours[b]!.push(a);
    }
    const left = new Set(neighbours.keys());
    const parts = [];
    for (const start of left) {
        const members = [...hops(start, neighbours).keys()];
        members.forEach((member) => left.delete(member));
        const points = stress(members, neighbours);
        const box = bounds(points);
        // where all nodes are a few hops apart, a hop must be longer to make room for them
        const scale = Math.max(1, Math.sqrt((2.5 * members.length) / ((box.width + 1) * (box.height + 1))));
        parts.push({ members, points, box, scale, width: scale * box.width + 1.5, height: scale * box.height + 1.5 });
    }
    const rowWidth = Math.sqrt(aspect * parts.reduce((area, { width, height }) => area + width * height, 0));
    const placed: Point[] = [];
    let [x, y, bottom] = [0, 0, 0];
    for (const { members, points, box, scale, width, height } of parts.sort((a, b) => b.height - a.height)) {
        [x, y] = x + width / 2 > rowWidth ? [0, bottom] : [x, y];
        points.forEach(
            (at, i) => (placed[members[i]!] = { x: x + scale * (at.x - box.x), y: y + scale * (at.y - box.y) }),
        );
        [x, bottom] = [x + width, Math.max(bottom, y + height)];
    }
    return placed;
}
