/**
 * Sends calls to a server, repeats those that were lost, and cancels those that are aborted.
 *
 * Closing the connection of a write would hide its outcome, and need not stop it. So an abort asks the server to cancel
 * the write, and still waits for the response, for at most `ABORT_MS`.
 */
import { ServerError, UnavailableError, cancelled, errorOf, failure, invalid } from "./errors.js";
import { HedgerowError, NoAnswer, newKey, received, send } from "./http.js";
import { pause, retry } from "./retry.js";
import { parse, stringify } from "./values.js";

export interface ConnectOptions {
    /** An access token or a JWT, or a function that gives one for each request. */
    token?: string | (() => string | Promise<string>) | undefined;
    /** How long a call is repeated after a lost connection. Default: 10,000. */
    retryMs?: number;
}

export interface ReadOptions {
    /** An abort rejects the call with a `CancelledError`. */
    signal?: AbortSignal | undefined;
}

export interface WriteOptions extends ReadOptions {
    /** A repeated call with the same key gets the first result, and writes nothing. Default: a random key. */
    idempotencyKey?: string | undefined;
}

export interface Call extends WriteOptions {
    method: string;
    path: string;
    query?: object | undefined;
    body?: unknown;
    accept?: string;
    /** Whether it is a write that can be repeated without a key. */
    isIdempotent?: boolean;
    /** Whether a query has a key that its caller did not choose. */
    isKeyGenerated?: boolean;
    /** Where an attempt has the id with which it can be cancelled. */
    idIn?: "body" | "query";
}

export const ABORT_MS = 5000;
const CANCEL_PAUSE_MS = 50;
/** How long a branch stays locked for the load of a server that is lost. */
const LOST_LOCK_MS = 25_000;
/** After these codes, the server asks to repeat the call. */
const REPEATABLE = ["not_ready", "shutting_down", "overloaded", "moved"];
/** With these codes, Node.js reports a request that it has not sent. Browsers do not tell. */
const NOT_SENT = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$|CERT|SIGNATURE/;

/** A path of the API. A URL resolves dots even if they are escaped, so such a name would reach another object. */
export function path(...names: string[]): string {
    if (names.some((name) => /^\.{0,2}$/.test(name))) {
        throw invalid(`A name must not be empty, '.' or '..', got '${names.join("/")}'`);
    }
    return `/v1/${names.map(encodeURIComponent).join("/")}`;
}

export class Transport {
    /** Until a server has answered, a refused connection is more likely a wrong address than a restart. */
    wasReached = false;

    constructor(
        readonly url: string,
        private readonly token: ConnectOptions["token"],
        readonly retryMs = 10_000,
    ) {}

    async headers(): Promise<Record<string, string>> {
        const token = typeof this.token === "function" ? await this.token() : this.token;
        return token ? { Authorization: `Bearer ${token}` } : {};
    }

    json<T>(call: Call): Promise<T> {
        return new Exchange(this, call).run(async (response) => {
            const text = await received(response.text());
            try {
                return parse<T>(text);
            } catch {
                throw new HedgerowError(response.status, {});
            }
        });
    }

    get<T>(path: string, options: object = {}): Promise<T> {
        const { signal, ...query } = options as ReadOptions;
        return this.json({ method: "GET", path, query, signal });
    }

    /** Sends a write with a key. The other options are its body. */
    write<T>(method: string, path: string, options: object, more?: Partial<Call>): Promise<T> {
        const { signal, idempotencyKey = newKey(), ...fields } = options as WriteOptions;
        const body = method === "DELETE" ? undefined : fields;
        return this.json({ method, path, body, signal, idempotencyKey, ...more });
    }

    /** The items of all pages of a list, or its first `limit`. */
    async list<T>(call: Omit<Call, "method">, name: string, limit = Infinity): Promise<T[]> {
        const items: T[] = [];
        let after: unknown;
        do {
            const query = { ...call.query, limit: Math.min(limit - items.length, 1000), after };
            const page = await this.json<Record<string, unknown[] | undefined>>({ ...call, method: "GET", query });
            if (page.silentCells?.length || page.offline?.length) {
                throw failure(UnavailableError, "unavailable", `Cannot list all ${name}: a cell does not answer`);
            }
            items.push(...(page[name] as T[]));
            after = page.next;
        } while (after && items.length < limit);
        return items;
    }
}

/** One call with all its attempts. */
export class Exchange {
    readonly #connection = new AbortController();
    /** The ids of the attempts that may still run on a server. */
    readonly #running = new Set<string>();
    readonly #isWrite: boolean;
    #id = "";
    #deadline: number | undefined;
    #wasLost = false;
    /** The failure of an attempt that may have taken effect. */
    #unknown: HedgerowError | undefined;

