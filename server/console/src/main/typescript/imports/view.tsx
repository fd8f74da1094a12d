/** Files on their way into a graph: the proposal of the server, the corrections of the user, and the load. */
import { useEffect, useRef, useState } from "react";
import { Check } from "lucide-react";
import type { ReviewResolution, ImportProposal, LoadImport, LoadedImport, ReviewConflict } from "hedgerow-client/api";
import { HedgerowError } from "hedgerow-client/http";
import { client, useGraphs, useSchema } from "../base/data";
import { count, plural } from "../base/format";
import { Button, Failure, Placeholder } from "../base/parts";
import { go } from "../base/place";
import { hue } from "../base/values";
import { Page } from "../frame";
import { openQueries } from "../query/tabs";
import { ask } from "../query/run";
import { ConflictSection } from "../reviews/conflicts";
import { Dialects, withDialect } from "./dialects";
import { ImportButton, chosenFiles, forgetFiles } from "./files";
import { GraphCard } from "./graph";
import { POLICIES, type Policy, Preview, changesAnything, resolutions } from "./merge";
import { Options } from "./options";
import { Problems } from "./problems";
import { Questions } from "./questions";
import { type Choices, ImportRun, type Progress } from "./run";
import { TableCard } from "./table";

const HUES = 10;
const QUERIES = 3;
const GRAPH_NAME = /^[A-Za-z][\w./-]*$/;

const nameOf = (file: File | undefined): string =>
    (file?.name ?? "")
        .replace(/\.[a-z]+(\.gz|\.zst)?$/i, "")
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, "-")
        .replace(/^[-\d]+|-$/g, "") || "graph";

const isCount = (query: string): boolean => query.endsWith("RETURN count(*)");

/** The first queries that have rows. A number alone comes last, because it shows little. */
async function answered(graph: string, queries: string[]): Promise<string[]> {
    const found: string[] = [];
    for (const query of queries.toSorted((a, b) => Number(isCount(a)) - Number(isCount(b)))) {
        const rows = found.length < QUERIES ? await ask(graph, query).catch(() => []) : [];
        if (rows.length > 0) {
            found.push(query);
        }
    }
    return found;
}

function Running({ progress, cancel }: { progress: Progress; cancel: () => void }) {
    const { text, done, total, step = text, detail } = progress;
    const share = total ? done / total : 0;
    const first = useRef({ step: "", share, time: 0 });
    if (first.current.step !== step) {
        first.current = { step, share, time: performance.now() };
    }
    const seconds = (performance.now() - first.current.time) / 1000;
    const left = Math.ceil((seconds * (1 - share)) / (share - first.current.share));
    const remaining = seconds >= 2 && left > 0 && Number.isFinite(left) ? `, ${count(left)} s left` : "";
    return (
        <div className="import-progress" role="status">
            <span>
                {detail ? `${text}: ${detail}` : text}
                {remaining} …
            </span>
            <progress aria-label={text} max={total || 1} value={total ? done : undefined} />
            <Button small onClick={cancel}>
                Cancel
            </Button>
        </div>
    );
}

function NoFiles({ onFiles }: { onFiles: (files: Iterable<File>) => void }) {
    return (
        <section className="card drop-area">
            <p>Drop tables, graph files or Cypher scripts here. You see what they become before anything is written.</p>
            <ImportButton primary onFiles={onFiles}>
                Choose files
            </ImportButton>
        </section>
    );
}

