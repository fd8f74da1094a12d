import type * as api from "./api.js";
import { invalid } from "./errors.js";
import { newKey } from "./http.js";
import { type Result, type Row, result, stream } from "./query.js";
import { Reviews } from "./reviews.js";
import { Transaction, type TransactionOptions } from "./transaction.js";
import { type ReadOptions, type Transport, type WriteOptions, path } from "./transport.js";
import { encodeParameters } from "./values.js";

/** `timeoutMs` is 300,000 by default and at most. Without `maxRows`, a result has all rows. */
export type QueryOptions = Omit<api.Query, "cypher" | "parameters" | "id"> & WriteOptions;

/** One graph. `Client.graph` makes it. */
export class Graph {
    readonly reviews: Reviews;

    constructor(
        private readonly transport: Transport,
        readonly name: string,
    ) {
        this.reviews = new Reviews(transport, name);
    }

    /** Runs a Cypher query, which can read or change the graph, and reads all rows. Nothing checks the type `R`. */
    async query<R = Row>(cypher: string, parameters: object = {}, options: QueryOptions = {}): Promise<Result<R>> {
        return result(this.transport, this.#query(cypher, parameters, options));
    }

    /** Yields the rows while the server computes them. Leaving the loop ends the query. */
    stream<R = Row>(cypher: string, parameters: object = {}, options: Omit<QueryOptions, "maxRows"> = {}) {
        return stream<R>(this.transport, this.#query(cypher, parameters, options));
    }

    /** Begins a transaction, whose lease is renewed until you commit or roll back. Prefer `runTransaction`. */
    transaction(options: TransactionOptions = {}): Promise<Transaction> {
        return Transaction.begin(this.transport, this.name, options);
    }

    /**
     * Calls a function with a transaction, commits, and returns its result. After a conflict it calls the function
     * again, for at most `retryMs` (60,000), so that should change nothing but the graph. An unknown outcome is thrown,
     * and never repeated.
     */
    runTransaction<T>(
        work: (transaction: Transaction) => Promise<T>,
        { retryMs = 60_000, ...options }: TransactionOptions & { retryMs?: number } = {},
    ): Promise<T> {
        return Transaction.run(() => this.transaction(options), work, retryMs);
    }

    /** The branches, ordered by name. */
    async branches(options?: ReadOptions): Promise<api.Branch[]> {
        return this.transport.list({ ...options, path: this.#path("branches") }, "branches");
    }

    /** Creates a branch `at` a branch, tag, commit or time; by default at `main`. */
    async createBranch(name: string, options: { at?: string; lifetime?: api.Lifetime } & WriteOptions = {}) {
        const { at, ...fields } = options;
        return this.transport.write<api.Branch>("POST", this.#path("branches"), { ...fields, name, from: at });
    }

    async deleteBranch(name: string, options: WriteOptions = {}): Promise<api.Branch> {
        return this.transport.write("DELETE", this.#path("branches", name), options);
    }

    /** Merges a branch, which is *theirs* in conflicts. Without `take`, those throw a `MergeConflictError`. */
    async merge(branch: string, options: Omit<api.Merge, "from"> & WriteOptions = {}): Promise<api.WriteResult> {
        return this.transport.write("POST", this.#path("merge"), { ...options, from: branch });
    }

    /** A page of the changes and conflicts of a merge, which is not made. */
    async previewMerge(branch: string, options: Omit<api.DryRunMerge, "from"> & ReadOptions = {}) {
        const { signal, ...fields } = options;
        const call = { method: "POST", path: this.#path("merge", "dry-run"), signal };
        return this.transport.json<api.MergePreview>({ ...call, body: { ...fields, from: branch } });
    }

    #query(cypher: string, parameters: object, options: QueryOptions) {
        // In place of the parameters, such options would let a write reach main.
        const misplaced = ["at", "readOnly"].find(
            (name) => name in parameters && !cypher.replaceAll("`", "").includes(`$${name}`),
        );
        if (misplaced) {
            throw invalid(
                `The query has no parameter $${misplaced}: pass options third, as in query(cypher, {}, { at })`,
            );
        }
        const { signal, idempotencyKey = options.readOnly ? undefined : newKey(), ...fields } = options;
        const body = { ...fields, cypher, parameters: encodeParameters(parameters) };
        const isKeyGenerated = options.idempotencyKey === undefined;
        return { path: this.#path("query"), body, signal, idempotencyKey, isKeyGenerated, idIn: "body" as const };
    }

    #path(...names: string[]): string {
        return path("graphs", this.name, ...names);
    }
}