    constructor(
        readonly transport: Transport,
        readonly call: Call,
    ) {
        this.#isWrite = Boolean(call.idempotencyKey ?? call.isIdempotent);
        call.signal?.addEventListener("abort", this.#abort);
    }

    /** Sends the call, reads its whole response, and ends. */
    async run<T>(read: (response: Response) => Promise<T>): Promise<T> {
        try {
            const result = await this.begin(read);
            this.complete();
            return result;
        } finally {
            await this.end();
        }
    }

    /** Sends the call until `read` succeeds, with exponential backoff. */
    begin<T>(read: (response: Response) => Promise<T>): Promise<T> {
        const { transport, call } = this;
        const delay = (thrown: unknown, earlier: number) => {
            const error = this.#classify(thrown);
            this.#deadline ??= performance.now() + transport.retryMs;
            const left = this.#deadline + (error.code === "locked" ? LOST_LOCK_MS : 0) - performance.now();
            const isRepeatable =
                (thrown instanceof NoAnswer && transport.wasReached) ||
                REPEATABLE.includes(error.code) ||
                (error.code === "locked" && this.#wasLost) ||
                (error.code === "outcome_unknown" && this.#isWrite);
            if (!isRepeatable || error.tookEffect || call.signal?.aborted || left <= 0) {
                throw this.#report(isRepeatable ? (this.#unknown ?? error) : error);
            }
            return Math.min(50 * 2 ** earlier, 1000, left);
        };
        return retry(async () => read(await this.#send()), delay, call.signal);
    }

    /** Records that the server has finished the call. Throws if the caller has aborted it. */
    complete(): void {
        this.#running.clear();
        if (this.call.signal?.aborted) {
            throw cancelled(this.call.signal, this.#isWrite, this.call.idempotencyKey);
        }
    }

    /** The error for a failure after `begin`. */
    failed(thrown: unknown): HedgerowError {
        return this.#report(this.#classify(thrown));
    }

    /** Closes the response. A query that is left early may compute for long before it notices that. */
    async end(): Promise<void> {
        this.call.signal?.removeEventListener("abort", this.#abort);
        this.#connection.abort();
        await this.#cancel();
    }

    async #send(): Promise<Response> {
        const { transport, call } = this;
        const headers = await transport.headers();
        if (call.signal?.aborted) {
            throw cancelled(call.signal, false);
        }
        // Each attempt has its own id, because the one before may still run.
        const id = (this.#id = newKey());
        const query = Object.entries(call.idIn === "query" ? { ...call.query, id } : (call.query ?? {}));
        const search = `${new URLSearchParams(query.filter(([, value]) => value !== undefined))}`;
        const body = call.idIn === "body" ? { ...(call.body as object), id } : call.body;
        const options = { headers, body: body === undefined ? body : stringify(body), key: call.idempotencyKey, parse };
        if (call.idIn) {
            this.#running.add(id);
        }
        const url = transport.url + call.path;
        const response = await send(call.method, url + (search && (url.includes("?") ? "&" : "?") + search), {
            ...options,
            accept: call.accept,
            signal: this.#connection.signal,
            // Fetch would follow with a GET, whose success would look like that of the write.
            redirect: "manual",
        });
        transport.wasReached = true;
        return response;
    }

    readonly #abort = async (): Promise<void> => {
        const ended = this.#connection.signal;
        void pause(this.#isWrite || this.call.idIn ? ABORT_MS : 0, ended).then(() => this.#connection.abort());
        // The cancellation can overtake its query, so it is repeated until the server knows the id.
        while (!ended.aborted && this.#running.size > 0) {
            await this.#cancel();
            await pause(CANCEL_PAUSE_MS, ended);
        }
    };

    async #cancel(): Promise<void> {
        const { transport } = this;
        const cancel = async (id: string) => {
            const options = { headers: await transport.headers(), signal: AbortSignal.timeout(ABORT_MS), parse };
            await (await send("DELETE", transport.url + path("running-queries", id), options)).text();
            this.#running.delete(id);
        };
        await Promise.allSettled([...this.#running].map(cancel));
    }

    /** Converts the failure of an attempt, and remembers whether it may have taken effect. */
    #classify(thrown: unknown): HedgerowError {
        const { url } = this.transport;
        let error: HedgerowError;
        if (thrown instanceof NoAnswer || this.#connection.signal.aborted) {
            const reason = ((thrown as Error).cause as Error | undefined)?.cause as { code?: string } | undefined;
            const wasSent = !NOT_SENT.test(reason?.code ?? "");
            this.#wasLost ||= wasSent;
            const detail = wasSent
                ? `The connection to ${url} was lost: check the server, then repeat the call`
                : `Cannot connect to ${url} (${reason?.code}): start a server, or check the address`;
            error = failure(UnavailableError, wasSent && this.#isWrite ? "outcome_unknown" : "unavailable", detail, {
                tookEffect: wasSent && this.#isWrite ? null : false,
                cause: thrown,
            });
            if (!wasSent) {
                this.#running.delete(this.#id);
            }
        } else if (!(thrown instanceof HedgerowError)) {
            // The token function has failed, or the call is not valid HTTP.
            if (!this.#unknown) {
                throw thrown;
            }
            error = failure(ServerError, "outcome_unknown", `Cannot repeat the call: ${thrown}`, { cause: thrown });
        } else if (!thrown.code) {
            // A proxy also fails a request that it has passed on, for example after its timeout.
            const { status } = thrown;
            const detail = `${url} answered with status ${status}, but not like Hedgerow: check the address and any proxy`;
            const tookEffect = this.#isWrite && (status < 300 || status >= 500) ? null : false;
            error = failure(ServerError, "unavailable", detail, { status, tookEffect });
        } else {
            this.#running.delete(thrown.status ? this.#id : "");
            const problem = { ...thrown, detail: thrown.message } as object;
            error = thrown.tookEffect === undefined ? errorOf(thrown.status, problem, this.#isWrite) : thrown;
        }
        this.#unknown = error.code === "outcome_unknown" && error.tookEffect === null ? error : this.#unknown;
        return error;
    }

    #report(error: HedgerowError): HedgerowError {
        const { signal, idempotencyKey } = this.call;
        // Such a failure comes before the server has looked up the key, or from another attempt than the lost one.
        const hidesEarlier =
            error instanceof ServerError ||
            [0, 401, 403].includes(error.status) ||
            ["graph_not_found", "cancelled", "token_reused"].includes(error.code);
        const tookEffect = this.#unknown && hidesEarlier && !error.tookEffect ? null : error.tookEffect;
        return signal?.aborted
            ? cancelled(signal, tookEffect, idempotencyKey)
            : Object.assign(error, { tookEffect, idempotencyKey });
    }
}