/** The state of one import. Requests of the server follow the choices of the user. */
function useImport(files: File[], graph: string | undefined, policy: Policy) {
    const [choices, setChoices] = useState<Choices>({
        ...(graph === undefined ? {} : { graph }),
        files: {},
    });
    const [proposal, setProposal] = useState<ImportProposal | null>(null);
    const [preview, setPreview] = useState<LoadedImport>();
    const [conflicts, setConflicts] = useState<ReviewConflict[]>([]);
    const [progress, setProgress] = useState<Progress | null>(null);
    const [error, setError] = useState<Error | null>(null);
    const run = useRef<ImportRun>(null);
    const control = useRef(new AbortController());

    /** Does one thing at a time. The next one takes its place. */
    const act = async <T,>(work: (run: ImportRun, signal: AbortSignal) => Promise<T>): Promise<T | undefined> => {
        control.current.abort();
        const current = new AbortController();
        control.current = current;
        setError(null);
        try {
            return await work(run.current!, current.signal);
        } catch (failure) {
            if (!current.signal.aborted) {
                setError(failure as Error);
            }
            return undefined;
        } finally {
            if (control.current === current) {
                setProgress(null);
            }
        }
    };
    useEffect(() => {
        if (files.length === 0) {
            return undefined;
        }
        const created = new ImportRun(files, graph);
        run.current = created;
        return () => {
            control.current.abort();
            void created.end().catch(() => undefined);
        };
    }, [files, graph]);
    /** Conflicts are no failure of the page: they join those that the user has decided. */
    const merge = async (options: LoadImport, decided: ReviewConflict[], rows: number, signal: AbortSignal) => {
        try {
            const body = { ...options, ...POLICIES[policy], resolutions: resolutions(decided) };
            return await run.current!.load(choices, body, rows, setProgress, signal);
        } catch (failure) {
            if (!(failure instanceof HedgerowError) || failure.conflicts.length === 0) {
                throw failure;
            }
            const open = new Set(failure.conflicts.map((each) => each.id));
            setConflicts([
                ...decided.filter((each) => !open.has(each.conflict.id)),
                ...failure.conflicts.map((conflict) => ({ conflict })),
            ]);
            setPreview(undefined);
            return undefined;
        }
    };
    const compare = async (decided: ReviewConflict[], signal: AbortSignal) => {
        if (graph !== undefined && decided.every((each) => each.resolution)) {
            setPreview(await merge({ graph, dryRun: true }, decided, 0, signal));
        }
    };
    const decide = (item: ReviewConflict, chosen: Partial<ReviewResolution>) => {
        const resolution: ReviewResolution = { take: "value", actor: "", at: "", ...chosen };
        const decided = conflicts.map((each) => (each === item ? { ...each, resolution } : each));
        setConflicts(decided);
        setPreview(undefined);
        void act((_, signal) => compare(decided, signal));
    };
    useEffect(() => {
        setPreview(undefined);
        setConflicts([]);
        void act(async (importRun, signal) => {
            setProposal(await importRun.propose(choices, setProgress, signal));
            await compare([], signal);
        });
    }, [files, choices, policy]);
    return { choices, setChoices, proposal, preview, conflicts, decide, merge, progress, error, act, run, control };
}

