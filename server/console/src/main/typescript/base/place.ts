/** The places of the console and their addresses. */
import { useSyncExternalStore } from "react";
import { hasPassword } from "./passwords";

export type Result = "table" | "graph" | "plan";

export type Place =
    | { view: "graphs" }
    | { view: "import"; graph?: string }
    | { view: "operations"; id?: string }
    | { view: "fleet" }
    | { view: "queries" }
    | { view: "tables" }
    | { view: "table"; name: string }
    | { view: "access" }
    | { view: "audit" }
    | { view: "backups"; of?: string }
    | { view: "graph"; graph: string }
    | {
          view: "query";
          graph: string;
          at?: string;
          base?: string | undefined;
          show?: Result;
          text?: string | undefined;
          /** The query's parameters, as the user has typed them. */
          parameters?: Record<string, string>;
      }
    | { view: "schema"; graph: string; at?: string; show?: "text" }
    | { view: "node"; graph: string; type: string; key: string; at?: string }
    | {
          view: "data";
          graph: string;
          type?: string;
          at?: string;
          where?: Record<string, string>;
          sort?: string;
          /** Whether it shows the newest commit in place of a release. */
          newest?: boolean | undefined;
      }
    | { view: "history"; graph: string; at?: string }
    | { view: "commit"; graph: string; id: string }
    | { view: "branches"; graph: string }
    | { view: "releases"; graph: string; at?: string }
    | { view: "reviews"; graph: string; show?: "merged" | "closed" }
    | { view: "review"; graph: string; id: string }
    | { view: "unknown" };

export type View = Place["view"];

/** Whether `at` names a commit or a time, and no branch. */
export const isMoment = (at: string): boolean => /^co_|^\d{4}-|~/.test(at);

/** Whether a browser would remove this segment from a path, however it is escaped. */
export const isDotSegment = (segment: string): boolean => /^\.{0,2}$/.test(segment);

/** The address of a place. Queries are in the fragment, which browsers do not send to servers. */
export function address(place: Place): string {
    const graph = "graph" in place && place.graph ? `/g/${encodeURIComponent(place.graph)}` : "";
    const options = new URLSearchParams();
    if ("at" in place && place.at && place.at !== "main") {
        options.set("at", place.at);
    }
    if ("base" in place && place.base) {
        options.set("base", place.base);
    }
    if ("show" in place && place.show && place.show !== "graph") {
        options.set("show", place.show);
    }
    if ("newest" in place && place.newest) {
        options.set("newest", "true");
    }
    if (place.view === "node" && isDotSegment(place.key)) {
        options.set("key", place.key);
    }
    const search = options.size > 0 ? `?${options}` : "";
    switch (place.view) {
        case "graphs":
        case "unknown":
            return "/";
        case "import":
            return graph ? `${graph}/import` : "/?import";
        case "operations":
            return `/operations${place.id ? `/${encodeURIComponent(place.id)}` : ""}`;
        case "backups":
            return `/backups${place.of ? `?of=${encodeURIComponent(place.of)}` : ""}`;
        case "table":
            return `/tables/${encodeURIComponent(place.name)}`;
        case "fleet":
        case "queries":
        case "tables":
        case "audit":
        case "access":
            return `/${place.view}`;
        case "graph":
            return graph;
        case "node":
            return `${graph}/node/${encodeURIComponent(place.type)}/${isDotSegment(place.key) ? "-" : encodeURIComponent(place.key)}${search}`;
        case "query":
            return `${graph}/query${search}${queryOf(place)}`;
        case "data":
            return `${graph}/data${place.type ? `/${encodeURIComponent(place.type)}` : ""}${search}${rowsOf(place)}`;
        case "commit":
            return `${graph}/history/${encodeURIComponent(place.id)}`;
        case "review":
            return `${graph}/reviews/${encodeURIComponent(place.id)}`;
        case "branches":
        case "releases":
        case "reviews":
        case "schema":
        case "history":
            return `${graph}/${place.view}${search}`;
    }
}

const FILTER = "where.";
const PARAMETER = "$";

/** The address has no query that can contain a password, because the browser's history would keep it. */
function queryOf({ text, parameters = {} }: Extract<Place, { view: "query" }>): string {
    const values = Object.entries(parameters).map(
        ([name, typed]) => `&${PARAMETER}${encodeURIComponent(name)}=${encodeURIComponent(typed)}`,
    );
    return text && !hasPassword(text) ? `#q=${encodeURIComponent(text)}${values.join("")}` : "";
}

