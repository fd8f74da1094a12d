/** What opens above every view: the search for places, nodes and actions, and the list of keys. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import {
    Database,
    FileUp,
    GitBranch,
    GitPullRequestArrow,
    History,
    House,
    Keyboard,
    Link2,
    LogOut,
    Rocket,
    SquareTerminal,
    SunMoon,
    Table2,
    Workflow,
} from "lucide-react";
import type { StoredQuery, Schema } from "hedgerow-client/api";
import { useStoredQueries, useGraphs, useSchema } from "./base/data";
import { Button, Failure, TypeName } from "./base/parts";
import { type Choice, Picker } from "./base/picker";
import { type Place, go } from "./base/place";
import { setTheme, useTheme } from "./base/theme";
import { caption, hue, keyText } from "./base/values";
import { Dialog } from "./dialog";
import { useServerPlaces } from "./operate/places";
import { parameterTexts } from "./query/parameters";
import { RunStored } from "./query/stored";
import { type FoundNode, findNodes } from "./query/find";
import { Highlighted, type Match, searchNodes } from "./query/search";
import { signOut } from "./session";
import { name } from "./query/names";

const OPEN_FIND = "hedgerow:find";
const TYPING_MS = 120;
/** A search can call an embedding model, so it waits for a longer pause. */
const SEARCH_TYPING_MS = 300;
const SINGLE_KEYS = "hedgerow:single-keys";

export const singleKeysAreOn = (): boolean => localStorage.getItem(SINGLE_KEYS) !== "off";

export const openFind = (): void => void window.dispatchEvent(new Event(OPEN_FIND));

function placesOf(graph: string, at: string): Choice[] {
    const place = (to: Place, text: string, icon: ReactNode): Choice => ({
        id: text,
        text,
        icon,
        group: graph,
        run: () => go(to),
    });
    return [
        place({ view: "query", graph, at }, "Query", <SquareTerminal />),
        place({ view: "graph", graph }, "Overview", <House />),
        place({ view: "data", graph, at }, "Data", <Table2 />),
        place({ view: "schema", graph, at }, "Schema", <Workflow />),
        place({ view: "reviews", graph }, "Reviews", <GitPullRequestArrow />),
        place({ view: "branches", graph }, "Branches", <GitBranch />),
        place({ view: "history", graph }, "History", <History />),
        place({ view: "releases", graph }, "Releases", <Rocket />),
    ];
}

function nodeChoices(at: string, schema: Schema, nodes: FoundNode[]): Choice[] {
    return nodes.map(({ text, node }) => ({
        id: `${node.type} ${keyText(node.key)}`,
        // the server has already matched the text
        text,
        label: <TypeName hue={hue(schema, node.type)}>{caption(node)}</TypeName>,
        hint: node.type,
        group: "Nodes",
        run: () => go({ view: "node", graph: schema.graph, type: node.type, key: keyText(node.key), at }),
    }));
}

/** Hits of the search, without the nodes that are listed by their name already. */
function matchChoices(at: string, schema: Schema, matches: Match[], named: Choice[]): Choice[] {
    return nodeChoices(at, schema, matches)
        .map((choice, index): Choice => {
            const passage = matches[index]?.passage;
            return {
                ...choice,
                label: (
                    <>
                        {choice.label} {passage && <Highlighted passage={passage} />}
                    </>
                ),
                group: "Matches",
            };
        })
        .filter((choice) => !named.some((other) => other.id === choice.id && other.text === choice.text));
}

/** What a lookup finds for the text, after a pause in typing. */
function useFound<T>(
    text: string,
    pauseMs: number,
    lookup: ((text: string, signal: AbortSignal) => Promise<T[]>) | undefined,
) {
    const [last, setLast] = useState<{ text: string; found: T[]; error?: Error }>({ text: "", found: [] });
    const words = lookup && text.trim().length >= 2 ? text.trim() : "";
    useEffect(() => {
        if (!lookup || words === "") {
            return undefined;
        }
        const control = new AbortController();
        const timer = setTimeout(() => {
            lookup(words, control.signal).then(
                (found) => setLast({ text: words, found }),
                (error: Error) => control.signal.aborted || setLast({ text: words, found: [], error }),
            );
        }, pauseMs);
        return () => {
            clearTimeout(timer);
            control.abort();
        };
    }, [lookup, pauseMs, words]);
    return words === ""
        ? { found: [], error: undefined, isPending: false }
        : { ...last, isPending: last.text !== words };
}

