import type { Json } from "hedgerow-client/api";
/**
 * Queries that the user has open, for each graph. They survive a reload and a lost session. Each window has its own;
 * a new one begins with those that were changed last.
 */
import { useEffect, useState } from "react";

export interface Tab {
    id: string;
    text: string;
    /** The branch that the tab reads and changes. */
    branch: string;
    /** A commit or time, if the tab does not read the newest state of the branch. */
    moment?: string;
    /** Values of the parameters, as typed. */
    parameters: Record<string, string>;
}

export interface Tabs {
    tabs: Tab[];
    open: string;
}

const TABS_MAX = 20;

export const viewOf = (tab: Tab): string => tab.moment ?? tab.branch;

const isMoment = (at: string): boolean => /^co_|^\d{4}-|~/.test(at);

let next = 0;

export function newTab(text: string, at = "main"): Tab {
    const id = `${Date.now().toString(36)}${next++}`;
    return isMoment(at)
        ? { id, text, branch: "main", moment: at, parameters: {} }
        : { id, text, branch: at, parameters: {} };
}

/** The first comment of the query, else its beginning. */
export function title(text: string): string {
    const comment = /^\s*\/\/\s*(.+)/.exec(text)?.[1];
    const line = comment ?? text.trim().replace(/\s+/g, " ");
    return line === "" ? "New query" : line.length > 28 ? `${line.slice(0, 27)}…` : line;
}

const keyOf = (graph: string): string => `hedgerow:tabs:${graph}`;

function read(graph: string): Tabs | undefined {
    const key = keyOf(graph);
    try {
        const stored: Tabs | null = JSON.parse(sessionStorage.getItem(key) ?? localStorage.getItem(key) ?? "null");
        return stored && stored.tabs.length > 0 ? stored : undefined;
    } catch {
        return undefined;
    }
}

/** Adds the query of a link, unless a tab has it already. */
export function withLink(tabs: Tabs, text: string, at: string | undefined): Tabs {
    const known = tabs.tabs.find((each) => each.text === text && (at === undefined || viewOf(each) === at));
    if (known) {
        return { ...tabs, open: known.id };
    }
    const added = newTab(text, at);
    const kept = tabs.tabs.filter((each) => each.text.trim() !== "").slice(1 - TABS_MAX);
    return { tabs: [...kept, added], open: added.id };
}

/** Adds tabs before the query view of the graph opens. The first one is open then. */
export function openQueries(graph: string, texts: string[]): void {
    const added = texts.map((text) => newTab(text));
    if (added.length > 0) {
        const known = read(graph)?.tabs ?? [];
        const tabs = { tabs: [...known, ...added].slice(-TABS_MAX), open: added[0]!.id };
        sessionStorage.setItem(keyOf(graph), JSON.stringify(tabs));
    }
}

/** The tabs of a graph, which are stored at every change. */
export function useTabs(graph: string, first: () => Tabs): [Tabs, (change: (tabs: Tabs) => Tabs) => void] {
    const [tabs, setTabs] = useState(() => read(graph) ?? first());
    useEffect(() => {
        const text = JSON.stringify(tabs);
        sessionStorage.setItem(keyOf(graph), text);
        localStorage.setItem(keyOf(graph), text);
    }, [graph, tabs]);
    return [tabs, setTabs];
}

/** The values of parameters: JSON, else text. */
export function parameterValues(tab: Tab, names: string[]): Record<string, Json> {
    return Object.fromEntries(names.map((name) => [name, parameterValue(tab.parameters[name] ?? "")]));
}

function parameterValue(typed: string): Json {
    try {
        return JSON.parse(typed) as Json;
    } catch {
        return typed;
    }
}
