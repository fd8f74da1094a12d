/**
 * Draws items with Cytoscape.js. A node keeps its position while others come and go, also if it is absent for a while.
 * Layouts run in a worker, and elements are added in batches, so that the page stays responsive.
 */
import cytoscape, { type Core, type ElementDefinition, type NodeSingular } from "cytoscape";
import { colour } from "../base/theme";
import { workerScript } from "../base/workers";
import { type Item, pair, signs } from "./items";
import type { Layout, LayoutRequest, Point } from "./layout";
import { FONT_SIZE, NODE_SIZE, diameter, stylesheet } from "./style";

const BATCH = 250;
const CAPTION_MAX = 24;
const POSITIONS_MAX = 20_000;
/** With more elements, fewer details are computed. */
const CROWDED = 500;
/** In the visible part of the drawing. Beyond it, only changed and selected relationships have captions. */
const EDGE_CAPTIONS_MAX = 40;
const NODE_CAPTIONS_MAX = 120;
/** Among at least 50 visible nodes, the captions of so many of the best-connected ones may cover other nodes. */
const HUBS = 10;
/** With more elements, lines stay thin when the user zooms out: they would fill the drawing, and take long to restyle. */
const MAGNIFIED_MAX = 5000;
/** Above any number of relationships. */
const CHANGED_RANK = 1e6;
const SIDES = { below: [0, 1], above: [0, -1], right: [1, 0], left: [-1, 0] } as const;

type Box = Point & { width: number; height: number };

const overlap = (a: Box, b: Box) =>
    2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;

export interface Listener {
    select: (id: string | null) => void;
    expand: (id: string) => void;
    pin: (id: string) => void;
}

function cut(text: string): string {
    const letters = [...text.replace(/\s+/g, " ")];
    return letters.length > CAPTION_MAX ? `${letters.slice(0, CAPTION_MAX - 1).join("")}…` : letters.join("");
}

/** The widest sector around a node without a relationship or its caption, in radians clockwise from the top. */
function freeSector(id: string, items: Item[], positions: Map<string, Point>): { from: number; width: number } {
    const { x, y } = positions.get(id)!;
    const others = items.flatMap(({ ends }) => (ends?.includes(id) ? ends.filter((end) => end !== id) : []));
    const taken = others.map((end) => Math.atan2(positions.get(end)!.x - x, y - positions.get(end)!.y));
    const angles = [-Math.PI, ...taken.sort((a, b) => a - b), Math.PI];
    return angles
        .slice(1)
        .map((to, index) => ({ from: angles[index]!, width: to - angles[index]! }))
        .reduce((a, b) => (b.width > a.width ? b : a));
}

function definitions(items: Item[], positions: Map<string, Point>): ElementDefinition[] {
    const bundles = Map.groupBy(items, pair);
    const edges = items.filter((each) => each.ends).length;
    const isDense = items.length > CROWDED / 3 && edges > 2 * (items.length - edges);
    return items.map((item) => {
        const { id, ends, caption, state, changed, size = 1 } = item;
        const classes = [item.hue, state, ...(isDense ? ["dense"] : [])];
        if (!ends) {
            return {
                classes,
                data: {
                    id,
                    caption,
                    size,
                    label: [caption, changed.map((name) => `~${name}`).join(" ")].filter(Boolean).map(cut).join("\n"),
                },
            };
        }
        const [source, target] = ends;
        const bundle = bundles.get(pair(item))!;
        const { from, width } =
            source === target && items.length <= CROWDED
                ? freeSector(source, items, positions)
                : { from: -2, width: 4 };
        const turn = from + (width * (bundle.indexOf(item) + 1)) / (bundle.length + 1);
        // a large bundle is no wider than one of ten
        const step = source === target ? 56 : Math.min(34, 340 / bundle.length);
        // without brackets, the sign would look like that of a number
        const label = (state === "same" ? "" : `[${signs[state]}] `) + cut(caption);
        return { classes, data: { id, caption, size, source, target, label, step, turn: `${turn.toFixed(2)}rad` } };
    });
}

