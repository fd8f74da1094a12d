/** Changed rows, below their summary. */
import { type ReactNode, useEffect, useState } from "react";
import { Waypoints } from "lucide-react";
import type { Change, Counts } from "hedgerow-client/api";
import { count } from "../base/format";
import { useSchema } from "../base/data";
import { Button, TypeName } from "../base/parts";
import { hue } from "../base/values";
import { isSingleKey } from "../overlays";
import { ChangeDrawing } from "./drawing";
import { changedRows } from "./neighbourhood";
import { ChangeRow, type RowOptions } from "./row";

/** Calls the function when `G` is pressed outside a row, which has its own drawing. */
function useDrawingKey(draw: () => void): void {
    useEffect(() => {
        const press = (event: KeyboardEvent) => event.key === "g" && isSingleKey(event) && draw();
        window.addEventListener("keydown", press);
        return () => window.removeEventListener("keydown", press);
    });
}

export function ChangeSection({
    drawing,
    counts,
    implied = [],
    changes,
    type,
    setType,
    empty = "The merge changes no rows.",
    more,
    list,
    ...given
}: RowOptions & {
    /** The review whose changes can be drawn. */
    drawing?: { review: string; version: string; into: string };
    counts: Record<string, Counts>;
    /** The labels of `counts` whose rows are shown as parts of others. */
    implied?: string[];
    changes: Change[];
    type: string;
    setType: (type: string) => void;
    /** What is said if there are no changes. */
    empty?: string;
    more: ReactNode;
    /** Shows the changes in another form than one after the other. */
    list?: (options: RowOptions) => ReactNode;
}) {
    const { graph, from, schema } = given;
    const target = useSchema(graph, drawing?.into ?? from).data;
    const [drawn, setDrawn] = useState<Change[] | null>(null);
    const drawAll = () => drawing && changes.length > 0 && setDrawn(changes);
    useDrawingKey(drawAll);
    const options = { ...given, draw: drawing && ((change: Change) => setDrawn([change])) };
    const all = changedRows(type && counts[type] ? { [type]: counts[type] } : counts);
    return (
        <section id="changes">
            <h2>
                Changes <span className="space" />
                {Object.entries(counts)
                    .filter(([name]) => !implied.includes(name))
                    .map(([name, { inserted, updated, deleted }]) => (
                        <button
                            key={name}
                            type="button"
                            className="chip"
                            aria-pressed={name === type}
                            onClick={() => setType(name === type ? "" : name)}
                        >
                            {schema.nodes.some((each) => each.name === name.split(":")[0]) ? (
                                <TypeName hue={hue(schema, name.split(":")[0]!)}>{name}</TypeName>
                            ) : (
                                name
                            )}
                            {updated > 0 && <span className="changed">~{count(updated)}</span>}
                            {inserted > 0 && <span className="added">+{count(inserted)}</span>}
                            {deleted > 0 && <span className="removed">−{count(deleted)}</span>}
                        </button>
                    ))}
                {drawing && changes.length > 0 && (
                    <Button small onClick={drawAll}>
                        <Waypoints /> Draw <kbd>G</kbd>
                    </Button>
                )}
            </h2>
            <div className="changes">
                {list?.(options) ??
                    changes.map((each) => <ChangeRow key={each.view.id} change={each} options={options} />)}
                {all === 0 && empty && <p className="empty">{empty}</p>}
            </div>
            {more}
            {drawing && drawn && target && (
                <ChangeDrawing
                    graph={graph}
                    review={drawing.review}
                    version={drawing.version}
                    branches={{ from, into: drawing.into }}
                    schema={schema}
                    target={target}
                    changes={drawn}
                    total={drawn === changes ? all : drawn.length}
                    onClose={() => setDrawn(null)}
                />
            )}
        </section>
    );
}
