export type * as api from "./api.js";
export { type Client, connect } from "./client.js";
export {
    AccessError,
    CancelledError,
    ConflictError,
    InvalidDataError,
    InvalidRequestError,
    MergeConflictError,
    NotFoundError,
    QueryError,
    ServerError,
    UnavailableError,
} from "./errors.js";
export type { Graph, QueryOptions } from "./graph.js";
export { HedgerowError } from "./http.js";
export type { Memory } from "./memory.js";
export type { Result, Row } from "./query.js";
export type { ReviewRef, Reviews } from "./reviews.js";
export type { Transaction, TransactionOptions } from "./transaction.js";
export type { ConnectOptions, ReadOptions, WriteOptions } from "./transport.js";
export { Node, Path, Point, Relationship, TypedValue, type Value } from "./values.js";