/** The options whose names have a prefix, without it. */
const prefixed = (options: URLSearchParams, prefix: string): Record<string, string> =>
    Object.fromEntries(
        [...options]
            .filter(([name]) => name.startsWith(prefix))
            .map(([name, text]) => [name.slice(prefix.length), text]),
    );

/** Filters are in the fragment, as queries are. */
function rowsOf({ where = {}, sort }: Extract<Place, { view: "data" }>): string {
    const options = new URLSearchParams(sort ? { sort } : {});
    Object.entries(where).forEach(([name, text]) => text && options.set(FILTER + name, text));
    return options.size > 0 ? `#${options}` : "";
}

export function placeOf(url: URL): Place {
    const [first, graph, view, type, key] = url.pathname.split("/").slice(1).map(decoded);
    const at = url.searchParams.get("at") ?? undefined;
    const show = url.searchParams.get("show") ?? undefined;
    if (!first) {
        return { view: url.searchParams.has("import") ? "import" : "graphs" };
    }
    switch (first) {
        case "operations":
            return graph ? { view: "operations", id: graph } : { view: "operations" };
        case "backups":
            return { view: first, ...given({ of: url.searchParams.get("of") || undefined }) };
        case "tables":
            return graph ? { view: "table", name: graph } : { view: "tables" };
        case "fleet":
        case "queries":
        case "audit":
        case "access":
            return { view: first };
    }
    if (first !== "g" || !graph) {
        return { view: "unknown" };
    }
    switch (view) {
        case undefined:
        case "":
            return { view: "graph", graph };
        case "query": {
            const options = new URLSearchParams(url.hash.slice(1).replaceAll("+", "%2B"));
            return {
                view,
                graph,
                parameters: prefixed(options, PARAMETER),
                ...given({
                    at,
                    text: options.get("q") ?? undefined,
                    base: url.searchParams.get("base") || undefined,
                    show: show === "table" || show === "plan" ? show : undefined,
                }),
            };
        }
        case "schema":
            return { view, graph, ...given({ at, show: show === "text" ? show : undefined }) };
        case "branches":
        case "import":
            return { view, graph };
        case "data": {
            const options = new URLSearchParams(url.hash.slice(1));
            return {
                view,
                graph,
                where: prefixed(options, FILTER),
                newest: url.searchParams.has("newest"),
                ...given({ type, at, sort: options.get("sort") ?? undefined }),
            };
        }
        case "history":
            return type ? { view: "commit", graph, id: type } : { view, graph, ...given({ at }) };
        case "releases":
            return { view, graph, ...given({ at }) };
        case "reviews":
            return type
                ? { view: "review", graph, id: type }
                : { view, graph, ...given({ show: show === "merged" || show === "closed" ? show : undefined }) };
        case "node":
            return type && key
                ? { view, graph, type, key: url.searchParams.get("key") ?? key, ...given({ at }) }
                : { view: "unknown" };
        default:
            return { view: "unknown" };
    }
}

function decoded(segment: string): string {
    try {
        return decodeURIComponent(segment);
    } catch {
        return segment;
    }
}

/** The members that have a value. */
function given<T extends object>(values: T): { [K in keyof T]?: NonNullable<T[K]> } {
    return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as never;
}

const MOVED = "hedgerow:moved";
let current: Place | undefined;

function subscribe(listener: () => void): () => void {
    const moved = () => {
        current = undefined;
        listener();
    };
    window.addEventListener("popstate", moved);
    window.addEventListener(MOVED, moved);
    return () => {
        window.removeEventListener("popstate", moved);
        window.removeEventListener(MOVED, moved);
    };
}

export function usePlace(): Place {
    return useSyncExternalStore(subscribe, () => (current ??= placeOf(new URL(location.href))));
}

export function go(place: Place): void {
    history.pushState(null, "", address(place));
    window.dispatchEvent(new Event(MOVED));
    document.getElementById("content")?.scrollTo(0, 0);
}

/** Changes the address for links and reloads, without a new entry in the history. */
export function replaceAddress(place: Place): void {
    history.replaceState(null, "", address(place));
    window.dispatchEvent(new Event(MOVED));
}
