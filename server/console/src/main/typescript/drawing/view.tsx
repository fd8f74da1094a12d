/** The drawing of a query result or a review, with its tools. */
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { EyeOff, ImageDown, MapPinned, Minus, Network, Pin, Plus, Scan, Search, Waypoints } from "lucide-react";
import { plural } from "../base/format";
import { Button, Failure } from "../base/parts";
import { PickerButton } from "../base/picker";
import { onTheme } from "../base/theme";
import { save } from "../query/export";
import { type Item, Tool, pair, signs, sizeOf } from "./items";
import type { Layout } from "./layout";
import { withLegend } from "./image";
import { Scene } from "./scene";

const NODES_MAX = 2000;
const EDGES_MAX = 5000;
/** Between two nodes. The renderer needs quadratic time for them. */
const PARALLEL_MAX = 20;
/** Nodes and relationships together. The time for minimizing crossings grows much faster than their number. */
const HIERARCHY_MAX = 1000;
/** The key under which the browser remembers that the user has turned placing by coordinates off. */
const IMAGE_SCALE = 2;
const NO_MAP = "hedgerow:no-map";

interface Options {
    items: Item[];
    /** Absent if the drawing has no selection. */
    selected?: string | null;
    onSelect: (id: string | null) => void;
    onExpand?: (id: string) => void;
    /** Without a legend, the drawing is a thumbnail and has no tools. */
    legend?: ReactNode;
    tools?: ReactNode;
    notes?: ReactNode;
}

/** The first nodes, and the first relationships between them. Changes come before everything else. */
function limited(items: Item[]): Item[] {
    const changed = new Set(items.flatMap(({ id, state, ends = [] }) => (state === "same" ? [] : [id, ...ends])));
    const ordered = items.toSorted((a, b) => Number(changed.has(b.id)) - Number(changed.has(a.id)));
    const nodes = ordered.filter((each) => !each.ends).slice(0, NODES_MAX);
    const ids = new Set(nodes.map((each) => each.id));
    const edges = ordered.filter(({ ends }) => ends?.every((id) => ids.has(id)));
    const kept = new Set([...Map.groupBy(edges, pair).values()].flatMap((bundle) => bundle.slice(0, PARALLEL_MAX)));
    return [...nodes, ...edges.filter((each) => kept.has(each)).slice(0, EDGES_MAX)];
}

/** The elements as a list, which is also the way to them for a keyboard or a screen reader. */
function Finder({ items, choose }: { items: Item[]; choose: (id: string) => void }) {
    const captions = new Map(items.map(({ id, caption }) => [id, caption]));
    const choices = items.map(({ id, type, caption, state, changed, ends }) => {
        const name = [...new Set([type, caption]), ends?.map((end) => `\u2068${captions.get(end)}\u2069`).join(" → ")];
        const text = [signs[state], ...name].filter(Boolean).join(" ");
        return { id, text, hint: state !== "same" && `${state} ${changed.join(", ")}`, run: () => choose(id) };
    });
    return (
        <PickerButton label="Find in the drawing" placeholder="Caption or type" className="icon" choices={choices}>
            <Search />
        </PickerButton>
    );
}

