/** Queries on one graph: editor, table, drawing and plan. */
import { type ReactNode, Suspense, lazy, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { Download, ListTree, Play, Plus, Square, Table2, Waypoints, X } from "lucide-react";
import type { QueryCheck, Schema } from "hedgerow-client/api";
import { client, useSchema } from "../base/data";
import { count, milliseconds, plural, totals } from "../base/format";
import { Button, Chip, CopyButton, Failure, Segments } from "../base/parts";
import { PickerButton } from "../base/picker";
import { type Place, type Result as Shown, address, rename } from "../base/place";
import { captionProperty } from "../base/values";
import { Bar } from "../frame";
import { WriteFailure } from "../reviews/repeat";
import { CommitLink } from "../views/commits";
import { AtPicker, BasePicker } from "./at";
import { Timeline } from "./timeline";
import { type Format, download } from "./export";
import { edgePattern, name } from "./names";
import { type Result, useRunner } from "./result";
import { ResultBody } from "./results";
import { ROWS_MAX, check } from "./run";
import { SaveButton } from "./save";
import { type Tab, type Tabs, newTab, parameterValues, title, useTabs, viewOf, withLink } from "./tabs";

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

function TabList({ tabs, change }: { tabs: Tabs; change: (next: (tabs: Tabs) => Tabs) => void }) {
    const close = (id: string) =>
        change((before) => {
            const left = before.tabs.filter((each) => each.id !== id);
            const all = left.length > 0 ? left : [newTab("")];
            return { tabs: all, open: all.some((each) => each.id === before.open) ? before.open : all.at(-1)!.id };
        });
    const add = () =>
        change((before) => {
            const tab = newTab("", before.tabs.find((each) => each.id === before.open)?.branch);
            return { tabs: [...before.tabs, tab], open: tab.id };
        });
    return (
        <div className="query-tabs">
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

function Parameters({ names, tab, update }: { names: string[]; tab: Tab; update: (change: Partial<Tab>) => void }) {
    if (names.length === 0) {
        return null;
    }
    return (
        <div className="parameters">
            {names.map((each) => (
                <label key={each}>
                    <code>${each}</code>
                    <input
                        value={tab.parameters[each] ?? ""}
                        placeholder="text or JSON"
                        spellCheck={false}
                        onChange={(event) => update({ parameters: { ...tab.parameters, [each]: event.target.value } })}
                    />
                </label>
            ))}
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
const linkTo = (place: QueryPlace, result: Result): string =>
    new URL(
        address({ ...place, at: result.header?.commit ?? result.query.at, text: result.query.cypher }),
        location.origin,
    ).href;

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
        run: () => void download(place.graph, { ...result.query, readOnly: true }, format).catch(setError),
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
            <CopyButton text={() => linkTo(place, result)}>Copy link</CopyButton>
            {error && <Failure error={new Error(`Cannot export the rows: ${error.message}`)} />}
        </div>
    );
}

/** The tabs of the graph, with the query of the address in front. */
function useOpenTabs(place: QueryPlace, schema: Schema | undefined) {
    const [tabs, change] = useTabs(place.graph, () => {
        const tab = newTab("", place.at);
        return { tabs: [tab], open: tab.id };
    });
    useEffect(() => {
        if (place.text !== undefined) {
            change((before) => withLink(before, place.text!, place.at));
        }
    }, [place.text, place.at, change]);
    const tab = tabs.tabs.find((each) => each.id === tabs.open) ?? tabs.tabs[0]!;
    const update = useCallback(
        (values: Partial<Tab>) =>
            change((before) => ({
                ...before,
                tabs: before.tabs.map((each) => (each.id === before.open ? { ...each, ...values } : each)),
            })),
        [change],
    );
    const untouched = tabs.tabs.length === 1 && tab.text === "" && place.text === undefined;
    useEffect(() => {
        if (schema && untouched) {
            update({ text: example(schema) });
        }
        // only when the schema arrives: an emptied editor stays empty
    }, [schema === undefined]);
    return { tabs, change, tab, update };
}

const keyOf = (at: string, text: string): string => `${at} ${text}`;

export default function QueryView({ place }: { place: QueryPlace }) {
    const { graph } = place;
    const schema = useSchema(graph, place.at).data;
    const { tabs, change, tab, update } = useOpenTabs(place, schema);
    const [checked, setChecked] = useState<QueryCheck | null>(null);
    const [show, setShow] = useState<Shown>(place.show ?? "graph");
    const [base, setBase] = useState(place.base);
    useEffect(() => setBase(place.base), [place.base]);
    const [baseCommit, setBaseCommit] = useState<string>();
    const { results, result, choose, start, stop } = useRunner(graph, () => void client.invalidateQueries());

    const checks = useRef<AbortController>(null);
    const at = viewOf(tab);
    const parameters = useMemo(() => (tab.text.trim() === "" ? [] : (checked?.parameters ?? [])), [tab.text, checked]);

    /** The last query that ran, so that its own address does not run it again. */
    const ran = useRef("");
    const runNow = () => {
        // starting again would repeat the writes that have committed
        if (
            tab.text.trim() !== "" &&
            !results.some((each) => each.running && (results.length > 1 || checked?.writes))
        ) {
            ran.current = keyOf(at, tab.text);
            rename({ view: "query", graph, base, at, show, text: tab.text });
            start({ cypher: tab.text, at, parameters: parameterValues(tab, parameters) });
        }
    };
    /** Continues with the refused statement, since those before it may have committed. */
    const repeat = (branch: string) => {
        const rest = results.slice(results.indexOf(result!)).map((each) => each.query.cypher);
        update({ branch, moment: undefined });
        ran.current = keyOf(branch, tab.text);
        rename({ view: "query", graph, base, at: branch, show, text: tab.text });
        start({ ...result!.query, cypher: rest.join("\n;\n"), at: branch });
    };
    /** Shows the same query at another commit, if it only reads. */
    const travel = (moment: string | undefined) => {
        const next = moment ?? tab.branch;
        update({ moment });
        if (result && checked && !checked.writes) {
            ran.current = keyOf(next, tab.text);
            rename({ view: "query", graph, base, at: next, show, text: tab.text });
            start({ cypher: tab.text, at: next, readOnly: true, parameters: parameterValues(tab, parameters) });
        }
    };
    const setShown = (next: Shown) => {
        setShow(next);
        rename({ view: "query", graph, base, at, show: next, text: tab.text });
    };
    const compare = (next?: string) => {
        setBase(next);
        setShow("graph");
        rename({ view: "query", graph, base: next, at, text: tab.text });
    };
    const refresh = () =>
        results.length === 1 && checked?.writes === false && start({ ...result!.query, readOnly: true });
    const checkText = async (text: string): Promise<QueryCheck | null> => {
        checks.current?.abort();
        checks.current = new AbortController();
        if (text.trim() === "") {
            return null;
        }
        // without an answer there are no marks; to run the query reports the reason
        const found = await check(graph, text, at, checks.current.signal).catch(() => null);
        setChecked((before) => found ?? before);
        return found;
    };
    // a link shows its result at once, without waiting for the editor, if it cannot change the graph
    useEffect(() => {
        const { text, at: linkAt = "main" } = place;
        if (text === undefined || ran.current === keyOf(linkAt, text)) {
            return undefined;
        }
        const control = new AbortController();
        check(graph, text, linkAt, control.signal).then(
            (found) => {
                setChecked(found);
                if (!found.writes && found.parameters.length === 0) {
                    ran.current = keyOf(linkAt, text);
                    start({ cypher: text, at: linkAt, parameters: {}, readOnly: true });
                }
            },
            () => undefined,
        );
        return () => control.abort();
    }, [place.text, place.at]);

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
                            parameters={parameterValues(tab, parameters)}
                            writes={checked?.writes ?? false}
                        />
                        {results.some((each) => each.running) ? (
                            <Button onClick={stop}>
                                <Square /> Stop
                            </Button>
                        ) : (
                            <Button primary onClick={runNow}>
                                <Play /> Run <kbd>Ctrl ↵</kbd>
                            </Button>
                        )}
                    </>
                }
            >
                <AtPicker
                    graph={graph}
                    branch={tab.branch}
                    moment={tab.moment}
                    onChange={(branch, moment) => update({ branch, moment })}
                />
            </Bar>
            <TabList tabs={tabs} change={change} />
            <div className="editor-frame">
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
            <Parameters names={parameters} tab={tab} update={update} />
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
                    key={result.query.cypher}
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
            <Timeline key={tab.branch} graph={graph} branch={tab.branch} moment={tab.moment} onChange={travel} />
        </div>
    );
}