function Import({ files, graph }: { files: File[]; graph: string | undefined }) {
    const [policy, setPolicy] = useState<Policy>("Keep manual edits, and ask about conflicts");
    const { choices, setChoices, proposal, preview, conflicts, decide, merge, progress, error, act, run, control } =
        useImport(files, graph, policy);
    const known = useSchema(graph ?? "", undefined, graph !== undefined).data;
    const captions = (type: string, property: string) =>
        Object.fromEntries(Object.entries({ ...choices.captions, [type]: property }).filter(([, each]) => each));
    const typeOf = (name: string) => [...(known?.nodes ?? []), ...(known?.edges ?? [])].find((e) => e.name === name);
    const graphs = useGraphs().data?.graphs ?? [];
    const [name, setName] = useState(nameOf(files[0]));
    const [loading, setLoading] = useState(false);
    const [warned, setWarned] = useState<LoadedImport>();
    const isTaken = graph === undefined && graphs.some((each) => each.name === name);
    const rows = proposal?.graph
        ? proposal.graph.nodes + proposal.graph.relationships
        : (proposal?.tables.reduce((sum, each) => sum + each.rows, 0) ?? 0);

    const wrongName = isTaken
        ? "There is a graph with this name. Open it, and drop the files there to change it."
        : graph === undefined && !GRAPH_NAME.test(name)
          ? `The name must be a letter, followed by letters, digits or . _ / -, got '${name}'.`
          : undefined;
    const hasWork = graph === undefined ? rows > 0 || proposal?.graph : preview && changesAnything(preview);

    const nodes = proposal?.tables.filter((each) => each.ends.length === 0 && each.key.length === 1) ?? [];
    const targets = [
        ...nodes.map((each) => each.type),
        ...(known?.nodes.map((each) => each.name) ?? []),
        ...nodes.flatMap(({ type, key, columns }) =>
            columns
                .filter((each) => each.type === "String" && !key.includes(each.property))
                .map((each) => `${type}.${each.name}`),
        ),
    ];

    const referenced = proposal?.tables.flatMap((each) => each.references) ?? [];
    // A type without a file has no other nodes than the created ones.
    const problems =
        proposal?.problems.filter((each) => each.kind !== "CREATED_NODE" || targets.includes(each.type)) ?? [];

    const questions = error instanceof HedgerowError ? error.questions : [];

    const load = async () => {
        setLoading(true);
        const target = graph === undefined ? { graph: name, create: true } : { graph, create: false };
        const loaded = await act((_, signal) => merge(target, conflicts, rows, signal));
        setLoading(false);
        if (!loaded) {
            return;
        }
        if (loaded.written.warnings) {
            setWarned(loaded);
        } else {
            await show(loaded);
        }
    };
    const show = async (loaded: LoadedImport) => {
        forgetFiles(graph);
        await client.invalidateQueries();
        if (loaded.review) {
            go({ view: "review", graph: graph ?? name, id: loaded.review });
        } else if (graph === undefined && !loaded.written.warnings) {
            const queries = await answered(name, proposal!.queries);
            openQueries(name, queries);
            go({ view: "query", graph: name, ...(queries[0] ? { text: queries[0] } : {}) });
        } else {
            go({ view: "graph", graph: graph ?? name });
        }
    };
    const leave = () => {
        forgetFiles(graph);
        go(graph === undefined ? { view: "graphs" } : { view: "graph", graph });
    };
    /** Stops the load, and keeps the proposal. */
    const cancel = async () => {
        if (!loading) {
            leave();
            return;
        }
        control.current.abort();
        await run.current!.end();
        await client.invalidateQueries();
    };
    if (warned) {
        return (
            <section className="card import-graph" aria-label="Imported">
                <p className="changed" role="alert">
                    {warned.written.warnings?.join(" ")}
                </p>
                <p>
                    <button onClick={() => void show(warned)}>Continue</button>
                </p>
            </section>
        );
    }
    return (
        <>
            {progress && <Running progress={progress} cancel={() => void cancel()} />}
            {error && questions.length === 0 && <Failure error={error} retry={() => setChoices({ ...choices })} />}
            {!loading && <Questions questions={questions} choices={choices} onChange={setChoices} />}
            <div hidden={loading}>
                <Dialects
                    files={proposal?.graph ? [] : files}
                    choices={choices.files}
                    open={error !== null && questions.length === 0}
                    choose={(file, choice) => setChoices({ ...choices, files: { ...choices.files, [file]: choice } })}
                >
                    <Options
                        choices={choices}
                        takesKeys={Boolean(known?.open ?? proposal?.graph)}
                        hasTables={!proposal?.graph}
                        onChange={setChoices}
                    />
                </Dialects>
            </div>
            {graph !== undefined && (
                <fieldset className="import" disabled={loading}>
                    <section className="card import-graph" aria-label="Changes">
                        <p>
                            <select
                                aria-label="Manual edits"
                                onChange={(event) => setPolicy(event.target.value as Policy)}
                            >
                                {Object.keys(POLICIES).map((each) => (
                                    <option key={each}>{each}</option>
                                ))}
                            </select>
                            <label>
                                <input
                                    type="checkbox"
                                    onChange={(event) => setChoices({ ...choices, sync: event.target.checked })}
                                />{" "}
                                Sync: delete imported rows that the files now lack
                            </label>
                        </p>
                        {preview && <Preview preview={preview} />}
                    </section>
                    {!loading && (
                        <ConflictSection
                            {...{ graph, conflicts, decide }}
                            branches={{ from: "The files", into: "main" }}
                            schema={known}
                            total={conflicts.length}
                            more={null}
                        />
                    )}
                </fieldset>
            )}
            {!proposal && progress && <Placeholder lines={6} />}
            {proposal && (
                <fieldset className="import" disabled={loading}>
                    {!proposal.graph && graph === undefined && referenced.length === 0 && (
                        <p>The proposal has no relationship. Choose below which columns refer to nodes.</p>
                    )}
                    {problems.length > 0 && (
                        <Problems
                            problems={problems}
                            choices={choices}
                            choose={(choice) => setChoices({ ...choices, ...choice })}
                        />
                    )}
                    {proposal.notes.map((note) => (
                        <p key={note} className="changed" role="status">
                            {note}
                        </p>
                    ))}
                    {proposal.graph && <GraphCard graph={proposal.graph} />}
                    {proposal.tables.map((table, index) => (
                        <TableCard
                            key={table.files.join()}
                            table={table}
                            targets={targets}
                            hue={typeOf(table.type) ? hue(known, table.type) : `hue-${(index % HUES) + 1}`}
                            known={typeOf(table.type)}
                            rows={proposal.samples[table.files[0]!] ?? []}
                            choice={choices.files[table.files[0]!] ?? {}}
                            caption={proposal.captions[table.type]}
                            chooseCaption={(property) =>
                                setChoices({ ...choices, captions: captions(table.type, property) })
                            }
                            choose={(choice) =>
                                setChoices({
                                    ...choices,
                                    // the choice can rename the type or the property
                                    captions: captions(table.type, ""),
                                    files: {
                                        ...choices.files,
                                        ...Object.fromEntries(
                                            table.files.map((file) => [file, withDialect(choice, choices.files[file])]),
                                        ),
                                    },
                                })
                            }
                        />
                    ))}
                    {proposal.unused.length > 0 && (
                        <p className="muted">Left out, for lack of rows or a type: {proposal.unused.join(", ")}</p>
                    )}
                    <div className="import-end">
                        {graph === undefined && (
                            <label>
                                Name of the graph
                                <input
                                    value={name}
                                    maxLength={100}
                                    spellCheck={false}
                                    aria-invalid={wrongName !== undefined}
                                    onChange={(event) => setName(event.target.value.trim())}
                                />
                            </label>
                        )}
                        <Button
                            primary
                            disabled={wrongName !== undefined || progress !== null || !hasWork}
                            onClick={() => void load()}
                        >
                            <Check /> {graph === undefined ? `Load ${plural(rows, "row")}` : "Review the changes"}
                        </Button>
                        <Button onClick={leave}>Cancel</Button>
                        <span className={wrongName ? "changed" : "muted"}>
                            {wrongName ??
                                (graph === undefined
                                    ? "All rows are one commit."
                                    : `The changes go to a branch. ${graph} changes when you merge it.`)}
                        </span>
                    </div>
                </fieldset>
            )}
        </>
    );
}

/** Files with the same name take the place of earlier ones, such as a corrected file. */
const joined = (before: File[], added: File[]): File[] => [
    ...before.filter((file) => added.every((each) => each.name !== file.name)),
    ...added,
];

export default function ImportView({ graph }: { graph?: string }) {
    const [files, setFiles] = useState(() => chosenFiles(graph));
    const add = (chosen: Iterable<File>) => setFiles((before) => joined(before, [...chosen]));
    return (
        <Page
            title={graph === undefined ? "Import files" : `Import files into ${graph}`}
            actions={files.length > 0 && <ImportButton onFiles={add}>Add files</ImportButton>}
        >
            {files.length === 0 ? <NoFiles onFiles={add} /> : <Import files={files} graph={graph} />}
        </Page>
    );
}