/** Nodes whose key or name contains the text, then those with its words. `note` says why there can be more. */
function useNodeChoices(schema: Schema | undefined, at: string, text: string) {
    const byName = useMemo(
        () => schema && ((words: string, signal: AbortSignal) => findNodes(schema, at, words, signal)),
        [at, schema],
    );
    const byWords = useMemo(
        () => schema && ((words: string, signal: AbortSignal) => searchNodes(schema.graph, at, words, signal)),
        [at, schema],
    );
    const nodes = useFound(text, TYPING_MS, byName);
    const matches = useFound(text, SEARCH_TYPING_MS, byWords);
    const named = schema ? nodeChoices(at, schema, nodes.found) : [];
    const error = nodes.error ?? matches.error;
    return {
        nodes: schema ? [...named, ...matchChoices(at, schema, matches.found, named)] : [],
        note:
            nodes.isPending || matches.isPending
                ? "Searching …"
                : error && `Not all nodes were searched. ${error.message}`,
    };
}

type Stored = { graph: string; at: string; query: StoredQuery };

function Find({
    place,
    onClose,
    openKeys,
    openStored,
    onStay,
}: {
    place: Place;
    onClose: () => void;
    openKeys: () => void;
    openStored: (stored: Stored) => void;
    /** Gets the reason why the user could not be signed out. */
    onStay: (error: Error) => void;
}) {
    const serverPlaces = useServerPlaces();
    const graph = ("graph" in place && place.graph) || "";
    const at = ("at" in place && place.at) || "main";
    const [text, setText] = useState("");
    const graphs = useGraphs().data?.graphs ?? [];
    const schema = useSchema(graph, at, graph !== "").data;
    const { nodes, note } = useNodeChoices(schema, at, text);
    const queries = useStoredQueries(graph, graph !== "").data?.queries ?? [];
    const theme = useTheme();
    const choices: Choice[] = [
        ...(graph ? placesOf(graph, at) : []),
        ...nodes,
        ...queries.map((query): Choice => ({
            id: `query ${query.name}`,
            text: query.name,
            hint: query.kind,
            icon: <SquareTerminal />,
            group: "Queries",
            run: () =>
                query.cypher && !query.types && query.kind !== "mutation"
                    ? go({ view: "query", graph, at, text: query.cypher, parameters: parameterTexts(query.parameters) })
                    : openStored({ graph, at, query }),
        })),
        ...(schema?.nodes ?? []).map((type): Choice => ({
            id: `type ${type.name}`,
            text: `${type.name} nodes`,
            label: <TypeName hue={hue(schema, type.name)}>{type.name}</TypeName>,
            hint: "show some",
            group: "Types",
            run: () => go({ view: "query", graph, at, text: `MATCH (n:${name(type.name)}) RETURN n LIMIT 50` }),
        })),
        ...graphs
            .filter((each) => each.name !== graph)
            .map((each): Choice => ({
                id: each.id,
                text: each.name,
                icon: <Database />,
                group: "Graphs",
                run: () => go({ view: "graph", graph: each.name }),
            })),
        { id: "all", text: "All graphs", icon: <Database />, group: "Graphs", run: () => go({ view: "graphs" }) },
        ...serverPlaces.map(({ view, text, icon }) => ({
            id: view,
            text,
            icon,
            group: "Database",
            run: () => go({ view }),
        })),
        {
            id: "import",
            text: "Import files",
            icon: <FileUp />,
            group: "Actions",
            run: () => go(graph ? { view: "import", graph } : { view: "import" }),
        },
        {
            id: "link",
            text: "Copy link to this page",
            icon: <Link2 />,
            group: "Actions",
            run: () => void navigator.clipboard.writeText(location.href),
        },
        {
            id: "theme",
            text: "Change theme",
            icon: <SunMoon />,
            hint: theme,
            group: "Actions",
            run: () => setTheme(theme === "dark" ? "light" : "dark"),
        },
        { id: "keys", text: "Show all keys", icon: <Keyboard />, hint: "?", group: "Actions", run: openKeys },
        { id: "out", text: "Sign out", icon: <LogOut />, group: "Actions", run: () => void signOut().catch(onStay) },
    ];
    return (
        <Dialog label="Find or run" className="find-dialog" onClose={onClose}>
            <Picker
                label="Find or run"
                placeholder={
                    graph ? `Find in ${graph}${at === "main" ? "" : `@${at}`}, or run an action` : "Find or run"
                }
                choices={choices}
                onDone={onClose}
                onText={setText}
                note={note}
            />
        </Dialog>
    );
}

