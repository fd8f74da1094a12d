/** What the server does in the background: the time of each step, why an operation waits or failed, and what helps. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { CircleStop, RotateCcw } from "lucide-react";
import type { Operation, Schema } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { get, graphPath, useCaller, useGraphs, useOperations } from "../base/data";
import { count, milliseconds, plural } from "../base/format";
import { Button, Chip, Link, Loaded, More, Segments, Time, type Tone } from "../base/parts";
import { go } from "../base/place";
import { write } from "../base/write";
import { Page } from "../frame";
import { Schedules, Webhooks } from "./automation";
import { useOperation } from "./data";
import { SilentCells } from "./table";

const tones: Record<Operation["state"], Tone> = {
    waiting: "plain",
    ready: "plain",
    running: "info",
    succeeded: "good",
    failed: "bad",
    cancelled: "warn",
    expired: "bad",
};

interface Span {
    name: string;
    state: string;
    from: number;
    to: number;
}

/**
 * The steps of an operation with their times. The first part is the time before its start.
 *
 * @param readAt when the server last described it
 */
function spans(operation: Operation, readAt: number): Span[] {
    const { kind, state, attached, createdAt, startedAt, endedAt, steps = [], failure, progress } = operation;
    const created = Date.parse(createdAt);
    const end = endedAt ? Date.parse(endedAt) : readAt;
    const started = startedAt ? Date.parse(startedAt) : end;
    const all: Span[] = [{ name: "waited", state: "waited", from: created, to: started }];
    let last = started;
    for (const step of steps) {
        const from = step.startedAt ? Date.parse(step.startedAt) : last;
        last = step.endedAt ? Date.parse(step.endedAt) : end;
        all.push({ name: step.name, state: step.state, from, to: last });
    }
    if (attached) {
        all.push({ name: kind, state: state === "succeeded" ? "done" : state, from: started, to: end });
    } else if (failure && !steps.some((each) => each.name === failure.step)) {
        all.push({ name: failure.step ?? "failed", state: "failed", from: last, to: end });
    } else if (state === "cancelled" && startedAt) {
        const isRecorded = steps.some((each) => each.name === progress?.text);
        all.push({ name: (!isRecorded && progress?.text) || "next step", state, from: last, to: end });
    }
    return all.filter(({ name, from, to }) => name !== "waited" || to > from);
}

function TimeLine({ operation, readAt }: { operation: Operation; readAt: number }) {
    const all = spans(operation, readAt);
    const begin = Date.parse(operation.createdAt);
    const length = Math.max(1, ...all.map(({ to }) => to - begin));
    return (
        <ol className="time-line">
            {all.map(({ name, state, from, to }, index) => (
                <li key={index} className={state}>
                    <span className="ellipsis">{name.replace(/^(list|change) (\d+)$/, "$1 graphs, page $2")}</span>
                    <span className="track" aria-hidden="true">
                        <i
                            style={{
                                left: `${(100 * (from - begin)) / length}%`,
                                width: `max(3px, ${(100 * (to - from)) / length}%)`,
                            }}
                        />
                    </span>
                    <span className="number muted">{milliseconds(to - from)}</span>
                    <span className="muted">{state === "waited" ? "" : state}</span>
                </li>
            ))}
        </ol>
    );
}

/** A schema changes in one commit, so its versions before and after tell what a cancellation has left. */
function SchemaAfterCancel({ operation: { id, request, startedAt, endedAt } }: { operation: Operation }) {
    const { graph, branch } = request as { graph: string; branch: string };
    const versions = useQuery({
        queryKey: ["left", id],
        queryFn: ({ signal }) =>
            Promise.all(
                [startedAt, endedAt].map((time) =>
                    get<Schema>(`${graphPath(graph)}/schema?at=${encodeURIComponent(`${branch}@${time}`)}`, signal),
                ),
            ),
        staleTime: Infinity,
        placeholderData: undefined,
    });
    return (
        <Loaded of={versions} lines={1}>
            {([before, after]) => (
                <p>
                    {before!.version === after!.version
                        ? `It changed nothing: ${branch} kept its schema and its values.`
                        : `${branch} got version ${after!.version} of its schema before the cancellation. Indexes can be incomplete until a retry.`}
                </p>
            )}
        </Loaded>
    );
}

/** What a cancelled operation has left. */
function StateAfterCancel({ operation }: { operation: Operation }) {
    if (!operation.startedAt) {
        return <p>It had not begun, so it changed nothing.</p>;
    }
    return operation.kind === "apply-schema" ? (
        <SchemaAfterCancel operation={operation} />
    ) : (
        <p>What it had committed stays. The rest was not done.</p>
    );
}

/** Each action says what it will do before it does it. */
function Actions({ operation }: { operation: Operation }) {
    const { busy, status, run } = useAction();
    const path = `/v1/operations/${encodeURIComponent(operation.id)}`;
    const retry = () =>
        run(async () => go({ view: "operations", id: (await write<Operation>("POST", `${path}/retry`)).id }));
    return (
        <div className="operation-actions">
            {operation.endedAt ? (
                operation.state !== "succeeded" &&
                !operation.attached && (
                    <>
                        <Button small disabled={busy} onClick={() => void retry()}>
                            <RotateCcw /> Retry
                        </Button>
                        <span className="muted">runs it again from the beginning, as a new operation</span>
                    </>
                )
            ) : operation.cancelRequested ? (
                <span className="muted">It is stopping.</span>
            ) : (
                <>
                    <Button small disabled={busy} onClick={() => void run(() => write("POST", `${path}/cancel`))}>
                        <CircleStop /> Cancel
                    </Button>
                    <span className="muted">
                        {operation.state === "running"
                            ? "stops it; only what it has committed stays"
                            : "it has not begun, so nothing changes"}
                    </span>
                </>
            )}
            {status}
        </div>
    );
}

