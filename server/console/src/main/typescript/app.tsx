/** The console: the frame, the view of the current place, and what can lie above it. */
import { Component, type ReactNode, Suspense, lazy, useEffect } from "react";
import { HedgerowError, NoAnswer } from "hedgerow-client/http";
import { useConnection } from "./base/connection";
import { useCaller, useGraph } from "./base/data";
import { showGraph } from "./base/live";
import { Button, Failure, Link, Placeholder } from "./base/parts";
import { type Place, usePlace } from "./base/place";
import { Frame, Page } from "./frame";
import { useReach } from "./operate/places";
import { Overlays } from "./overlays";
import { SignIn } from "./signin";
import { ReviewsView } from "./reviews/list";
import { GraphView } from "./views/graph";
import { GraphsView } from "./views/graphs";

const BranchesView = lazy(() => import("./versions/branches"));
const DataView = lazy(() => import("./data/view"));
const CommitView = lazy(() => import("./versions/commit"));
const HistoryView = lazy(() => import("./versions/history"));
const ImportView = lazy(() => import("./imports/view"));
const NodeView = lazy(() => import("./views/node"));
const OperateView = lazy(() => import("./operate/view"));
const QueryView = lazy(() => import("./query/view"));
const ReleasesView = lazy(() => import("./versions/releases"));
const ReviewView = lazy(() => import("./reviews/view"));
const SchemaView = lazy(() => import("./views/schema"));

function MissingGraph({ graph, error }: { graph: string; error: Error }) {
    const { administers } = useReach();
    return (
        <Page title={graph}>
            <Failure error={error}>
                <p>It has been deleted or renamed, or you have no access to it.</p>
            </Failure>
            <div className="row ways-out">
                <Link to={{ view: "graphs" }} className="button">
                    All graphs
                </Link>
                {administers && (
                    <Link to={{ view: "backups", of: graph }} className="button">
                        Undelete or restore it
                    </Link>
                )}
            </div>
        </Page>
    );
}

function View({ place }: { place: Place }) {
    const graph = ("graph" in place && place.graph) || "";
    const { error } = useGraph(graph, graph !== "");
    if (error instanceof HedgerowError && error.code === "graph_not_found") {
        return <MissingGraph graph={graph} error={error} />;
    }
    switch (place.view) {
        case "graphs":
            return <GraphsView />;
        case "data":
            return <DataView key={`${place.graph} ${place.type}`} place={place} />;
        case "branches":
            return <BranchesView key={place.graph} graph={place.graph} />;
        case "import":
            return <ImportView key={place.graph} {...place} />;
        case "operations":
        case "fleet":
        case "queries":
        case "tables":
        case "table":
        case "audit":
        case "backups":
        case "access":
            return <OperateView place={place} />;
        case "graph":
            return <GraphView key={place.graph} graph={place.graph} />;
        case "commit":
            return <CommitView key={place.id} graph={place.graph} id={place.id} />;
        case "history":
            return <HistoryView key={place.graph} graph={place.graph} branch={place.at ?? "main"} />;
        case "reviews":
            return <ReviewsView key={place.graph} graph={place.graph} show={place.show} />;
        case "releases":
            return <ReleasesView key={place.graph} graph={place.graph} branch={place.at ?? "main"} />;
        case "review":
            return <ReviewView key={`${place.graph} ${place.id}`} graph={place.graph} id={place.id} />;
        case "query":
            return <QueryView key={place.graph} place={place} />;
        case "schema":
            return <SchemaView key={place.graph} place={place} />;
        case "node":
            return <NodeView key={`${place.graph} ${place.type} ${place.key}`} place={place} />;
        case "unknown":
            return (
                <Page title="Not found">
                    <p className="lead">The console has no page with this address.</p>
                    <Link to={{ view: "graphs" }} className="button">
                        All graphs
                    </Link>
                </Page>
            );
    }
}

/** Shows the failure of a view in its place. The rest of the console continues. */
class Boundary extends Component<{ children: ReactNode }, { error: Error | null }> {
    override state = { error: null as Error | null };

    static getDerivedStateFromError(error: Error) {
        return { error };
    }

    override render() {
        if (!this.state.error) {
            return this.props.children;
        }
        return (
            <Page title="This view failed">
                <Failure error={this.state.error} />
                <Button onClick={() => location.reload()}>Load the console again</Button>
            </Page>
        );
    }
}

const titles: Record<Place["view"], string> = {
    graphs: "Graphs",
    operations: "Operations",
    import: "Import",
    branches: "Branches",
    data: "Data",
    fleet: "Fleet",
    queries: "Queries",
    tables: "Tables",
    table: "Table",
    access: "Access",
    audit: "Audit log",
    backups: "Backups",
    releases: "Releases",
    graph: "Overview",
    query: "Query",
    schema: "Schema",
    node: "Node",
    history: "History",
    commit: "Commit",
    reviews: "Reviews",
    review: "Review",
    unknown: "Not found",
};

/** What the page shows before its scripts have loaded, so that it stays the same until there is data. */
const Begin = () => (
    <div className="frame">
        <nav aria-label="Places">
            <span className="graph-picker">
                <b>Hedgerow</b>
            </span>
        </nav>
        <main>
            <Placeholder />
        </main>
    </div>
);

export function App() {
    const place = usePlace();
    const caller = useCaller();
    const { signedOut } = useConnection();

    useEffect(() => {
        const subject = place.view === "node" ? `${place.type} ${place.key}` : titles[place.view];
        document.title = [subject, "graph" in place && place.graph, "Hedgerow"].filter(Boolean).join(" · ");
    }, [place]);

    const graph = "graph" in place ? (place.graph ?? null) : null;
    useEffect(() => showGraph(graph), [graph]);

    if (!caller.data) {
        if (caller.error instanceof HedgerowError && caller.error.status === 401) {
            return <SignIn />;
        }
        const failed = caller.error && !(caller.error instanceof NoAnswer);
        return failed ? (
            <main className="alone">
                <Failure error={caller.error!} retry={() => void caller.refetch()} />
            </main>
        ) : (
            <Begin />
        );
    }
    return (
        <Frame place={place} caller={caller.data}>
            <Boundary key={place.view}>
                <Suspense
                    fallback={
                        <Page title={titles[place.view]}>
                            <Placeholder />
                        </Page>
                    }
                >
                    <View place={caller.data.grants?.length === 0 ? { view: "access" } : place} />
                </Suspense>
            </Boundary>
            <Overlays place={place} />
            {signedOut && <SignIn again />}
        </Frame>
    );
}
