/** The drawing of a result. It loads after the page. */
import { useEffect, useRef, useState } from "react";
import { Maximize, Minus, Plus } from "lucide-react";
import { count, plural } from "../base/format";
import { TypeName } from "../base/parts";
import { onTheme } from "../base/theme";
import type { DrawnGraph } from "./graph";
import { Scene } from "./scene";

interface DrawingOptions {
    graph: DrawnGraph;
    selected: string | null;
    onSelect: (id: string | null) => void;
    onExpand: (id: string) => void;
}

/** How many nodes each type has. */
function legend(graph: DrawnGraph): [string, { hue: string; nodes: number }][] {
    const types = new Map<string, { hue: string; nodes: number }>();
    for (const { node, hue } of graph.nodes.values()) {
        const known = types.get(node.type) ?? { hue, nodes: 0 };
        known.nodes++;
        types.set(node.type, known);
    }
    return [...types];
}

export default function Drawing(options: DrawingOptions) {
    const { graph, selected } = options;
    const container = useRef<HTMLDivElement>(null);
    const scene = useRef<Scene>(null);
    const latest = useRef(options);
    latest.current = options;
    const [failed, setFailed] = useState(false);

    useEffect(() => {
        let created: Scene;
        try {
            created = new Scene(
                container.current!,
                (id) => latest.current.onSelect(id),
                (id) => latest.current.onExpand(id),
            );
        } catch {
            setFailed(true);
            return undefined;
        }
        scene.current = created;
        const stop = onTheme(() => created.recolour());
        return () => {
            stop();
            scene.current = null;
            created.close();
        };
    }, []);
    useEffect(() => scene.current?.show(graph), [graph]);
    useEffect(() => scene.current?.select(selected), [graph, selected]);

    if (failed) {
        return (
            <p className="empty">
                This browser cannot draw graphs, because it has no WebGL. The table has the same rows.
            </p>
        );
    }
    const size = `${plural(graph.nodes.size, "node")}, ${plural(graph.edges.size, "relationship")}`;
    return (
        <div className="drawing">
            <div ref={container} className="canvas" role="img" aria-label={`${size}. The table has the same rows.`} />
            <div className="legend">
                {legend(graph).map(([type, { hue, nodes }]) => (
                    <span key={type} className="chip">
                        <TypeName hue={hue}>{type}</TypeName> {count(nodes)}
                    </span>
                ))}
            </div>
            <div className="zoom">
                <button type="button" aria-label="Zoom in" onClick={() => scene.current?.zoom("in")}>
                    <Plus />
                </button>
                <button type="button" aria-label="Zoom out" onClick={() => scene.current?.zoom("out")}>
                    <Minus />
                </button>
                <button type="button" aria-label="Show all" onClick={() => scene.current?.zoom("all")}>
                    <Maximize />
                </button>
            </div>
        </div>
    );
}
