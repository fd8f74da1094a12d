import type * as api from "./api.js";
import { invalid } from "./errors.js";
import { Graph } from "./graph.js";
import { newKey } from "./http.js";
import { Memory } from "./memory.js";
import { type ConnectOptions, type ReadOptions, Transport, type WriteOptions, path } from "./transport.js";

/** Connects to a server, such as `http://127.0.0.1:7420`,  and checks the token. */
export async function connect(url: string, options: ConnectOptions & ReadOptions = {}): Promise<Client> {
    if (!/^https?:\/\/[^/]/.test(url)) {
        throw invalid(`The address must begin with http:// or https://, got '${url}'`);
    }
    const transport = new Transport(url.replace(/\/+$/, ""), options.token, options.retryMs);
    await transport.get(path("tokens", "self"), { signal: options.signal });
    return new Client(transport);
}

/** The graphs of a server. `connect` makes it, and it needs no closing. */
export class Client {
    constructor(private readonly transport: Transport) {}

    /** One graph, by name or id. This sends nothing. */
    graph(name: string): Graph {
        return new Graph(this.transport, name);
    }

    /** All graphs, ordered by name. */
    graphs(options?: ReadOptions): Promise<api.Graph[]> {
        return this.transport.list({ ...options, path: path("graphs") }, "graphs");
    }

    /** Creates a graph. Without the text of a `schema`, it is open: it takes any labels and properties. */
    async createGraph(name: string, options?: Omit<api.CreateGraph, "name"> & WriteOptions): Promise<Graph> {
        await this.transport.write("POST", path("graphs"), { ...options, name });
        return this.graph(name);
    }

    /** An open graph as a memory. The token decides whether new facts need a review. This sends nothing. */
    memory(name: string, { scope }: { scope?: string } = {}): Memory {
        return new Memory(this.transport, name, scope);
    }

    /** Sends any JSON request of the REST API, such as `request("GET", "/v1/cluster")`. */
    async request<T = unknown>(
        method: "GET" | "POST" | "PUT" | "DELETE",
        address: string,
        options: WriteOptions & { body?: unknown; query?: object } = {},
    ): Promise<T> {
        if (!address.startsWith("/")) {
            throw invalid(`The path must begin with '/', got '${address}'`);
        }
        const { idempotencyKey = method === "GET" ? undefined : newKey() } = options;
        return this.transport.json({ ...options, method, path: address, idempotencyKey });
    }
}
