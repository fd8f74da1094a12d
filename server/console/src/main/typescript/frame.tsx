/** What surrounds every view: the side bar with the places, and the bar with the search. */
import { type ReactNode, useEffect, useState } from "react";
import {
    ChevronsUpDown,
    Database,
    GitBranch,
    GitPullRequestArrow,
    History,
    House,
    LogOut,
    Menu,
    Monitor,
    Moon,
    Rocket,
    Search,
    Sun,
    SquareTerminal,
    Table2,
    Workflow,
} from "lucide-react";
import type { Operation, Self } from "hedgerow-client/api";
import { useConnection } from "./base/connection";
import { client, useGraphs, useOperations } from "./base/data";
import { ago } from "./base/format";
import { Failure, Link } from "./base/parts";
import { PickerButton } from "./base/picker";
import { type Place, go } from "./base/place";
import { type Theme, setTheme, useTheme } from "./base/theme";
import { Logo } from "./logo";
import { useServerPlaces } from "./operate/places";
import { openFind } from "./overlays";
import { useOpenReviews } from "./reviews/data";
import { signOut } from "./session";

function OpenReviews({ graph, current }: { graph: string; current: boolean }) {
    const open = useOpenReviews(graph).data?.length ?? 0;
    return (
        <Link to={{ view: "reviews", graph }} aria-current={current ? "page" : undefined}>
            <GitPullRequestArrow />
            Reviews{open > 0 && <span className="hint">{open}</span>}
        </Link>
    );
}

const isAt = (place: Place, to: Place): boolean =>
    to.view === place.view ||
    (to.view === "tables" && place.view === "table") ||
    (to.view === "history" && place.view === "commit");

/** `1 running, 2 waiting` */
function inFlight(operations: Operation[], hasMore: boolean): string {
    const running = operations.filter((each) => each.state === "running").length;
    const waiting = operations.length - running;
    const more = hasMore ? "+" : "";
    return [running && `${running}${more} running`, waiting && `${waiting}${more} waiting`].filter(Boolean).join(", ");
}

/** Where the side bar leads, for the open graph or for the whole database. */
function Places({ place }: { place: Place }) {
    const { data, hasNextPage } = useOperations("in-flight");
    const busy = inFlight(data?.pages.flatMap((page) => page.operations) ?? [], hasNextPage);
    const serverPlaces = useServerPlaces();
    const item = (to: Place, icon: ReactNode, text: string, hint = "") => (
        <Link key={to.view} to={to} aria-current={isAt(place, to) ? "page" : undefined}>
            {icon}
            {text}
            {hint && <span className="hint">{hint}</span>}
        </Link>
    );
    const graph = ("graph" in place && place.graph) || null;
    const at = "at" in place && place.at ? { at: place.at } : {};
    return (
        <>
            {graph !== null && (
                <>
                    {item({ view: "graph", graph }, <House />, "Overview")}
                    {item({ view: "query", graph, ...at }, <SquareTerminal />, "Query")}
                    {item({ view: "data", graph, ...at }, <Table2 />, "Data")}
                    {item({ view: "schema", graph, ...at }, <Workflow />, "Schema")}
                    <p>Versions</p>
                    <OpenReviews graph={graph} current={place.view === "reviews" || place.view === "review"} />
                    {item({ view: "branches", graph }, <GitBranch />, "Branches")}
                    {item({ view: "history", graph }, <History />, "History")}
                    {item({ view: "releases", graph }, <Rocket />, "Releases")}
                </>
            )}
            <p>Database</p>
            {item({ view: "graphs" }, <Database />, "Graphs")}
            {serverPlaces.map(({ view, icon, text }) => item({ view }, icon, text, view === "operations" ? busy : ""))}
        </>
    );
}