export class Scene {
    private readonly cy: Core;
    private readonly positions = new Map<string, Point>();
    /** The coordinates from which positions were computed. */
    private readonly places = new Map<string, string | undefined>();
    /** Whether the user has moved the view, which then stays as it is when the canvas is resized. */
    private isMoved = false;
    private fitted = "";
    private timer = 0;

    constructor(container: HTMLElement, listener: Listener) {
        const cy = cytoscape({
            container,
            style: stylesheet(),
            minZoom: 0.01,
            maxZoom: 4,
            autounselectify: true,
            boxSelectionEnabled: false,
            textureOnViewport: true,
        });
        this.cy = cy;
        cy.on("onetap", ({ target }) => listener.select(target === cy ? null : target.id()));
        cy.on("dbltap", "node", ({ target }) => listener.expand(target.id()));
        cy.on("dragfree", "node", ({ target }) => {
            this.positions.set(target.id(), { ...target.position() });
            listener.pin(target.id());
        });
        cy.on("mouseover mouseout", "*", ({ type, target }) => {
            // a changed attribute of the container itself would draw everything again
            const layers = container.firstElementChild as HTMLElement;
            layers.style.cursor = type === "mouseover" ? "pointer" : "";
            layers.title = type === "mouseover" ? target.data("caption") : "";
        });
        cy.on("dragpan scrollzoom pinchzoom", () => (this.isMoved = true));
        // the event also follows each change of an attribute of the container
        cy.on("resize", () => this.isMoved || this.fitted === `${cy.width()} ${cy.height()}` || this.fit());
        // new captions draw everything again, so they wait for the end of a drag
        let isPressed = false;
        cy.on("tapstart tapend", ({ type }) => void (isPressed = type === "tapstart"));
        cy.on("viewport tapend", () => {
            clearTimeout(this.timer);
            this.timer = setTimeout(() => isPressed || this.chooseCaptions(), 120);
        });
    }

    /** Makes the next {@link show} place all other nodes again. */
    keepOnly(pinned: ReadonlySet<string>): void {
        this.positions.forEach((_, id) => pinned.has(id) || this.positions.delete(id));
    }

    /** @param items nodes first, and only relationships between them */
    async show(items: Item[], kind: Layout, signal: AbortSignal): Promise<void> {
        const { cy } = this;
        const ids = new Set(items.map((each) => each.id));
        if (this.positions.size > POSITIONS_MAX) {
            this.keepOnly(ids);
        }
        const grows = items.some(({ id }) => !cy.hasElementWithId(id));
        const moves = await this.arrange(items, kind, signal);
        await Promise.all(["12px Inter", "12px 'JetBrains Mono'"].map((font) => document.fonts.load(font)));
        signal.throwIfAborted();
        cy.remove(cy.elements().filter((each) => !ids.has(each.id())));
        const all = definitions(items, this.positions);
        for (let first = 0; first < all.length; first += BATCH) {
            cy.batch(() => this.put(all.slice(first, first + BATCH)));
            await new Promise((resolve) => setTimeout(resolve));
            signal.throwIfAborted();
        }
        cy.resize();
        if (moves || (grows && !this.isMoved)) {
            this.fit();
        }
    }

    private put(batch: ElementDefinition[]): void {
        const added: ElementDefinition[] = [];
        for (const each of batch) {
            const known = this.cy.getElementById(each.data.id!);
            const at = this.positions.get(each.data.id!);
            const placed = { ...each, ...(at && { position: { ...at } }) };
            if (known.empty()) {
                added.push(placed);
            } else if (known.scratch("shown") !== JSON.stringify(placed)) {
                known.json(placed);
                known.scratch("shown", JSON.stringify(placed));
            }
        }
        this.cy.add(added.map((each) => ({ ...each, scratch: { shown: JSON.stringify(each) } })));
    }

