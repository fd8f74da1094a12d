/** One request over the Fetch API, without retries. The console loads this file first, so it stays small. */
import type { Conflict, ImportQuestion, Problem, Violation } from "./api.js";

/** A failed call. Programs branch on its class or its `code`, never on its message. */
export class HedgerowError extends Error {
    /** The stable name of the failure, such as `graph_not_found`. */
    declare readonly code: string;
    /** The HTTP status; 0 if there was no response. */
    declare readonly status: number;
    declare readonly context: Record<string, unknown>;
    /** Each offending place of the input. */
    declare readonly violations: Violation[];
    declare readonly conflicts: Conflict[];
    declare readonly questions: ImportQuestion[];
    /**
     * `false` if nothing was changed, and `true` if something was. `null` if this is unknown: repeat the call with the
     * same `idempotencyKey` to learn it.
     */
    declare tookEffect: boolean | null;
    /** The key of the call, if it could write. */
    declare idempotencyKey: string | undefined;

    constructor(status: number, problem: Partial<Problem>) {
        super(problem.detail ?? problem.title ?? `The server answered with status ${status}`);
        const { code = "", context = {}, violations = [], conflicts = [], questions = [] } = problem;
        Object.assign(this, { code, status, context, violations, conflicts, questions });
    }
}

/** The connection failed, or ended before the response did. */
export class NoAnswer extends Error {
    constructor(cause?: unknown) {
        super("The server does not answer.", { cause });
    }
}

export interface RequestOptions extends Omit<RequestInit, "body"> {
    /** A form, JSON text, or a value for `JSON.stringify`. */
    body?: unknown;
    accept?: string;
    /** Makes a write safe to repeat: a second request with the same key gets the first response. */
    key?: string;
    /** Parses a problem document, whose conflicts have values of the graph. */
    parse: (json: string) => unknown;
}

/** An idempotency key. `randomUUID` is missing on pages without TLS. */
export const newKey = (): string => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** Reports a failure of the connection as `NoAnswer`, unless the signal has caused it. */
export const received = <T>(pending: Promise<T>, signal?: AbortSignal | null): Promise<T> =>
    pending.catch((error: unknown) => {
        throw signal?.aborted ? error : new NoAnswer(error);
    });

/** Sends a request, and returns the response if its status is good. */
export async function send(method: string, url: string, options: RequestOptions): Promise<Response> {
    let { body, key, accept = "application/json" } = options;
    const headers = new Headers(options.headers);
    headers.set("Accept", accept);
    if (key) {
        headers.set("Idempotency-Key", key);
    }
    if (body !== undefined && !(body instanceof FormData)) {
        headers.set("Content-Type", "application/json");
        body = typeof body === "string" ? body : JSON.stringify(body);
    }
    const response = await received(fetch(url, { ...options, method, headers, body: body as string }), options.signal);
    if (!response.ok) {
        const problem = await response
            .text()
            .then(options.parse)
            .catch(() => ({}));
        throw new HedgerowError(response.status, problem as Partial<Problem>);
    }
    return response;
}

/** Parses JSON. `convert` gets the digits of each integer that `JSON.parse` would round. */
export function parseExactly<T>(json: string, convert: (digits: string) => unknown): T {
    // Most texts have none, and a reviver is slow.
    if (!/[-:,[]\d{16}/.test(json)) {
        return JSON.parse(json);
    }
    return JSON.parse(json, (_, value, { source = "" }: { source?: string } = {}) =>
        /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? convert(source) : value,
    );
}
