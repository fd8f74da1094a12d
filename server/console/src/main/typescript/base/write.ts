/** Writes that happen once, also if an answer is lost. */
import { HedgerowError, NoAnswer, newKey } from "hedgerow-client/http";
import { retry } from "hedgerow-client/retry";
import { request } from "./request";

const AGAIN_MS = 1500;
const TRIES_MAX = 400;
/** Error codes that do not tell whether the write was made. */
const UNCERTAIN = new Set(["not_ready", "shutting_down", "unavailable", "outcome_unknown", "overloaded"]);

/** Sends a write, and repeats it with the same idempotency key until its outcome is known. */
export function write<T>(method: "POST" | "PUT" | "DELETE", path: string, body?: unknown): Promise<T> {
    const key = newKey();
    return retry(
        () => request<T>(method, path, { body, key }),
        (error, earlier) => {
            const isUncertain =
                error instanceof NoAnswer ||
                // a session that ended after the first try continues when the user has signed in
                (error instanceof HedgerowError &&
                    (UNCERTAIN.has(error.code) || (error.status === 401 && earlier > 0)));
            if (!isUncertain) {
                throw error;
            }
            if (earlier >= TRIES_MAX) {
                throw new Error(
                    "The server has not answered for ten minutes, so the outcome is not known. Load the page again later.",
                );
            }
            return AGAIN_MS;
        },
    );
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