/** The result of a change of many graphs. */
type Report = Record<"changed" | "unchanged" | "failed", number>;

function OperationRow({ operation, readAt, open }: { operation: Operation; readAt: number; open: boolean }) {
    const mayChange = useCaller().data?.right !== "read";
    const { progress, failure, blockedBy = [] } = operation;
    const pattern = (operation.request as { pattern?: string } | undefined)?.pattern;
    const report = pattern === undefined ? undefined : (operation.output as Report | undefined);
    const names = pattern ?? [...new Set(operation.targets.map((each) => each.name ?? each.id))].join(", ");
    const took = operation.endedAt && Date.parse(operation.endedAt) - Date.parse(operation.createdAt);
    return (
        <details className="operation" open={open || operation.state === "failed" || !operation.endedAt}>
            <summary data-row>
                <b>{operation.kind}</b>
                <span className="ellipsis">{names}</span>
                <Chip tone={tones[operation.state]}>{operation.state}</Chip>
                <span className="muted number">{typeof took === "number" ? milliseconds(took) : ""}</span>
                <span className="muted ellipsis">{operation.actor}</span>
                <span className="muted time">
                    <Time of={operation.createdAt} />
                </span>
            </summary>
            {failure && (
                <p>
                    <span className="removed">{failure.detail.replace(/\.?$/, ".")}</span> {failure.fix}
                </p>
            )}
            {report && (
                <p>
                    {plural(report.changed, "graph")} changed, {count(report.unchanged)} already up to date,{" "}
                    {count(report.failed)} failed.
                </p>
            )}
            {blockedBy.length > 0 && (
                <p>
                    Blocked by{" "}
                    {blockedBy.map((each, index) => (
                        <span key={each.id}>
                            {index > 0 && ", "}
                            <Link to={{ view: "operations", id: each.id }}>{each.kind}</Link>
                        </span>
                    ))}
                </p>
            )}
            {progress && !operation.endedAt && (
                <p>
                    <progress
                        max={progress.total ?? 1}
                        value={progress.total ? progress.done : undefined}
                        aria-label="Progress"
                    />{" "}
                    {count(progress.done)}
                    {progress.total ? ` of ${count(progress.total)}` : ""} {progress.unit}
                </p>
            )}
            {operation.state === "cancelled" && <StateAfterCancel operation={operation} />}
            <TimeLine operation={operation} readAt={readAt} />
            {mayChange && <Actions operation={operation} />}
        </details>
    );
}

type Selected = "all" | "in-flight" | "ended";

export function OperationsView({ id }: { id: string | undefined }) {
    const [selected, setSelected] = useState<Selected>("all");
    const [graph, setGraph] = useState("");
    const graphs = useGraphs().data?.graphs ?? [];
    const operations = useOperations(selected === "all" ? "" : selected, graph);
    const all = operations.data?.pages.flatMap((page) => page.operations) ?? [];
    const chosen = useOperation(id);
    return (
        <Page
            title="Operations"
            actions={
                <select
                    className="filter"
                    aria-label="Graph"
                    value={graph}
                    onChange={(event) => setGraph(event.target.value)}
                >
                    <option value="">All graphs</option>
                    {graphs.map((each) => (
                        <option key={each.id}>{each.name}</option>
                    ))}
                </select>
            }
            crumbs={
                <Segments
                    label="State"
                    value={selected}
                    onChange={setSelected}
                    options={[
                        { value: "all", icon: null, text: "All" },
                        { value: "in-flight", icon: null, text: "Not ended" },
                        { value: "ended", icon: null, text: "Ended" },
                    ]}
                />
            }
        >
            {graph && <Schedules graph={graph} />}
            <Webhooks graph={graph} />
            {id && (
                <Loaded of={chosen} lines={2}>
                    {(operation) => (
                        <div className="list chosen">
                            <OperationRow operation={operation} readAt={chosen.dataUpdatedAt} open />
                        </div>
                    )}
                </Loaded>
            )}
            <SilentCells of={operations.data?.pages.flatMap((page) => page.silentCells ?? [])}>Operations</SilentCells>
            <Loaded of={operations}>
                {() =>
                    all.length === 0 ? (
                        <p className="lead">
                            {selected === "in-flight"
                                ? "Nothing runs or waits."
                                : "No operation has run yet. Loads, large merges, promotions, schema changes and deletions appear here."}
                        </p>
                    ) : (
                        <div className="list">
                            <div className="operations-head muted" aria-hidden="true">
                                {["Operation", "Target", "State", "Time", "By", "Begun"].map((each) => (
                                    <span key={each}>{each}</span>
                                ))}
                            </div>
                            {all
                                .filter((each) => each.id !== id)
                                .map((each) => (
                                    <OperationRow
                                        key={each.id}
                                        operation={each}
                                        readAt={operations.dataUpdatedAt}
                                        open={false}
                                    />
                                ))}
                        </div>
                    )
                }
            </Loaded>
            <More of={operations}>Older operations</More>
        </Page>
    );
}
