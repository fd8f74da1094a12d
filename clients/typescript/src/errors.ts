import type { Problem } from "./api.js";
import { HedgerowError } from "./http.js";

/** An argument is not valid. */
export class InvalidRequestError extends HedgerowError {}
/** The graph, branch, commit or other object does not exist. */
export class NotFoundError extends HedgerowError {}
/** Another writer was faster, the object exists already, or it is in another state. */
export class ConflictError extends HedgerowError {}
/** Two branches changed the same properties differently. `conflicts` has at most 1,000 of them. */
export class MergeConflictError extends ConflictError {}
/** The schema or some rows are not valid, or a limit would be exceeded. */
export class InvalidDataError extends HedgerowError {}
/** The query is not valid Cypher, or failed for these values. */
export class QueryError extends InvalidDataError {}
/** The token is missing, not valid, or does not allow the call. */
export class AccessError extends HedgerowError {}
/** The server cannot be reached, or cannot answer now. */
export class UnavailableError extends HedgerowError {}
/** The call was aborted, or someone cancelled its query. After an abort, `cause` is the signal's reason. */
export class CancelledError extends HedgerowError {}
/** An unexpected error of the server, or a response that is not from a Hedgerow server. */
export class ServerError extends HedgerowError {}

/** By code, then by HTTP status. */
const CLASSES: Record<string, typeof HedgerowError> = {
    merge_conflict: MergeConflictError,
    cypher_invalid: QueryError,
    cancelled: CancelledError,
    401: AccessError,
    403: AccessError,
    404: NotFoundError,
    409: ConflictError,
    412: ConflictError,
    422: InvalidDataError,
    503: UnavailableError,
};

/** After these codes, a write may have taken effect. */
const UNKNOWN = ["outcome_unknown", "unavailable", "deadline_exceeded", "internal"];

/** A failure that the client has found itself. */
export function failure(
    type: typeof HedgerowError,
    code: string,
    detail: string,
    fields: Partial<HedgerowError> = {},
): HedgerowError {
    return Object.assign(new type(0, { code, detail }), { name: type.name, tookEffect: false }, fields);
}

export const invalid = (detail: string) => failure(InvalidRequestError, "invalid_request", detail);

export const cancelled = (signal: AbortSignal, tookEffect: boolean | null, idempotencyKey?: string) =>
    failure(
        CancelledError,
        "cancelled",
        `The call was aborted, and ${tookEffect === null ? "may have taken" : tookEffect ? "has taken" : "took no"} effect`,
        { tookEffect, idempotencyKey, cause: signal.reason },
    );

/** The error for a problem document of the server. */
export function errorOf(status: number, problem: Partial<Problem>, isWrite: boolean): HedgerowError {
    const { code = "", context } = problem;
    const type =
        CLASSES[code] ?? CLASSES[status] ?? (status >= 400 && status < 500 ? InvalidRequestError : ServerError);
    // A gateway may answer with a document of its own.
    const isUnknown = isWrite && (UNKNOWN.includes(code) || status === 502 || status === 504);
    const tookEffect = isUnknown ? null : context?.lastCommit !== undefined;
    return Object.assign(new type(status, problem), { name: type.name, tookEffect });
}
