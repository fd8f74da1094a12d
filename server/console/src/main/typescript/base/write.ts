/** Writes that happen once, also if an answer is lost. */
import { HedgerowError, NoAnswer, newKey } from "hedgerow-client/http";
import { retry } from "hedgerow-client/retry";
import { request } from "./request";

const AGAIN_MS = 1500;
const TRIES_MAX = 400;
/** Error codes that do not tell whether the write was made. */
const UNCERTAIN = new Set(["not_ready", "shutting_down", "unavailable", "outcome_unknown", "overloaded"]);

export class OutcomeUnknown extends Error {}

/**
 * Repeats a request that has an idempotency key until its outcome is known.
 *
 * @param onLost gets each failure that leaves the outcome open, and can throw to give up
 * @throws OutcomeUnknown after ten minutes without an answer
 */
export function untilKnown<T>(attempt: () => Promise<T>, onLost?: (error: unknown) => void): Promise<T> {
    return retry(attempt, (error, earlier) => {
        const isUncertain =
            error instanceof NoAnswer ||
            // a proxy has answered in place of the server
            (error instanceof HedgerowError && error.status >= 500 && error.code === "") ||
            // a session that ended after the first try continues when the user has signed in
            (error instanceof HedgerowError && (UNCERTAIN.has(error.code) || (error.status === 401 && earlier > 0)));
        if (!isUncertain) {
            throw error;
        }
        if (earlier >= TRIES_MAX) {
            throw new OutcomeUnknown(
                "The server has not answered for ten minutes, so the outcome is not known. Load the page again later.",
            );
        }
        onLost?.(error);
        return AGAIN_MS;
    });
}

/** Sends a write {@link untilKnown}. */
export function write<T>(method: "POST" | "PUT" | "DELETE", path: string, body?: unknown, key = newKey()): Promise<T> {
    return untilKnown(() => request<T>(method, path, { body, key }));
}

/**
 * Fails unless a resource still has the values that a question has shown.
 *
 * @param facts the values that the answer depends on
 */
export async function requireUnchanged<T>(name: string, path: string, shown: T, facts: (of: T) => unknown[]) {
    if (facts(await request<T>("GET", path)).join() !== facts(shown).join()) {
        throw new Error(
            `Someone has changed ${name} meanwhile, so nothing was done. Read its new state, and try again.`,
        );
    }
}
