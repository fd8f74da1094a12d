import { HedgerowError, NoAnswer, newKey } from "hedgerow-client/http";
import { retry } from "hedgerow-client/retry";
import { request } from "./request";

const AGAIN_MS = 1500;
const TRIES_MAX = 400;
/** Error codes that do not tell whether the write was made. */
const UNCERTAIN = new Set(["not_ready", "shutting_down", "unavailable", "outcome_unknown", "overloaded"]);

/**
 * Sends a write, and repeats it with the same key until its outcome is known. The server makes it once.
 *
 * @param onLost called when an answer was lost
 */
export function requestOnce<T>(path: string, body: unknown, onLost: () => void): Promise<T> {
    const key = newKey();
    return retry(
        () => request<T>("POST", path, { body, key }),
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
            onLost();
            return AGAIN_MS;
        },
    );
}