    /** Places the nodes that have no position, and returns whether there were any. */
    private async arrange(items: Item[], kind: Layout, signal: AbortSignal): Promise<boolean> {
        const nodes = items.filter((each) => !each.ends).map((each) => each.id);
        const places = items.slice(0, nodes.length).map((each) => each.place);
        // the scale of a map depends on all of its nodes
        const remaps = kind === "map" && nodes.some((id, i) => this.places.get(id) !== JSON.stringify(places[i]));
        const isPinned = (id: string) => this.cy.getElementById(id).data("pinned");
        const fixed = nodes.map((id) => (remaps && !isPinned(id) ? undefined : this.positions.get(id)));
        if (fixed.every(Boolean)) {
            return false;
        }
        const indexes = new Map(nodes.map((id, index) => [id, index]));
        const links = items.flatMap(({ ends }) =>
            ends && ends[0] !== ends[1] ? [ends.map((id) => indexes.get(id)) as [number, number]] : [],
        );
        const degrees = Map.groupBy(links.flat(), (index) => index);
        // in a larger drawing, only the captions of changes and hubs can have room
        const letters = items
            .slice(0, nodes.length)
            .map(({ caption, state }, index) =>
                nodes.length > 20 && (state !== "same" || (degrees.get(index) ?? []).length > 8)
                    ? cut(caption).length
                    : 0,
            );
        const aspect = this.cy.width() / Math.max(1, this.cy.height());
        // layers cannot grow around nodes that stay
        const stays = nodes.some((id, index) => fixed[index] && !isPinned(id));
        const worker = new Worker(workerScript("layout"), { type: "module" });
        const placed = await new Promise<Point[]>((resolve, reject) => {
            worker.onmessage = ({ data }) => resolve(data);
            worker.onerror = () => reject(new Error("Cannot compute the layout. The table has the same rows."));
            signal.addEventListener("abort", reject);
            worker.postMessage({
                kind: stays && kind === "hierarchy" ? "force" : kind,
                fixed,
                places,
                links,
                aspect,
                letters,
            } satisfies LayoutRequest);
        }).finally(() => worker.terminate());
        if (kind === "map") {
            this.places.clear();
            nodes.forEach((id, index) => this.places.set(id, JSON.stringify(places[index])));
        }
        nodes.forEach((id, index) => this.positions.set(id, fixed[index] ?? placed[index]!));
        return true;
    }

    mark(selected: string | null | undefined, pinned: ReadonlySet<string>): void {
        const { cy } = this;
        cy.batch(() => {
            cy.$(".selected, .near").removeClass("selected near");
            cy.getElementById(selected ?? "")
                .addClass("selected")
                .connectedEdges()
                .addClass("near");
            cy.$("[?pinned]").data("pinned", false);
            pinned.forEach((id) => cy.getElementById(id).data("pinned", true));
        });
        this.chooseCaptions();
    }

    /** Keeps nodes and lines visible at a low zoom. The factors grow in steps, because each change restyles everything. */
    private magnify(): void {
        const { cy } = this;
        const factor = (pixels: number, normal: number) =>
            cy.elements().length > MAGNIFIED_MAX
                ? 1
                : 1.5 ** Math.max(0, Math.round(Math.log(pixels / normal / cy.zoom()) / Math.log(1.5)));
        const [node, line] = [
            factor(cy.nodes().length > CROWDED ? 3.5 : 7, NODE_SIZE),
            factor(cy.$(".dense").empty() ? 1.3 : 0.6, 1.5),
        ];
        cy.batch(() =>
            cy.elements().forEach((each) => {
                const scale = each.data("size") * (each.isNode() ? node : line);
                if (scale !== (each.data("scale") ?? 1)) {
                    each.data("scale", scale);
                }
            }),
        );
    }

