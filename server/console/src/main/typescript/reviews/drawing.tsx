/** Draws changed rows with their neighbours.  */
import { type ReactNode, useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { ChevronRight, X } from "lucide-react";
import type { Change, Schema } from "hedgerow-client/api";
import { useSchema } from "../base/data";
import { count } from "../base/format";
import { Loaded } from "../base/parts";
import { go } from "../base/place";
import { keyText } from "../base/values";
import { Dialog } from "../dialog";
import { Drawing, States } from "../drawing/items";
import { type Neighbourhood, neighbourhood } from "./neighbourhood";

/** A click on a node opens its page. */
function Picture({ of, graph, branches, legend }: { of: Neighbourhood; graph: string; legend?: ReactNode } & Shown) {
    const open = (id: string | null) => {
        const node = of.items.find((each) => each.id === id);
        if (node?.key !== undefined) {
            const at = node.state === "removed" ? branches.into : branches.from;
            go({ view: "node", graph, type: node.type, key: keyText(node.key), at });
        }
    };
    // the positions of one change mean nothing for the next
    return <Drawing key={of.items.map((each) => each.id).join()} items={of.items} onSelect={open} legend={legend} />;
}

interface Shown {
    branches: { from: string; into: string };
    /** Of the branch. */
    schema: Schema;
}

/** @param total the number of all changes, of which these are the first */
export function ChangeDrawing({
    graph,
    review,
    version,
    target,
    changes,
    total,
    onClose,
    ...shown
}: Shown & {
    graph: string;
    review: string;
    version: string;
    /** The schema of the target branch. */
    target: Schema;
    changes: Change[];
    total: number;
    onClose: () => void;
}) {
    const found = useQuery({
        queryKey: ["neighbourhood", graph, review, version, changes],
        queryFn: ({ signal }) => neighbourhood(graph, review, [shown.schema, target], changes, signal),
        placeholderData: undefined,
    });
    const partial = found.data?.partial || changes.length < total;
    return (
        <Dialog label="Changes in the graph" className="change-drawing" onClose={onClose}>
            <header>
                <h2>Changes in the graph</h2>

                <span className="space" />
                <button type="button" className="icon" aria-label="Close" title="Close (Esc)" onClick={onClose}>
                    <X />
                </button>
            </header>
            <Loaded of={found}>
                {(data) => <Picture of={data} legend={<States items={data.items} />} graph={graph} {...shown} />}
            </Loaded>
            {partial && (
                <p className="muted">
                    {changes.length < total
                        ? `These are the first ${count(changes.length)} of ${count(total)} changes. `
                        : "These rows have more neighbours than the drawing. "}
                    Press G on a row to draw only its neighbourhood.
                </p>
            )}
        </Dialog>
    );
}

/** The neighbourhood of one change after the other, beside the review. */
export function DrawingCard({
    graph,
    review,
    version,
    changes,
    ...shown
}: Shown & { graph: string; review: string; version: string; changes: Change[] }) {
    const [turned, setTurned] = useState(0);
    const target = useSchema(graph, shown.branches.into).data;
    const index = turned % Math.max(1, changes.length);
    const one = changes.slice(index, index + 1);
    const found = useQuery({
        queryKey: ["neighbourhood", graph, review, version, one],
        queryFn: ({ signal }) => neighbourhood(graph, review, [shown.schema, target!], one, signal),
        enabled: target !== undefined && one.length > 0,
    });
    return (
        found.data &&
        one.length > 0 && (
            <section className="card change-drawing small-drawing" aria-label="One change in the graph">
                <header>
                    <b>
                        Change {index + 1} of {count(changes.length)}
                    </b>
                    <span className="space" />
                    <button
                        type="button"
                        className="icon"
                        aria-label="Next change"
                        onClick={() => setTurned(index + 1)}
                    >
                        <ChevronRight />
                    </button>
                </header>
                <Picture of={found.data} graph={graph} {...shown} />
            </section>
        )
    );
}
