/** What the merge does to the checks and watched queries of the graph. */
import { useState } from "react";
import { CircleCheck, CircleX, Eye } from "lucide-react";
import type { Comparison, Json, Schema } from "hedgerow-client/api";
import { count, milliseconds, plural } from "../base/format";
import { Failure, Placeholder } from "../base/parts";
import { go } from "../base/place";
import { type NodeCell, keyText } from "../base/values";
import { Value } from "../query/cells";
import type { Comparisons } from "./data";

const ROWS = 5;

interface Line {
    sign: "+" | "−" | "~";
    row: Json[];
    before?: Json[];
}

const tones = { "+": "added", "−": "removed", "~": "changed" };

const lines = ({ added, removed, changed }: Comparison): Line[] => [
    ...added.map((row): Line => ({ sign: "+", row })),
    ...changed.map(({ from, to }): Line => ({ sign: "~", row: to, before: from })),
    ...removed.map((row): Line => ({ sign: "−", row })),
];

interface RowOptions {
    schema: Schema | undefined;
    onNode: (node: NodeCell, line: Line) => void;
}

function ChangedRow({ line, schema, onNode }: RowOptions & { line: Line }) {
    return (
        <div className="changed-row">
            <span className={`sign ${tones[line.sign]}`}>{line.sign}</span>
            {line.row.map((value, column) => {
                const before = line.before?.[column];
                const differs = before !== undefined && JSON.stringify(before) !== JSON.stringify(value);
                return (
                    <span key={column} className="ellipsis">
                        {differs && (
                            <span className="faint">
                                <Value value={before} schema={schema} /> →{" "}
                            </span>
                        )}
                        <Value value={value} schema={schema} onNode={(node) => onNode(node, line)} />
                    </span>
                );
            })}
        </div>
    );
}

function Outcome({ comparison }: { comparison: Comparison }) {
    const { inserted, updated, deleted } = comparison.counts;
    if (comparison.problem) {
        return <span className="removed">cannot run</span>;
    }
    if (inserted + updated + deleted === 0) {
        return <span className="faint">no change</span>;
    }
    if (comparison.kind === "check" && inserted + updated === 0) {
        return <span className="added">{plural(deleted, "row")} fixed</span>;
    }
    if (comparison.kind === "check" && deleted + updated === 0) {
        return <span className="removed">{plural(inserted, "new row")}</span>;
    }
    return (
        <span>
            {inserted > 0 && <span className="added">+{count(inserted)} </span>}
            {updated > 0 && <span className="changed">~{count(updated)} </span>}
            {deleted > 0 && <span className="removed">−{count(deleted)}</span>}
        </span>
    );
}

function ComparisonRow({ comparison, ...options }: RowOptions & { comparison: Comparison }) {
    const all = lines(comparison);
    const isCheck = comparison.kind === "check";
    const fails = isCheck && (comparison.toRows > 0 || comparison.problem !== undefined);
    const [open, setOpen] = useState(!isCheck || fails);
    const total = comparison.counts.inserted + comparison.counts.updated + comparison.counts.deleted;
    return (
        <div className={open && total > 0 ? "comparison open" : "comparison"}>
            <button type="button" aria-expanded={open} data-row onClick={() => setOpen(!open)}>
                {isCheck ? (
                    fails ? (
                        <CircleX className="removed" aria-label="fails" />
                    ) : (
                        <CircleCheck className="added" aria-label="passes" />
                    )
                ) : (
                    <Eye className="muted" aria-label="watched" />
                )}
                <b className="ellipsis">{comparison.query}</b>
                <span className="number muted">{count(comparison.fromRows)}</span>
                <span className={fails ? "number removed" : "number"}>{count(comparison.toRows)}</span>
                <Outcome comparison={comparison} />
            </button>
            {open && comparison.problem && <p className="removed">{String(comparison.problem.detail)}</p>}
            {open && all.slice(0, ROWS).map((line, index) => <ChangedRow key={index} line={line} {...options} />)}
            {open && total > ROWS && (
                <div className="changed-row faint">{count(total - Math.min(ROWS, all.length))} more rows</div>
            )}
        </div>
    );
}

export const hasComparisons = ({ done, running, error }: Comparisons): boolean => done.length > 0 || running || !!error;

export function EffectSections({
    graph,
    from,
    into,
    comparisons,
    schema,
}: {
    graph: string;
    from: string;
    into: string;
    comparisons: Comparisons;
    schema: Schema | undefined;
}) {
    const { done, running, error } = comparisons;
    if (!hasComparisons(comparisons)) {
        return null;
    }
    const checks = done.filter((each) => each.kind === "check");
    const watched = done.filter((each) => each.kind !== "check");
    const ms = done.reduce((sum, each) => sum + each.ms, 0);
    // the branch may have deleted the node of a row that disappears
    const onNode = ({ type, key }: NodeCell, { sign }: Line) =>
        go({ view: "node", graph, type, key: keyText(key), at: sign === "−" ? into : from });
    const table = (title: string, all: Comparison[]) => (
        <div className="comparisons">
            <div className="comparison-head" aria-hidden="true">
                <span />
                <span>{title}</span>
                <span>{into}</span>
                <span>merged</span>
                <span>effect</span>
            </div>
            {all.map((each) => (
                <ComparisonRow key={each.query} comparison={each} schema={schema} onNode={onNode} />
            ))}
        </div>
    );
    return (
        <section id="effect">
            <h2>
                Checks <span className="muted">must return no rows</span>
                <span className="space" />
                <span className="muted" role="status">
                    {running
                        ? "running on the merge result …"
                        : done.length > 0 && `ran on the merge result in ${milliseconds(ms)}`}
                </span>
            </h2>
            {error && <Failure error={error} />}
            {done.length === 0 && running && <Placeholder lines={3} />}
            {checks.length > 0 && table("Check", checks)}
            {watched.length > 0 && (
                <>
                    <h2>Watched queries</h2>
                    {table("Query", watched)}
                </>
            )}
        </section>
    );
}