    /** Keeps captions readable at any zoom. Where two would overlap, the more important element keeps its own. */
    private chooseCaptions(): void {
        const { cy } = this;
        this.magnify();
        const { x1, x2, y1, y2 } = cy.extent();
        const isVisible = ({ x, y }: Point) => x > x1 && x < x2 && y > y1 && y < y2;
        const font = Math.max(FONT_SIZE, Math.round((cy.zoom() > 0.25 ? 9.5 : 11) / cy.zoom()));
        const fonts = new Map<string, number>();
        const sides = new Map<string, string>();
        const nodes = cy
            .nodes()
            .filter((node) => isVisible(node.position()))
            .nodes();
        const rank = (node: NodeSingular) =>
            node.hasClass("selected")
                ? 2 * CHANGED_RANK
                : node.degree(false) + (node.hasClass("same") ? 0 : CHANGED_RANK);
        const ranked = nodes
            .map((node) => ({
                node,
                rank: rank(node),
                ...node.position(),
                width: diameter(node) + 12,
                height: diameter(node) + 12,
            }))
            .sort((a, b) => b.rank - a.rank);
        const taken: Box[] = [];
        const isFree = (box: Box) => !taken.some((other) => overlap(box, other));
        for (const [index, own] of ranked.slice(0, CROWDED).entries()) {
            if (fonts.size === (nodes.length > CROWDED ? NODE_CAPTIONS_MAX / 4 : NODE_CAPTIONS_MAX)) {
                break;
            }
            const lines: string[] = own.node.data("label").split("\n");
            const width = 0.58 * font * Math.max(...lines.map((each) => each.length + 1));
            const height = 1.1 * font * lines.length + 6;
            const mayCover = nodes.length >= 50 && index < HUBS && own.node.hasClass("same");
            const [best] = Object.entries(SIDES)
                .map(([side, [dx, dy]]) => {
                    const box = {
                        x: own.x + (dx * (own.width + width)) / 2,
                        y: own.y + (dy * (own.height + height - 6)) / 2,
                        width,
                        height,
                    };
                    const covered = ranked.filter((other) => other !== own && overlap(box, other));
                    return { side, box, cost: covered.reduce((sum, other) => sum + 1 + other.rank, 0) };
                })
                .filter(({ box, cost }) => cost < (mayCover ? CHANGED_RANK : 1) && isFree(box))
                .filter(({ box }) => box.x - width / 2 > x1 && box.x + width / 2 < x2)
                .sort((a, b) => a.cost - b.cost);
            // a node with a caption is drawn on top, and would hide that of a hub
            if (best && isFree({ ...own, width: own.width / 2, height: own.height / 2 })) {
                taken.push(best.box);
                fonts.set(own.node.id(), font);
                sides.set(own.node.id(), best.side);
            }
        }
        taken.push(...ranked);
        const edges = nodes.connectedEdges();
        for (const group of cy.zoom() < 0.6 ? [] : [edges, edges.not(".same"), edges.filter(".near")]) {
            if (group.length <= EDGE_CAPTIONS_MAX) {
                group
                    .filter((edge) => isFree({ ...edge.midpoint(), width: font, height: font / 2 }))
                    .forEach((edge) => void fonts.set(edge.id(), 0.8 * font));
            }
        }
        cy.$(".selected").forEach((each) => void fonts.set(each.id(), font));
        cy.batch(() =>
            cy.elements().forEach((each) => {
                const size = fonts.get(each.id()) ?? 0;
                const side = sides.get(each.id());
                if (size !== (each.data("font") ?? 0) || side !== each.data("side")) {
                    each.data({ font: size, side });
                }
            }),
        );
    }

    fit(): void {
        const { cy } = this;
        const { x1, y1, w, h } = (cy.elements().length > CROWDED ? cy.nodes() : cy.elements()).boundingBox({
            includeLabels: false,
            includeUnderlays: false,
        });
        // the margins are for captions, whose size does not depend on the zoom
        const zoom = Math.max(cy.minZoom(), Math.min(1.25, (cy.width() - 130) / w, (cy.height() - 64) / h));
        const pan = { x: cy.width() / 2 - zoom * (x1 + w / 2), y: cy.height() / 2 - 10 - zoom * (y1 + h / 2) };
        cy.viewport({ zoom, pan });
        this.fitted = `${cy.width()} ${cy.height()}`;
        this.isMoved = false;
    }

    zoom(factor: number): void {
        const { cy } = this;
        cy.zoom({ level: cy.zoom() * factor, renderedPosition: { x: cy.width() / 2, y: cy.height() / 2 } });
        this.isMoved = true;
    }

    centre(id: string): void {
        this.cy.zoom(Math.max(1, this.cy.zoom())).center(this.cy.getElementById(id));
        this.isMoved = true;
    }

    /** The visible part. */
    image(scale: number): Promise<Blob> {
        return this.cy.png({ output: "blob-promise", bg: colour("ground"), scale });
    }

    recolour(): void {
        this.cy.style(stylesheet());
    }

    close(): void {
        clearTimeout(this.timer);
        this.cy.destroy();
    }
}
