/**
 * Queries that the user has open, for each graph. They survive a reload and a lost session. Each window has its own;
 * a new one begins with those of all windows.
 */
import { useEffect, useRef, useState } from "react";
import { hasPassword, withoutPassword } from "../base/passwords";
import { isMoment } from "../base/place";
import { readDraft, writeDraft } from "../base/storage";

export interface Tab {
    id: string;
    text: string;
    /** The branch that the tab reads and changes. */
    branch: string;
    /** A commit or time, if the tab does not read the newest state of the branch. */
    moment?: string | undefined;
    /** Values of the parameters, as typed. */
    parameters: Record<string, string>;
    /** Whether a link has opened it and the user has not edited it, so that closing it loses nothing that was typed. */
    isLink?: boolean;
}

export interface Tabs {
    tabs: Tab[];
    open: string;
}

/** Older tabs of links make room for a new one. */
const LINKS_MAX = 20;

export const viewOf = (tab: Tab): string => tab.moment ?? tab.branch;

export const openTab = ({ tabs, open }: Tabs): Tab => tabs.find((each) => each.id === open) ?? tabs[0]!;

let next = 0;

export function newTab(text: string, at = "main"): Tab {
    const id = `${Date.now().toString(36)}${next++}`;
    return isMoment(at)
        ? { id, text, branch: "main", moment: at, parameters: {} }
        : { id, text, branch: at, parameters: {} };
}

/** The tab after a change by the user. A parameter that was a password does not outlive its command. */
export function changed(tab: Tab, values: Partial<Tab>): Tab {
    const after = { ...tab, ...values };
    const isTyped = after.text !== tab.text || after.parameters !== tab.parameters;
    const forgets = hasPassword(tab.text) && !hasPassword(after.text);
    return { ...after, ...(isTyped && { isLink: false }), ...(forgets && { parameters: {} }) };
}

/** The first comment of the query, else its beginning. */
export function title(text: string): string {
    const shown = withoutPassword(text);
    const comment = /^\s*\/\/\s*(.+)/.exec(shown)?.[1];
    const line = comment ?? shown.trim().replace(/\s+/g, " ");
    return line === "" ? "New query" : line.length > 28 ? `${line.slice(0, 27)}…` : line;
}

const nameOf = (graph: string): string => `tabs:${graph}`;

const read = (graph: string): Tabs | undefined => readDraft(nameOf(graph), sessionStorage) ?? readDraft(nameOf(graph));

const storable = (tab: Tab): Tab =>
    hasPassword(tab.text) ? { ...tab, text: withoutPassword(tab.text), parameters: {} } : tab;

/** The list that all windows share gets only what this one has opened, changed or closed since `before`. */
function write(graph: string, { tabs, open }: Tabs, before: Tab[]): void {
    writeDraft(nameOf(graph), { tabs: tabs.map(storable), open }, sessionStorage);
    const shared = new Map(readDraft<Tabs>(nameOf(graph))?.tabs.map((tab) => [tab.id, tab]));
    before.filter(({ id }) => tabs.every((tab) => tab.id !== id)).forEach(({ id }) => shared.delete(id));
    tabs.filter((tab) => !before.includes(tab) || !shared.has(tab.id)).forEach((tab) => shared.set(tab.id, tab));
    writeDraft(nameOf(graph), { tabs: [...shared.values()].map(storable), open });
}

/** Opens the query of a link, in the tab that has it already, or else in a new one. */
export function withLink(tabs: Tabs, text: string, at: string, parameters: Record<string, string> = {}): Tabs {
    const known = [openTab(tabs), ...tabs.tabs].find(
        (each) =>
            each.text === text &&
            viewOf(each) === at &&
            Object.entries(parameters).every(([name, typed]) => each.parameters[name] === typed),
    );
    if (known) {
        return { ...tabs, open: known.id };
    }
    const added = { ...newTab(text, at), parameters, isLink: true };
    const closed = tabs.tabs.filter((each) => each.isLink).slice(0, 1 - LINKS_MAX);
    const kept = tabs.tabs.filter((each) => each.text.trim() !== "" && !closed.includes(each));
    return { tabs: [...kept, added], open: added.id };
}

/** Adds tabs before the query view of the graph opens. The first one is open then. */
export function openQueries(graph: string, texts: string[]): void {
    const added = texts.map((text) => ({ ...newTab(text), isLink: true }));
    if (added.length > 0) {
        const known = read(graph)?.tabs ?? [];
        write(graph, { tabs: [...known, ...added], open: added[0]!.id }, known);
    }
}

/** The tabs of a graph, which are stored at every change. */
export function useTabs(graph: string, first: () => Tabs): [Tabs, (change: (tabs: Tabs) => Tabs) => void] {
    const [tabs, setTabs] = useState(() => read(graph) ?? first());
    const written = useRef(tabs.tabs);
    useEffect(() => {
        write(graph, tabs, written.current);
        written.current = tabs.tabs;
    }, [graph, tabs]);
    return [tabs, setTabs];
}