export default function View(options: Options) {
    const { items, selected, onSelect, legend, tools, notes } = options;
    const container = useRef<HTMLDivElement>(null);
    const legendBox = useRef<HTMLDivElement>(null);
    const scene = useRef<Scene>(null!);
    const latest = useRef(options);
    latest.current = options;
    const [layout, setLayout] = useState<{ kind: Layout }>({ kind: localStorage.getItem(NO_MAP) ? "force" : "map" });
    const [hidden, setHidden] = useState(new Set<string>());
    const [pinned, setPinned] = useState(new Set<string>());
    const [done, setDone] = useState<{ shown: Item[]; layout: object; error?: Error }>();
    const wanted = useMemo(
        () => items.filter(({ id, ends = [] }) => ![id, ...ends].some((each) => hidden.has(each))),
        [items, hidden],
    );
    const shown = useMemo(() => limited(wanted), [wanted]);
    const isBusy = done?.shown !== shown || done.layout !== layout;
    const isLarge = shown.length > HIERARCHY_MAX;
    const nodes = shown.filter((each) => !each.ends);
    const unplaced = nodes.filter((each) => !each.place).length;
    const canMap = nodes.length - unplaced >= Math.max(2, unplaced);
    const isMap = canMap && layout.kind === "map";

    useEffect(() => {
        const created = new Scene(container.current!, {
            select: (id) => latest.current.onSelect(id),
            expand: (id) => latest.current.onExpand?.(id),
            pin: (id) => setPinned((before) => new Set(before).add(id)),
        });
        scene.current = created;
        const stop = onTheme(() => created.recolour());
        return () => {
            stop();
            created.close();
        };
    }, []);
    useEffect(() => {
        const control = new AbortController();
        const kind = isMap ? "map" : layout.kind === "hierarchy" && !isLarge ? "hierarchy" : "force";
        scene.current.show(shown, kind, control.signal).then(
            () => setDone({ shown, layout }),
            (error: Error) => control.signal.aborted || setDone({ shown, layout, error }),
        );
        return () => control.abort();
    }, [shown, layout]);
    useLayoutEffect(() => done && scene.current.mark(selected, pinned), [done, selected, pinned]);

    const arrange = (kind: Layout) => {
        scene.current.keepOnly(pinned);
        setLayout({ kind });
    };
    const toggleMap = () => {
        localStorage.setItem(NO_MAP, isMap ? "true" : "");
        arrange(isMap ? "force" : "map");
    };
    const find = (id: string) => {
        scene.current.centre(id);
        latest.current.onSelect(id);
    };
    const finder = useMemo(() => <Finder items={shown} choose={find} />, [shown]);
    const node = shown.find(({ id, ends }) => id === selected && !ends)?.id;
    const pin = () => setPinned(pinned.symmetricDifference(new Set([node!])));
    const hide = () => {
        setHidden(new Set(hidden).add(node!));
        onSelect(null);
    };
    const download = async () => {
        const image = await scene.current.image(IMAGE_SCALE);
        save(await withLegend(image, IMAGE_SCALE, legendBox.current!), "graph.png");
    };
    return (
        <div className="drawing">
            {legend && (
                <div className="drawing-bar">
                    <div ref={legendBox} className="legend">
                        {legend}
                    </div>
                    {finder}
                    {selected !== undefined && (
                        <>
                            <Tool name="Pin the node" icon={<Pin />} on={pinned.has(node!)} run={node && pin} />
                            <Tool name="Hide the node" icon={<EyeOff />} run={node && hide} />
                        </>
                    )}
                    {canMap && <Tool name="Place by coordinates" icon={<MapPinned />} on={isMap} run={toggleMap} />}
                    <Tool name="Force-directed layout" icon={<Waypoints />} run={() => arrange("force")} />
                    <Tool
                        name={`Hierarchical layout${isLarge ? `, for up to ${plural(HIERARCHY_MAX, "element")}` : ""}`}
                        icon={<Network />}
                        run={!isLarge && (() => arrange("hierarchy"))}
                    />
                    <Tool name="Zoom in" icon={<Plus />} run={() => scene.current.zoom(1.5)} />
                    <Tool name="Zoom out" icon={<Minus />} run={() => scene.current.zoom(1 / 1.5)} />
                    <Tool name="Show all" icon={<Scan />} run={() => scene.current.fit()} />
                    <Tool name="Save as an image" icon={<ImageDown />} run={download} />
                    {tools}
                </div>
            )}
            <div ref={container} className="canvas" role="img" aria-label={sizeOf(shown)} aria-busy={isBusy} />
            <div className="drawing-notes" aria-live="polite">
                {done?.error && <Failure error={done.error} />}
                {shown.length < wanted.length && (
                    <p>
                        Only {sizeOf(shown)} are drawn, of {sizeOf(wanted)}.
                    </p>
                )}
                {isMap && unplaced > 0 && <p>Placed without coordinates: {plural(unplaced, "node")}.</p>}
                {notes}
                {hidden.size > 0 && (
                    <Button small onClick={() => setHidden(new Set())}>
                        Show {plural(hidden.size, "hidden node")}
                    </Button>
                )}
            </div>
        </div>
    );
}
