/** What files that describe a graph become. There is nothing to decide. */
import type { ProposedGraph } from "hedgerow-client/api";
import { count, plural } from "../base/format";
import { Chip } from "../base/parts";

const SHOWN = 30;

function Counts({ title, counts }: { title: string; counts: Record<string, number> }) {
    const all = Object.entries(counts).toSorted(([, a], [, b]) => b - a);
    return (
        all.length > 0 && (
            <p>
                <b>{title}</b>
                {all.slice(0, SHOWN).map(([name, number]) => (
                    <Chip key={name}>
                        {name} {count(number)}
                    </Chip>
                ))}
                {all.length > SHOWN && <span className="muted">and {count(all.length - SHOWN)} more</span>}
            </p>
        )
    );
}

export function GraphCard({ graph }: { graph: ProposedGraph }) {
    return (
        <section className="card import-graph" aria-label="The graph of the files">
            <h2>
                {plural(graph.nodes, "node")} and {plural(graph.relationships, "relationship")}
            </h2>
            <p className="muted">
                Read as {graph.format}. It goes into an open graph, which takes any labels and properties.
            </p>
            <Counts title="Labels" counts={graph.labels} />
            <Counts title="Types" counts={graph.types} />
            {graph.notes.map((note) => (
                <p key={note}>{note}</p>
            ))}
        </section>
    );
}
