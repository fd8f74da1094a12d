/** What queries and reviews pass to the renderer, which loads after the page. */
import { type ComponentProps, type ReactNode, Suspense, lazy } from "react";
import { count, plural } from "../base/format";
import { Placeholder } from "../base/parts";
import type { Point } from "./layout";

export type State = "added" | "changed" | "removed" | "same";

export const signs: Record<State, string> = { added: "+", changed: "~", removed: "−", same: "" };

/** The colours of numbers, from low to high. */
export const RAMP = ["ramp-0", "ramp-1", "ramp-2", "ramp-3", "ramp-4"];

/** A node or a relationship. */
export interface Item {
    id: string;
    type: string;
    caption: string;
    /** The name of a colour in the style sheet. */
    hue: string;
    /** A factor of the normal diameter or line width. */
    size?: number | undefined;
    /** The coordinates of a node, in any unit. */
    place?: Point | undefined;
    state: State;
    /** The names of the properties that have changed. */
    changed: string[];
    /** The ids of a relationship's source and target. */
    ends?: [string, string];
}

/** Equal for all relationships between the same two nodes. */
export const pair = (item: Item) => JSON.stringify(item.ends?.toSorted());

export function sizeOf(items: Item[]): string {
    const edges = items.filter((each) => each.ends).length;
    return `${plural(items.length - edges, "node")}, ${plural(edges, "relationship")}`;
}

const View = lazy(() => import("./view"));

export function Drawing(options: ComponentProps<typeof View>) {
    const waiting = (
        <div className="drawing">
            <Placeholder />
        </div>
    );
    return (
        <Suspense fallback={waiting}>
            <View {...options} />
        </Suspense>
    );
}

/** A button of the drawing's bar. It is disabled without `run`, and a toggle with `on`. */
export function Tool({ name, icon, on, run }: { name: string; icon: ReactNode; on?: boolean; run: Run }) {
    const state = { disabled: !run, "aria-pressed": on, "aria-label": name, title: name };
    return (
        <button type="button" className="icon" {...state} onClick={run || undefined}>
            {icon}
        </button>
    );
}

type Run = (() => unknown) | false | "" | undefined;

/** The legend of changes, with their numbers. */
export const States = ({ items }: { items: Item[] }) =>
    (["added", "changed", "removed"] as const).map((state) => (
        <span key={state} className={state}>
            {signs[state]} {count(items.filter((each) => each.state === state).length)} {state}
        </span>
    ));
