/** Deletes a graph, after naming what goes with it. */
import { Trash2 } from "lucide-react";
import type { Graph } from "hedgerow-client/api";
import { graphPath, useBranches, useCaller } from "../base/data";
import { plural } from "../base/format";
import { go } from "../base/place";
import { write } from "../base/write";
import { Confirm } from "../form";

function Loss({ graph: { name, counts = {} } }: { graph: Graph }) {
    const branches = useBranches(name).data?.branches.length;
    const rows = Object.values(counts).reduce((sum, each) => sum + each, 0);
    return (
        <p>
            {name} has {plural(rows, "row")} on main
            {branches !== undefined && `, and ${plural(branches, "branch", "branches")}`}. Its readers lose it at once,
            with its history and reviews. For seven days, Backups can undelete it.
        </p>
    );
}

export function DeleteGraph({ graph }: { graph: Graph }) {
    // by its id, because another graph can take its name meanwhile
    const remove = () => write("DELETE", graphPath(graph.id)).then(() => go({ view: "graphs" }));
    return (
        useCaller().data?.right === "administer" && (
            <div className="row section-head">
                <Confirm
                    label={
                        <>
                            <Trash2 /> Delete the graph
                        </>
                    }
                    title={`Delete ${graph.name}?`}
                    submit="Delete"
                    onSubmit={remove}
                >
                    <Loss graph={graph} />
                </Confirm>
            </div>
        )
    );
}
