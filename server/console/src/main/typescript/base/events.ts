/**
 * A worker that all tabs share. It reads the events of the server, because browsers open only a few connections to one
 * host. After a lost connection it continues where it was.
 */
import { sessionHeader } from "./secret";

export interface ServerEvent {
    event: string;
    data: { id?: string; graph?: string; branch?: string; review?: string };
}

/** What a tab tells the worker: the graph that it shows, or null, and the secret that a worker cannot read. */
export type Shown = { graph: string | null; secret: string } | "closed";

/** What the worker tells each tab: an event, or whether it is connected. */
export type Message = ServerEvent | { live: boolean };

const GRAPHS_MAX = 20;
const AGAIN_MS = 1500;

const tabs = new Map<MessagePort, string | null>();
let secret = "";
let position = "";
let live = false;
let connection = new AbortController();

const graphs = (): string[] =>
    [...new Set(tabs.values())]
        .filter((each) => each !== null)
        .slice(-GRAPHS_MAX)
        .sort();

const tell = (message: Message): void => tabs.forEach((_, tab) => tab.postMessage(message));

function setLive(next: boolean): void {
    // each new connection is announced, because it can begin after a change
    if (live || next) {
        live = next;
        tell({ live });
    }
}

/** One event in the form of the stream: lines with a name, a colon and a value. */
function read(block: string): void {
    const lines = new Map(
        block.split("\n").flatMap((line): [string, string][] => {
            const colon = line.indexOf(": ");
            return colon > 0 ? [[line.slice(0, colon), line.slice(colon + 2)]] : [];
        }),
    );
    position = lines.get("id") ?? position;
    const event = lines.get("event");
    if (event === "problem") {
        throw new Error("the stream ended");
    }
    if (event) {
        tell({ event, data: JSON.parse(lines.get("data") ?? "{}") });
    }
}

async function connect(names: string[]): Promise<void> {
    const search = names.length > 0 ? `?graph=${names.map(encodeURIComponent).join(",")}` : "";
    const response = await fetch(`/v1/events${search}`, {
        headers: {
            Accept: "text/event-stream",
            ...sessionHeader(secret),
            ...(position ? { "Last-Event-ID": position } : {}),
        },
        signal: connection.signal,
    });
    if (response.status === 404 && names.length > 0) {
        // a graph was deleted: its tabs find out themselves, and the others still hear of operations
        await connect([]);
        return;
    }
    if (!response.ok) {
        throw new Error(String(response.status));
    }
    setLive(true);
    let rest = "";
    for await (const text of response.body!.pipeThrough(new TextDecoderStream())) {
        const blocks = (rest + text).split("\n\n");
        rest = blocks.pop()!;
        blocks.forEach(read);
    }
}

async function follow(): Promise<void> {
    for (;;) {
        const { signal } = connection;
        // a request without a secret would be refused, and its successor would wait
        await (secret
            ? connect(graphs()).catch(() => undefined)
            : new Promise((resolve) => (signal.onabort = resolve)));
        if (!signal.aborted) {
            setLive(false);
            await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
        }
        connection = signal.aborted ? connection : new AbortController();
    }
}

function show(tab: MessagePort, shown: Shown): void {
    const before = [secret, ...graphs()].join();
    if (shown === "closed") {
        tabs.delete(tab);
    } else {
        // the last one is the newest
        tabs.delete(tab);
        tabs.set(tab, shown.graph);
        secret = shown.secret;
    }
    if ([secret, ...graphs()].join() !== before) {
        connection.abort();
        connection = new AbortController();
    }
}

(globalThis as unknown as { onconnect: (event: MessageEvent) => void }).onconnect = ({ ports }) => {
    const tab = ports[0]!;
    tabs.set(tab, null);
    tab.onmessage = ({ data }: MessageEvent<Shown>) => show(tab, data);
    tab.postMessage({ live } satisfies Message);
};

void follow();
