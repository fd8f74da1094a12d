/** The look of nodes and relationships. Signs, rings and dashes repeat what the colours of a change say. */
import type { Css, EdgeSingular, NodeSingular, StylesheetJson } from "cytoscape";
import { colour } from "../base/theme";
import { HUES } from "../base/values";
import { RAMP } from "./items";

/** In pixels at a zoom of 1. */
export const NODE_SIZE = 28;
export const FONT_SIZE = 12;

const MARKS = {
    added: { path: "M8 14h12M14 8v12", line: "solid", shape: "round-rectangle" },
    changed: { path: "M7 16q3.5-7 7-2t7-2", line: "dotted", shape: "round-diamond" },
    removed: { path: "M8 14h12", line: "dashed", shape: "ellipse" },
} as const;

const icon = (path: string, stroke: string) =>
    `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" width="112" height="112" viewBox="0 0 28 28"><path d="${path}" fill="none" stroke="${stroke}" stroke-width="2.5"/></svg>`)}`;

export const diameter = (node: NodeSingular): number => NODE_SIZE * (node.data("scale") || 1);

const rule = (selector: string, style: Css.Node | Css.Edge) => ({ selector, style });
const line = (name: string) => ({
    "line-color": colour(name),
    "target-arrow-color": colour(name),
    color: colour(name),
});

/** The styles in the colours of the current theme. */
export function stylesheet(): StylesheetJson {
    const ground = colour("ground");
    return [
        rule("node", {
            width: NODE_SIZE,
            height: NODE_SIZE,
            color: colour("ink"),
            "font-family": "Inter, sans-serif",
            "text-valign": "bottom",
            "text-margin-y": 5,
            "text-wrap": "wrap",
            "outline-offset": 3,
        }),
        rule("edge", {
            width: 1.5,
            "curve-style": "bezier",
            "control-point-step-size": (edge) => edge.data("step"),
            "loop-direction": "data(turn)",
            "loop-sweep": "40deg",
            "target-arrow-shape": "triangle",
            "arrow-scale": 1.1,
            "font-family": "JetBrains Mono, monospace",
            "text-rotation": "autorotate",
            "line-opacity": 0.7,
        } as Css.Edge),
        rule(".dense.same", { "line-opacity": 0.35 }),
        rule("[?font]", {
            label: "data(label)",
            "font-size": "data(font)",
            "text-events": "yes",
            "z-index": 1,
            "text-background-color": ground,
            "text-background-opacity": 0.9,
        }),
        // a background would hide the arrowheads below a node
        rule(`node[font <= ${2 * FONT_SIZE}]`, {
            "text-background-opacity": 0,
            "text-outline-color": ground,
            "text-outline-width": 2,
        }),
        ...[...HUES, ...RAMP].flatMap((hue) => [
            rule(`node.${hue}`, { "background-color": colour(hue) }),
            rule(`edge.${hue}`, line(hue)),
        ]),
        ...Object.entries(MARKS).flatMap(([state, mark]) => [
            rule(`node.${state}`, {
                shape: mark.shape,
                "background-image": icon(mark.path, state === "removed" ? colour(state) : ground),
                "background-fit": "contain",
                "outline-width": 2.5,
                "outline-color": colour(state),
                "text-margin-y": 8,
            }),
            rule(`edge.${state}`, { ...line(state), width: 2.5, "line-style": mark.line, "line-opacity": 1 }),
        ]),
        rule("node.removed", { "background-opacity": 0.15, "outline-style": "dashed" }),
        rule("node[?pinned]", { "border-width": 3, "border-color": colour("ink") }),
        rule("edge.near", { "line-opacity": 1, width: 2.5 }),
        rule("node[?scale]", { width: diameter, height: diameter }),
        rule("edge[?scale]", {
            width: (edge: EdgeSingular) =>
                edge.data("scale") * (edge.hasClass("same") && !edge.hasClass("near") ? 1.5 : 2.5),
        }),
        rule("node[side = 'above']", { "text-valign": "top", "text-margin-y": -6 }),
        rule("node[side = 'right'], node[side = 'left']", { "text-valign": "center", "text-margin-y": 0 }),
        rule("node[side = 'right']", { "text-halign": "right", "text-margin-x": 8 }),
        rule("node[side = 'left']", { "text-halign": "left", "text-margin-x": -8 }),
        rule(".selected", { "underlay-color": colour("link"), "underlay-opacity": 0.3, "underlay-padding": 7 }),
    ];
}
