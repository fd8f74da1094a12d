/** All graphs. The first start leads to the first graph. */
import { useState } from "react";
import { FileUp, PlaneTakeoff } from "lucide-react";
import type { Graph } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { count, plural } from "../base/format";
import { Button, Chip, Command, Link, Loaded, More, Segments, Time } from "../base/parts";
import { go } from "../base/place";
import { Page } from "../frame";
import { ImportButton, importFiles } from "../imports/files";
import { type GraphOrder, useSortedGraphs } from "../operate/data";
import { useReach } from "../operate/places";
import { EXAMPLE, loadExample } from "./example";
import { SilentCells } from "../operate/table";

function Example() {
    const { busy, status, run } = useAction();
    const [step, setStep] = useState("");
    const load = () => run(() => loadExample(setStep).then(() => go({ view: "graph", graph: EXAMPLE })));
    return (
        <section className="card start">
            <h2>
                <PlaneTakeoff /> Load the example
            </h2>
            <p>
                3,376 airports and the flights between them in the year 2008, as the graph <code>{EXAMPLE}</code>.
            </p>
            <Button primary disabled={busy} onClick={() => void load()}>
                {busy ? step : "Load the example"}
            </Button>
            {status}
        </section>
    );
}

function FirstGraph() {
    return (
        <div className="starts">
            <section className="card start">
                <h2>
                    <FileUp /> Import your files
                </h2>
                <p>
                    Drop CSV, JSONL or Parquet files here. You see types, keys and relationships before the rows are
                    loaded.
                </p>
                <ImportButton primary onFiles={importFiles}>
                    Choose files
                </ImportButton>
                <Command>hedgerow import sales customers.csv orders.csv</Command>
            </section>
            <Example />
        </div>
    );
}

function GraphRow({ graph }: { graph: Graph }) {
    const types = Object.entries(graph.counts).filter(([, rows]) => rows > 0);
    const rows = types.reduce((sum, [, each]) => sum + each, 0);
    const running = graph.lastOperation && !graph.lastOperation.endedAt;
    return (
        <Link to={{ view: "graph", graph: graph.name }} className="list-row" data-row>
            <b>{graph.name}</b>
            {graph.behindSource ? (
                <span className="ellipsis" title={graph.behindSource.reason}>
                    Fell behind <Time of={graph.behindSource.since} />: {graph.behindSource.reason}
                </span>
            ) : (
                <span className="muted ellipsis">
                    {types.map(([type, each]) => `${count(each)} ${type}`).join(", ") || "empty"}
                </span>
            )}
            <span className="states">
                {graph.recentExecutionMs !== undefined && (
                    <Chip>{count(Math.round(graph.recentExecutionMs))} ms of execution in 7 days</Chip>
                )}
                {graph.behindSource && <Chip tone="warn">behind its source</Chip>}
                {graph.hibernated && <Chip>hibernated</Chip>}
                {graph.freshness?.state === "behind" && (
                    <Chip tone="warn">readers behind by {count(graph.freshness.commits)}</Chip>
                )}
                {graph.lastOperation?.state === "failed" && <Chip tone="bad">{graph.lastOperation.kind} failed</Chip>}
                {running && <Chip tone="info">{graph.lastOperation!.kind} runs</Chip>}
            </span>
            <span className="number">{plural(rows, "row")}</span>
            <span className="muted time">{graph.freshness && <Time of={graph.freshness.headAt} />}</span>
        </Link>
    );
}

/** So many graphs with the same prefix, such as `cust/`, are a group. */
const GROUP_MIN = 3;

const prefixOf = (graph: Graph): string => graph.name.slice(0, graph.name.indexOf("/") + 1);

/** A group stands where its first graph is in the order. */
function GraphList({ graphs }: { graphs: Graph[] }) {
    return (
        <div className="list">
            {graphs.map((graph) => {
                const prefix = prefixOf(graph);
                const group = graphs.filter((each) => prefix !== "" && prefixOf(each) === prefix);
                return group.length < GROUP_MIN ? (
                    <GraphRow key={graph.id} graph={graph} />
                ) : (
                    group[0] === graph && (
                        <details key={prefix} className="graph-group" open>
                            <summary className="list-row" data-row>
                                <b>{prefix}</b>
                                <span className="muted">{plural(group.length, "graph")} listed</span>
                            </summary>
                            {group.map((each) => (
                                <GraphRow key={each.id} graph={each} />
                            ))}
                        </details>
                    )
                );
            })}
            {graphs.length === 0 && <p className="empty">No name contains this text.</p>}
        </div>
    );
}

const orders: { value: GraphOrder; text: string }[] = [
    { value: "attention", text: "Needs attention" },
    { value: "behind", text: "Behind" },
    { value: "size", text: "Size" },
    { value: "usage", text: "Usage" },
    { value: "name", text: "Name" },
];

export function GraphsView() {
    const [sort, setSort] = useState<GraphOrder>("attention");
    const [filter, setFilter] = useState("");
    const graphs = useSortedGraphs(sort, filter.trim());
    const { creates, seesAll } = useReach();
    const silent = new Set(
        graphs.data?.pages.flatMap((page) => page.silentCells ?? page.offline?.map((each) => each.cell) ?? []),
    );
    const isEmpty =
        filter === "" && silent.size === 0 && !graphs.isPlaceholderData && graphs.data?.pages[0]?.graphs.length === 0;
    return (
        <Page
            title="Graphs"
            actions={
                !isEmpty && (
                    <input
                        className="filter"
                        aria-label="Filter graphs"
                        placeholder="Filter"
                        value={filter}
                        onChange={(event) => setFilter(event.target.value)}
                    />
                )
            }
            crumbs={
                !isEmpty && (
                    <Segments
                        label="Sort by"
                        value={sort}
                        onChange={setSort}
                        options={orders.map((each) => ({ ...each, icon: null }))}
                    />
                )
            }
        >
            <SilentCells of={silent}>Graphs</SilentCells>
            <Loaded of={graphs}>
                {({ pages }) =>
                    isEmpty && !creates ? (
                        <p className="lead">There is no graph that you may read. Ask an administrator for access.</p>
                    ) : isEmpty ? (
                        <>
                            <p className="lead">
                                {seesAll ? "This server has no graph yet." : "You can read no graph yet."} There are two
                                ways to the first one.
                            </p>
                            <FirstGraph />
                        </>
                    ) : (
                        <>
                            <GraphList graphs={pages.flatMap((page) => page.graphs)} />
                            <More of={graphs}>More graphs</More>
                            {creates && (
                                <>
                                    <h2>Another graph</h2>
                                    <p className="row">
                                        <ImportButton onFiles={importFiles}>Import files</ImportButton>
                                        <span className="muted">or drop them here</span>
                                    </p>
                                </>
                            )}
                        </>
                    )
                }
            </Loaded>
        </Page>
    );
}