const keys: [string, string][] = [
    ["Ctrl K", "Find graphs, nodes, types and actions"],
    ["Ctrl Enter", "Run the query; commit the changed rows"],
    ["Ctrl Space", "Complete a name in the editor"],
    ["J, K", "Next and previous row"],
    ["1, 2, 3", "Choose a side of a conflict; Enter resolves it, N leads to the next"],
    ["G", "Draw the changes of a review, or those of the row"],
    ["X", "Leave the row out of the review"],
    ["Enter", "Open the row"],
    ["[, ]", "Show the graph at the earlier or later commit"],
    ["?", "Show this list"],
    ["Esc", "Close what is open"],
];

function Keys({ onClose }: { onClose: () => void }) {
    const [single, setSingle] = useState(singleKeysAreOn);
    return (
        <Dialog label="Keys" className="keys-dialog" onClose={onClose}>
            <h2>Keys</h2>
            <dl>
                {keys.map(([key, meaning]) => (
                    <div key={key}>
                        <dt>
                            <kbd>{key}</kbd>
                        </dt>
                        <dd>{meaning}</dd>
                    </div>
                ))}
            </dl>
            <label>
                <input
                    type="checkbox"
                    checked={single}
                    onChange={(event) => {
                        localStorage.setItem(SINGLE_KEYS, event.target.checked ? "on" : "off");
                        setSingle(event.target.checked);
                    }}
                />
                Single keys such as <kbd>J</kbd> are on
            </label>
            <Button onClick={onClose}>Close</Button>
        </Dialog>
    );
}

/** Moves the focus over the rows of the view. */
function moveFocus(step: number): void {
    const rows = [...document.querySelectorAll<HTMLElement>("#content [data-row]")];
    const current = rows.findIndex((row) => row.contains(document.activeElement));
    rows[current < 0 ? 0 : Math.max(0, Math.min(rows.length - 1, current + step))]?.focus();
}

const isTyping = (target: EventTarget | null): boolean =>
    target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName));

/** Whether a key is for the view: no shortcut, not typed into a field, and nothing is open above. */
export const isSingleKey = (event: KeyboardEvent): boolean =>
    !event.ctrlKey &&
    !event.metaKey &&
    !event.altKey &&
    !isTyping(event.target) &&
    singleKeysAreOn() &&
    !document.querySelector("dialog[open], :popover-open");

export function Overlays({ place }: { place: Place }) {
    const [open, setOpen] = useState<"find" | "keys" | null>(null);
    const [stored, setStored] = useState<Stored | null>(null);
    const [stay, setStay] = useState<Error>();
    useEffect(() => {
        const press = (event: KeyboardEvent) => {
            if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k") {
                event.preventDefault();
                setOpen("find");
                return;
            }
            if (!isSingleKey(event)) {
                return;
            }
            if (event.key === "j" || event.key === "k") {
                moveFocus(event.key === "j" ? 1 : -1);
            } else if (event.key === "?") {
                setOpen("keys");
            }
        };
        const find = () => setOpen("find");
        window.addEventListener("keydown", press);
        window.addEventListener(OPEN_FIND, find);
        return () => {
            window.removeEventListener("keydown", press);
            window.removeEventListener(OPEN_FIND, find);
        };
    }, []);
    const close = () => setOpen(null);
    return (
        <>
            {open === "find" && (
                <Find
                    place={place}
                    onClose={close}
                    openStored={setStored}
                    onStay={setStay}
                    openKeys={() => setOpen("keys")}
                />
            )}
            {stored && <RunStored {...stored} onClose={() => setStored(null)} />}
            {stay && (
                <Dialog label="Sign out" className="form-dialog" onClose={() => setStay(undefined)}>
                    <Failure error={stay} place="You are still signed in. " />
                </Dialog>
            )}
            {open === "keys" && <Keys onClose={close} />}
        </>
    );
}
