/** Searches the texts of a graph, for the search field. The server uses its indexes, or scans a small graph. */
import type { ReactNode } from "react";
import type { Json, Passage, SearchResult } from "hedgerow-client/api";
import { request } from "../base/request";
import { type NodeCell, cell } from "../base/values";

export interface Match {
    text: string;
    node: NodeCell;
    passage: Passage | undefined;
}

const HITS_MAX = 8;
const TIME_MS = 5000;
/** The characters that are shown before the first matching word. */
const LEAD = 24;

/** The best nodes among the hits. Relationships have no page to open. */
export async function searchNodes(graph: string, at: string, text: string, signal: AbortSignal): Promise<Match[]> {
    const result = await request<SearchResult>("POST", `/v1/graphs/${encodeURIComponent(graph)}/search?values=typed`, {
        body: { text, at, limit: HITS_MAX, timeoutMs: TIME_MS },
        signal,
    });
    return result.hits.flatMap(({ node, passage }) => {
        const found = cell(node ? ({ $node: node } as unknown as Json) : null);
        return found.kind === "node" ? [{ text, node: found.node, passage }] : [];
    });
}

/** A passage with its matching words marked, from shortly before the first one. */
export function Highlighted({ passage: { text, matches } }: { passage: Passage }) {
    const first = matches[0]?.[0] ?? 0;
    let done = first > LEAD ? text.lastIndexOf(" ", first - LEAD) + 1 : 0;
    const parts: ReactNode[] = done > 0 ? ["…"] : [];
    for (const [from = 0, to = 0] of matches) {
        parts.push(text.slice(done, from), <mark key={from}>{text.slice(from, to)}</mark>);
        done = to;
    }
    return (
        <span className="passage">
            {parts}
            {text.slice(done)}
        </span>
    );
}
