/** Requests to the REST API of the server that served the page. */
import type { Conflict, ImportQuestion, Problem as ProblemDocument, Violation } from "./api";
import { answered, lost, setSignedOut } from "./connection";
import { sessionHeader } from "./secret";

/** A problem document of the server. Its message is a sentence for people. */
export class Problem extends Error {
    readonly code: string;
    readonly status: number;
    readonly context: Record<string, unknown>;
    readonly violations: Violation[];
    readonly conflicts: Conflict[];
    readonly questions: ImportQuestion[];

    constructor(status: number, document: Partial<ProblemDocument>) {
        super(document.detail ?? document.title ?? `The server answered with status ${status}`);
        this.code = document.code ?? "";
        this.status = status;
        this.context = document.context ?? {};
        this.violations = document.violations ?? [];
        this.conflicts = document.conflicts ?? [];
        this.questions = document.questions ?? [];
    }
}

/** The server did not answer: it is away, or the network is. */
export class NoAnswer extends Error {
    constructor() {
        super("The server does not answer.");
    }
}

export interface RequestOptions {
    body?: unknown;
    accept?: string;
    signal?: AbortSignal;
    /** Makes a write safe to repeat: a second request with the same key gets the first answer. */
    key?: string;
}

/** Sends a request and returns the response if its status is good. */
export async function send(method: string, path: string, options: RequestOptions = {}): Promise<Response> {
    const headers: Record<string, string> = { Accept: options.accept ?? "application/json", ...sessionHeader() };
    if (options.key) {
        headers["Idempotency-Key"] = options.key;
    }
    const isForm = options.body instanceof FormData;
    if (options.body !== undefined && !isForm) {
        headers["Content-Type"] = "application/json";
    }
    const body = isForm ? (options.body as FormData) : JSON.stringify(options.body);
    let response: Response;
    try {
        response = await fetch(path, {
            method,
            headers,
            body: options.body === undefined ? null : body,
            signal: options.signal ?? null,
        });
    } catch (error) {
        if (error instanceof DOMException && error.name === "AbortError") {
            throw error;
        }
        lost();
        throw new NoAnswer();
    }
    answered();
    if (!response.ok) {
        throw await problem(response);
    }
    return response;
}

async function problem(response: Response): Promise<Problem> {
    const document = await response.json().catch(() => ({}));
    if (response.status === 401 && !response.url.endsWith("/v1/session")) {
        setSignedOut(true);
    }
    return new Problem(response.status, document);
}

export const newKey = (): string =>
    Array.from(crypto.getRandomValues(new Uint32Array(4)), (part) => part.toString(36)).join("-");

/** Integers beyond 2^53 become strings, as with `numbers=safe`, because JavaScript would round them. */
const exact = (_: string, value: unknown, { source = "" } = {}) =>
    /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? source : value;

const parse = <T>(json: string): T => JSON.parse(json, /[-:,[]\d{16}/.test(json) ? exact : undefined);

/** The JSON of the response. */
export async function request<T>(method: string, path: string, options: RequestOptions = {}): Promise<T> {
    const response = await send(method, path, options);
    return response
        .text()
        .then(parse<T>)
        .catch((error: unknown) => {
            if (options.signal?.aborted) {
                throw error;
            }
            // the connection ended before the answer did
            lost();
            throw new NoAnswer();
        });
}

const AGAIN_MS = 1500;
const TRIES_MAX = 400;
/** Error codes that do not tell whether the write was made. */
const UNCERTAIN = new Set(["not_ready", "shutting_down", "unavailable", "outcome_unknown", "overloaded"]);

/**
 * Sends a write, and repeats it with the same key until its outcome is known. The server makes it once.
 *
 * @param onLost called when an answer was lost
 */
export async function requestOnce<T>(path: string, body: unknown, onLost: () => void): Promise<T> {
    const key = newKey();
    for (let attempt = 0; attempt < TRIES_MAX; attempt++) {
        try {
            return await request<T>("POST", path, { body, key });
        } catch (error) {
            const isUncertain =
                error instanceof NoAnswer ||
                (error instanceof Problem && UNCERTAIN.has(error.code)) ||
                // the session ended after the first try; it continues when the user has signed in
                (error instanceof Problem && error.status === 401 && attempt > 0);
            if (!isUncertain) {
                throw error;
            }
            onLost();
            await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
        }
    }
    throw new Error(
        "The server has not answered for ten minutes, so the outcome is not known. Load the page again later.",
    );
}

/** The lines of a stream of JSON values, in groups as they arrive. */
export async function* lineGroups(response: Response): AsyncGenerator<unknown[]> {
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    try {
        for (;;) {
            const { done, value } = await reader.read();
            if (done) {
                return;
            }
            const lines = (rest + value).split("\n");
            rest = lines.pop()!;
            if (lines.length > 0) {
                yield lines.map(parse);
            }
        }
    } finally {
        // this also stops the work of the server
        await reader.cancel().catch(() => undefined);
    }
}