function GraphPicker({ place, caller }: { place: Place; caller: Self }) {
    const [isSearched, setSearched] = useState(false);
    const graphs = useGraphs(isSearched);
    const graph = ("graph" in place && place.graph) || null;
    const choices = (graphs.data?.graphs ?? []).map((each) => ({
        id: each.id,
        text: each.name,
        chosen: each.name === graph,
        run: () =>
            go({
                view: place.view === "query" || place.view === "schema" || place.view === "data" ? place.view : "graph",
                graph: each.name,
            }),
    }));
    return (
        <PickerButton
            className="graph-picker"
            label="Open a graph"
            placeholder="Open a graph"
            choices={choices}
            onText={() => setSearched(true)}
            empty="No graph has this name."
        >
            <Logo />
            <b>{graph ?? "Hedgerow"}</b>
            <span className="faint">{caller.tenant}</span>
            <ChevronsUpDown className="faint" />
        </PickerButton>
    );
}

const themes: Record<Theme, { next: Theme; icon: ReactNode }> = {
    system: { next: "light", icon: <Monitor /> },
    light: { next: "dark", icon: <Sun /> },
    dark: { next: "system", icon: <Moon /> },
};

function Foot({ caller }: { caller: Self }) {
    const { lostAt } = useConnection();
    const theme = useTheme();
    const [error, setError] = useState<Error | null>(null);
    return (
        <div className="foot">
            {error && <Failure error={error} place="You are still signed in. " />}
            <span className="avatar" aria-hidden="true">
                {caller.name.slice(0, 2).toUpperCase()}
            </span>
            <span className="name" title={`${caller.name}, may ${caller.right}`}>
                {caller.name}
            </span>
            <span
                className={lostAt === null ? "live" : "live lost"}
                role="status"
                title={lostAt === null ? "The server answers" : "The server does not answer"}
            />
            <button
                type="button"
                className="icon"
                title={`Theme: ${theme}`}
                aria-label={`Theme: ${theme}`}
                onClick={() => setTheme(themes[theme].next)}
            >
                {themes[theme].icon}
            </button>
            <button
                type="button"
                className="icon"
                title="Sign out"
                aria-label="Sign out"
                onClick={() => void signOut().catch(setError)}
            >
                <LogOut />
            </button>
        </div>
    );
}

/** The age of the data while the server does not answer. */
function Lost() {
    const { lostAt } = useConnection();
    const [, tick] = useState(0);
    useEffect(() => {
        const timer = lostAt === null ? undefined : setInterval(() => tick((n) => n + 1), 10_000);
        return () => clearInterval(timer);
    }, [lostAt]);
    if (lostAt === null) {
        return null;
    }
    const newest = Math.max(
        0,
        ...client
            .getQueryCache()
            .getAll()
            .map((each) => each.state.dataUpdatedAt),
    );
    return (
        <p className="lost-bar" role="alert">
            The server does not answer. This page shows its data of {ago(new Date(newest || lostAt).toISOString())}, and
            continues when it answers.
        </p>
    );
}

export function Frame({ place, caller, children }: { place: Place; caller: Self; children: ReactNode }) {
    const [open, setOpen] = useState(false);
    useEffect(() => setOpen(false), [place]);
    return (
        <div className="frame" data-side={open ? "open" : undefined}>
            <a className="skip" href="#content">
                Skip to the content
            </a>
            <button
                type="button"
                className="icon side-button"
                aria-label="Places"
                aria-expanded={open}
                onClick={() => setOpen(!open)}
            >
                <Menu />
            </button>
            <nav aria-label="Places">
                <GraphPicker place={place} caller={caller} />
                <Places place={place} />
                <Foot caller={caller} />
            </nav>
            <div className="veil" onClick={() => setOpen(false)} />
            <main id="content" tabIndex={-1}>
                <Lost />
                {children}
            </main>
        </div>
    );
}

export const Bar = ({ children, actions }: { children?: ReactNode; actions?: ReactNode }) => (
    <div className="bar">
        {children}
        <span className="space" />
        <button type="button" className="find" onClick={openFind}>
            <Search />
            <span>Find or run</span>
            <kbd>Ctrl K</kbd>
        </button>
        {actions}
    </div>
);

/** A view that scrolls as a whole. */
export const Page = ({
    title,
    crumbs,
    actions,
    children,
}: {
    title: ReactNode;
    crumbs?: ReactNode;
    actions?: ReactNode;
    children: ReactNode;
}) => (
    <div className="page">
        <Bar actions={actions}>{crumbs}</Bar>
        <div className="page-content">
            <h1>{title}</h1>
            {children}
        </div>
    </div>
);
