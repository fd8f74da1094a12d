/** Positions for the nodes of small drawings, whose names need more room in width than in height. */

export interface Point {
    x: number;
    y: number;
}

const ROUNDS = 400;
/** Pairs of nodes that one layout may compare, so that it takes less than 100 ms. */
const WORK = 8_000_000;

/**
 * Moves points apart, and pulls related ones together. The same input always gives the same picture.
 *
 * @param pairs indexes of related points
 * @param spring the distance between related points
 */
export function arrange(points: Point[], pairs: [number, number][], spring: number): void {
    const moves = points.map(() => ({ x: 0, y: 0 }));
    const push = (index: number, x: number, y: number) => {
        const move = moves[index]!;
        move.x += x;
        move.y += y;
    };
    const rounds = Math.min(ROUNDS, Math.ceil((2 * WORK) / (points.length * points.length + 1)));
    for (let round = 0; round < rounds; round++) {
        const heat = 1 - round / rounds;
        points.forEach((point, index) => {
            moves[index]!.x = -point.x * 0.01;
            moves[index]!.y = -point.y * 0.016;
        });
        for (let a = 0; a < points.length; a++) {
            for (let b = a + 1; b < points.length; b++) {
                const dx = points[a]!.x - points[b]!.x || 0.1;
                const dy = points[a]!.y - points[b]!.y || 0.1;
                const distance = Math.hypot(dx, dy * 1.6);
                const force = Math.min(24, 26_000 / (distance * distance)) / distance;
                push(a, dx * force, dy * force);
                push(b, -dx * force, -dy * force);
            }
        }
        for (const [a, b] of pairs) {
            const dx = points[b]!.x - points[a]!.x;
            const dy = points[b]!.y - points[a]!.y;
            const distance = Math.hypot(dx, dy) || 1;
            const force = ((distance - spring) * 0.04) / distance;
            push(a, dx * force, dy * force);
            push(b, -dx * force, -dy * force);
        }
        points.forEach((point, index) => {
            point.x += moves[index]!.x * heat;
            point.y += moves[index]!.y * heat;
        });
    }
}

/** Moves points outwards until each has a free rectangle of this size around it. The first ones stay. */
export function separate(points: Point[], width: number, height: number): void {
    points.forEach((point, index) => {
        const { x, y } = point;
        const earlier = points.slice(0, index);
        for (
            let step = 1;
            earlier.some((other) => Math.abs(other.x - point.x) < width && Math.abs(other.y - point.y) < height);
            step++
        ) {
            // a spiral around the place that the forces gave it
            point.x = x + 0.2 * width * Math.sqrt(step) * Math.cos(step * 2.39996);
            point.y = y + 0.2 * height * Math.sqrt(step) * Math.sin(step * 2.39996);
        }
    });
}
