/** Queries on one graph: editor, table, drawing and plan. */
import { type KeyboardEvent, type ReactNode, Suspense, lazy, useEffect, useEffectEvent, useRef, useState } from "react";
import { Download, ListTree, Play, Plus, Square, Table2, Waypoints, X } from "lucide-react";
import type { QueryCheck, Schema } from "hedgerow-client/api";
import { client, useSchema } from "../base/data";
import { count, milliseconds, plural, totals } from "../base/format";
import { Button, Chip, CopyButton, Failure, Segments, dropSecondClick } from "../base/parts";
import { hasPassword } from "../base/passwords";
import { PickerButton } from "../base/picker";
import { type Place, type Result as Shown, address, replaceAddress } from "../base/place";
import { captionProperty } from "../base/values";
import { Bar } from "../frame";
import { WriteFailure } from "../reviews/repeat";
import { CommitLink } from "../views/commits";
import { AtPicker, BasePicker } from "./at";
import { Timeline } from "./timeline";
import { type Format, download } from "./export";
import { edgePattern, name } from "./names";
import { Parameters, parameterTexts, parameterValues, typedFor } from "./parameters";
import { type Result, useRunner } from "./result";
import { ResultBody } from "./results";
import { ROWS_MAX, check } from "./run";
import { SaveButton } from "./save";
import { type Tab, type Tabs, changed, newTab, openTab, title, useTabs, viewOf, withLink } from "./tabs";

const Editor = lazy(() => import("./editor"));

type QueryPlace = Extract<Place, { view: "query" }>;

/** A first query that works on every graph with a schema. */
function example(schema: Schema): string {
    const edge = schema.edges.find((each) => (schema.counts?.[each.name] ?? 0) > 0);
    if (edge) {
        return `MATCH ${edgePattern(edge, "r")}\nRETURN a, r, b LIMIT 50`;
    }
    const type = schema.nodes.find((each) => captionProperty(schema, each.name)) ?? schema.nodes[0];
    return type ? `MATCH (n:${name(type.name)})\nRETURN n LIMIT 50` : "";
}

type TabOptions = { tabs: Tabs; change: (next: (tabs: Tabs) => Tabs) => void; onClose: (id: string) => void };

function TabList({ tabs, change, onClose }: TabOptions) {
    const close = (id: string) => {
        onClose(id);
        change((before) => {
            const left = before.tabs.filter((each) => each.id !== id);
            const all = left.length > 0 ? left : [newTab("")];
            return { tabs: all, open: all.some((each) => each.id === before.open) ? before.open : all.at(-1)!.id };
        });
    };
    const add = () =>
        change((before) => {
            const tab = newTab("", before.tabs.find((each) => each.id === before.open)?.branch);
            return { tabs: [...before.tabs, tab], open: tab.id };
        });
    return (
        <div className="query-tabs" onClickCapture={dropSecondClick}>
            {tabs.tabs.map((tab) => (
                <span key={tab.id} className={tab.id === tabs.open ? "open" : ""}>
                    <button
                        type="button"
                        aria-pressed={tab.id === tabs.open}
                        onClick={() => change((before) => ({ ...before, open: tab.id }))}
                    >
                        {tab.branch !== "main" && <Chip tone="info">{tab.branch}</Chip>}
                        {title(tab.text)}
                    </button>
                    {tabs.tabs.length > 1 && (
                        <button
                            type="button"
                            className="icon"
                            aria-label={`Close ${title(tab.text)}`}
                            onClick={() => close(tab.id)}
                        >
                            <X />
                        </button>
                    )}
                </span>
            ))}
            <button type="button" className="icon" aria-label="New query" title="New query" onClick={add}>
                <Plus />
            </button>
        </div>
    );
}

function Summary({ result }: { result: Result }) {
    const { summary, rows, running } = result;
    if (!summary) {
        return running ? (
            <span className="muted" role="status">
                {rows.length > 0 ? `${count(rows.length)} rows …` : "Running …"}
            </span>
        ) : null;
    }
    if (summary.written?.replayed) {
        return (
            <span className="muted" role="status">
                Committed once. The answer with its rows was lost.
            </span>
        );
    }
    const written = summary.written && totals(summary.written.counts);
    return (
        <span className="muted" role="status">
            <b>{summary.truncated ? `First ${count(ROWS_MAX)} rows` : plural(summary.statistics.rows, "row")}</b>
            {" in "}
            {milliseconds(summary.statistics.executeMs)}
            {written && (
                <>
                    {" "}
                    · <span className="added">+{count(written.inserted)}</span>{" "}
                    <span className="changed">~{count(written.updated)}</span>{" "}
                    <span className="removed">−{count(written.deleted)}</span>
                </>
            )}
            {result.outranStop && <b> · It had {written ? "committed" : "ended"} before it could be stopped.</b>}
        </span>
    );
}

type StatementOptions = { results: Result[]; shown: Result | undefined; choose: (index: number) => void };

/** The outcome of each statement of a script. */
const Statements = ({ results, shown, choose }: StatementOptions) => (
    <div className="statements" role="group" aria-label="Statements">
        {results.map((each, index) => (
            <button key={index} type="button" aria-pressed={each === shown} onClick={() => choose(index)}>
                <code className="ellipsis">{each.query.cypher}</code>
                {each.error ? (
                    <span className="removed">failed</span>
                ) : each.summary || each.running ? (
                    <Summary result={each} />
                ) : (
                    "not run"
                )}
            </button>
        ))}
    </div>
);

/** A link to the same rows: the branch is replaced by the commit that was read. */
function linkTo(place: QueryPlace, { header, query }: Result): string {
    const pinned = { ...place, at: header?.commit ?? query.at, text: query.cypher };
    return new URL(address({ ...pinned, parameters: parameterTexts(query.parameters) }), location.origin).href;
}

function ResultBar({
    place,
    result,
    show,
    setShow,
    children,
}: {
    children: ReactNode;
    place: QueryPlace;
    result: Result;
    show: Shown;
    setShow: (show: Shown) => void;
}) {
    const [error, setError] = useState<Error>();
    useEffect(() => setError(undefined), [result.header]);
    const save = (format: Format, text: string) => ({
        id: format,
        text,
        run: () => void download(place.graph, result, format).catch(setError),
    });
    return (
        <div className="result-bar">
            <Segments
                label="Result as"
                value={show}
                onChange={setShow}
                options={[
                    { value: "table", icon: <Table2 />, text: "Table" },
                    { value: "graph", icon: <Waypoints />, text: "Graph and table" },
                    { value: "plan", icon: <ListTree />, text: "Plan" },
                ]}
            />
            <Summary result={result} />
            <span className="space" />
            {children}
            {result.header && (
                <span className="commit" title={result.header.commit}>
                    <CommitLink graph={place.graph} id={result.header.commit} />
                </span>
            )}
            {result.header && (
                <PickerButton
                    label="Export all rows"
                    placeholder="Format"
                    className="button small"
                    choices={[
                        save("csv", "CSV"),
                        save("raw-csv", "Raw CSV, with formulas unescaped"),
                        save("json", "JSON, one object a line"),
                    ]}
                >
                    <Download />
                    <span>Export</span>
                </PickerButton>
            )}
            {!hasPassword(result.query.cypher) && <CopyButton text={() => linkTo(place, result)}>Copy link</CopyButton>}
            {error && <Failure error={new Error(`Cannot export the rows: ${error.message}`)} />}
        </div>
    );
}

/** Keys that are held down must not run a write again and again. */
function dropHeldRun(event: KeyboardEvent): void {
    if (event.repeat && event.key === "Enter" && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        event.stopPropagation();
    }
}

/** The address of what a tab shows. */
const placeOf = (graph: string, tab: Tab, names: string[]): QueryPlace => ({
    view: "query",
    graph,
    at: viewOf(tab),
    text: tab.text,
    parameters: typedFor(names, tab.parameters),
});

export default function QueryView({ place }: { place: QueryPlace }) {
    const { graph } = place;
    const [tabs, change] = useTabs(graph, () => {
        const first = newTab("", place.at);
        return { tabs: [first], open: first.id };
    });
    const tab = openTab(tabs);
    const at = viewOf(tab);
    const update = (values: Partial<Tab>) =>
        change((before) => ({
            ...before,
            tabs: before.tabs.map((each) => (each.id === tab.id ? changed(each, values) : each)),
        }));
    const schema = useSchema(graph, at).data;
    const [checks, setChecks] = useState<Record<string, QueryCheck & { text: string }>>({});
    const checked = checks[tab.id];
    const names = tab.text.trim() === "" ? [] : (checked?.parameters ?? []);
    const typed = typedFor(names, tab.parameters);
    const [show, setShow] = useState<Shown>(place.show ?? "graph");
    const [base, setBase] = useState(place.base);
    const [baseCommit, setBaseCommit] = useState<string>();
    const runner = useRunner(graph, tab.id, () => void client.invalidateQueries());
    const { results, result, choose, start, stop } = runner;

    /** The address that this view has written, which is no link to follow. */
    const own = useRef("");
    const showInAddress = (shown: Tab, options: Partial<QueryPlace> = {}) => {
        const next = { ...placeOf(graph, shown, checks[shown.id]?.parameters ?? []), base, show, ...options };
        own.current = address(next);
        replaceAddress(next);
    };
    const changeTabs = (next: (tabs: Tabs) => Tabs) => {
        const after = next(tabs);
        change(() => after);
        showInAddress(openTab(after));
    };
    const onlyReads = checked?.text === tab.text && !checked.writes && checked.problems.length === 0;
    const runNow = () => {
        if (tab.text.trim() !== "" && !runner.isWriting) {
            showInAddress(tab);
            start({ cypher: tab.text, at, parameters: parameterValues(typed), readOnly: onlyReads });
        }
    };
    /** Continues with the refused statement, since those before it may have committed. */
    const repeat = (branch: string) => {
        const rest = results.slice(results.indexOf(result!)).map((each) => each.query.cypher);
        update({ branch, moment: undefined });
        showInAddress({ ...tab, branch, moment: undefined });
        start({ ...result!.query, cypher: rest.join("\n;\n"), at: branch });
    };
    /** Moves the tab to another version. A query that only reads runs again there; any other result is dropped. */
    const showVersion = (branch: string, moment: string | undefined) => {
        update({ branch, moment });
        showInAddress({ ...tab, branch, moment });
        if (runner.isWriting) {
            return;
        }
        if (result && checked && !checked.writes) {
            start({ cypher: tab.text, at: moment ?? branch, readOnly: true, parameters: parameterValues(typed) });
        } else {
            runner.forget(tab.id);
        }
    };
    const setShown = (next: Shown) => {
        setShow(next);
        showInAddress(tab, { show: next });
    };
    const compare = (next?: string) => {
        setBase(next);
        setShow("graph");
        showInAddress(tab, { base: next, show: "graph" });
    };
    const refresh = () =>
        results.length === 1 && checked?.writes === false && start({ ...result!.query, readOnly: true });
    /** Checks a tab's query. If the request fails, the editor marks nothing, and running the query shows why. */
    const checkTab = async (shown: Tab, signal: AbortSignal): Promise<QueryCheck | null> => {
        const found = await check(graph, shown.text, viewOf(shown), signal).catch(() => null);
        if (found) {
            setChecks((before) => ({ ...before, [shown.id]: { ...found, text: shown.text } }));
        }
        return found;
    };
    const checking = useRef<AbortController>(null);
    const checkText = async (text: string): Promise<QueryCheck | null> => {
        checking.current?.abort();
        checking.current = new AbortController();
        return text.trim() === "" ? null : checkTab({ ...tab, text }, checking.current.signal);
    };

    /** A link shows its result at once, without waiting for the editor, if it cannot change the graph. */
    const follow = useEffectEvent(async (signal: AbortSignal) => {
        const { text, at: linkAt, parameters = {} } = place;
        if (address(place) === own.current || (text === undefined && (linkAt ?? at) === at)) {
            return;
        }
        own.current = "";
        setBase(place.base);
        const after = withLink(tabs, text ?? tab.text, linkAt ?? "main", parameters);
        const opened = openTab(after);
        change(() => after);
        const found = text === undefined ? null : await checkTab(opened, signal);
        if (found && !found.writes && found.parameters.every((each) => Object.hasOwn(parameters, each))) {
            const values = parameterValues(typedFor(found.parameters, parameters));
            start({ cypher: opened.text, at: viewOf(opened), parameters: values, readOnly: true }, opened.id);
        }
    });
    useEffect(() => {
        const control = new AbortController();
        void follow(control.signal);
        return () => control.abort();
    }, [place]);
    // only when the schema arrives: an emptied editor stays empty
    const suggest = useEffectEvent(() => {
        if (schema && tabs.tabs.length === 1 && tab.text === "" && place.text === undefined) {
            update({ text: example(schema) });
        }
    });
    const hasSchema = schema !== undefined;
    useEffect(() => suggest(), [hasSchema]);

    return (
        <div className="query">
            <h1 className="hidden">Query {graph}</h1>
            <Bar
                actions={
                    <>
                        <SaveButton
                            graph={graph}
                            branch={tab.branch}
                            cypher={tab.text}
                            onBranch={(branch) => update({ branch, moment: undefined })}
                            title={tab.text.trim() === "" ? "" : title(tab.text)}
                            parameters={parameterValues(typed)}
                            writes={checked?.writes ?? false}
                        />
                        {results.some((each) => each.running) ? (
                            <Button onClickCapture={dropSecondClick} onClick={stop}>
                                <Square /> Stop
                            </Button>
                        ) : (
                            <Button primary onClickCapture={dropSecondClick} onClick={runNow}>
                                <Play /> Run <kbd>Ctrl ↵</kbd>
                            </Button>
                        )}
                    </>
                }
            >
                <AtPicker graph={graph} branch={tab.branch} moment={tab.moment} onChange={showVersion} />
            </Bar>
            <TabList tabs={tabs} change={changeTabs} onClose={runner.forget} />
            <div className="editor-frame" onKeyDownCapture={dropHeldRun}>
                <Suspense fallback={<pre className="editor-text">{tab.text}</pre>}>
                    <Editor
                        key={tab.id}
                        text={tab.text}
                        schema={schema}
                        onRun={runNow}
                        check={checkText}
                        onChange={(text) => update({ text })}
                    />
                </Suspense>
            </div>
            <Parameters
                typed={typed}
                run={runNow}
                onChange={(values) => update({ parameters: { ...tab.parameters, ...values } })}
            />
            {results.length > 1 && <Statements results={results} shown={result} choose={choose} />}
            {result && (
                <ResultBar
                    place={{ ...place, show, base: baseCommit ?? base }}
                    result={result}
                    show={show}
                    setShow={setShown}
                >
                    <BasePicker graph={graph} branch={tab.branch} base={base} onChange={compare} />
                </ResultBar>
            )}
            {result?.error && (
                <WriteFailure
                    graph={graph}
                    branch={result.query.at}
                    onBranch={repeat}
                    error={result.error}
                    place={results.length > 1 && `Statement ${results.indexOf(result) + 1}: `}
                />
            )}
            {result?.header && (
                <ResultBody
                    key={`${tab.id} ${result.query.cypher}`}
                    base={result.summary?.written ? undefined : base}
                    onCompared={setBaseCommit}
                    refresh={refresh}
                    graph={graph}
                    result={result}
                    schema={schema}
                    show={show}
                    writes={checked?.writes ?? false}
                />
            )}
            {!result && (
                <p className="empty">
                    Run the query to see its rows. <kbd>Ctrl ↵</kbd>
                </p>
            )}
            <Timeline
                key={tab.branch}
                graph={graph}
                branch={tab.branch}
                moment={tab.moment}
                onChange={(moment) => showVersion(tab.branch, moment)}
            />
        </div>
    );
}
