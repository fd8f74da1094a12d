import type * as api from "./api.js";
import { ConflictError, InvalidRequestError, UnavailableError, cancelled, failure } from "./errors.js";
import { HedgerowError } from "./http.js";
import { type Result, type Row, result } from "./query.js";
import { pause, retry } from "./retry.js";
import { ABORT_MS, type ReadOptions, type Transport, path } from "./transport.js";
import { encodeParameters } from "./values.js";

/** An abort rolls the transaction back. The default of `leaseMs` is 10,000. */
export type TransactionOptions = api.BeginTransaction & ReadOptions;

const CONFLICT = "transaction_conflict";
const RENEWALS_A_LEASE = 5;

/**
 * A serializable transaction on one branch. Its statements run in the order of their calls, and become one commit. A
 * statement that fails rolls it back.
 */
export class Transaction {
    /** The id of its commit; undefined before that, and if it has changed nothing. */
    committed: string | undefined;
    readonly #transport: Transport;
    readonly #path: string;
    readonly #signal: AbortSignal | undefined;
    readonly #renewal: ReturnType<typeof setInterval>;
    #statements = 0;
    #last: Promise<unknown> = Promise.resolve();
    #state: "open" | "in doubt" | "ended" = "open";
    #failure: unknown;
    #rolledBack: Promise<unknown> | undefined;

    private constructor(transport: Transport, address: string, leaseMs: number, signal?: AbortSignal) {
        this.#transport = transport;
        this.#path = address;
        this.#signal = signal;
        this.#renewal = renew(new WeakRef(this), transport, address, leaseMs);
        signal?.addEventListener("abort", this.#end);
    }

    static async begin(transport: Transport, graph: string, options: TransactionOptions): Promise<Transaction> {
        const { signal, leaseMs = 10_000, ...fields } = options;
        if (signal?.aborted) {
            throw cancelled(signal, false);
        }
        // Only the response names the transaction to roll back, and a token can hold only a few. So an abort waits.
        const late = new AbortController();
        const giveUp = () => void pause(ABORT_MS, late.signal).then(() => late.abort(signal!.reason));
        signal?.addEventListener("abort", giveUp);
        try {
            const call = { method: "POST", path: path("graphs", graph, "transactions"), signal: late.signal };
            const { id, graphId } = await transport.json<api.Transaction>({ ...call, body: { ...fields, leaseMs } });
            const begun = new Transaction(transport, path("graphs", graphId, "transactions", id), leaseMs, signal);
            if (signal?.aborted) {
                await begun.rollback();
                signal.throwIfAborted();
            }
            return begun;
        } catch (error) {
            throw signal?.aborted ? cancelled(signal, false) : error;
        } finally {
            signal?.removeEventListener("abort", giveUp);
            late.abort();
        }
    }

    /** Runs work in transactions until one commits, with exponential backoff and full jitter. */
    static run<T>(
        begin: () => Promise<Transaction>,
        work: (transaction: Transaction) => Promise<T>,
        retryMs: number,
    ): Promise<T> {
        let current: Transaction | undefined;
        let deadline: number | undefined;
        const attempt = async () => {
            const transaction = (current = await begin());
            try {
                const value = await work(transaction);
                await transaction.#last;
                // A failure that the work has caught must not look like a commit.
                if (transaction.#state !== "ended" || transaction.#failure || transaction.#signal?.aborted) {
                    await (transaction.committed ?? transaction.commit());
                }
                return value;
            } finally {
                await transaction.rollback();
            }
        };
        return retry(attempt, (error, earlier) => {
            deadline ??= performance.now() + retryMs;
            // The work can have met the conflict of another transaction, also after its own commit.
            const isOwn = error instanceof ConflictError && current && error === current.#failure;
            if (!isOwn || ![CONFLICT, "locked"].includes(error.code) || performance.now() >= deadline) {
                throw error;
            }
            return Math.random() * Math.min(4 * 2 ** earlier, 1000);
        });
    }

    /** Runs a statement, and reads all rows. After the code `transaction_conflict`, run the transaction again. */
    async query<R = Row>(
        cypher: string,
        parameters: object = {},
        options: Pick<api.Statement, "timeoutMs" | "maxRows"> = {},
    ): Promise<Result<R>> {
        // The values are copied now, because the caller may change them while earlier statements run.
        const encoded = encodeParameters(parameters);
        return this.#next(async () => {
            this.#requireOpen();
            try {
                const body = { ...options, number: ++this.#statements, cypher, parameters: encoded };
                return await result<R>(this.#transport, {
                    path: `${this.#path}/statements`,
                    body,
                    signal: this.#signal,
                });
            } catch (error) {
                const detail = "The transaction was rolled back, because its server did not answer: run it again";
                const isLost = error instanceof HedgerowError && error.code === "outcome_unknown";
                this.#failure = isLost ? failure(ConflictError, CONFLICT, detail, { cause: error }) : error;
                await this.#end();
                throw this.#failure;
            }
        });
    }

    /** Commits. If that fails with a `tookEffect` of `null`, another call asks for the outcome. */
    commit(): Promise<void> {
        return this.#next(async () => {
            const wasInDoubt = this.#state === "in doubt";
            if (!wasInDoubt) {
                this.#requireOpen();
            }
            this.#state = "in doubt";
            const call = { method: "POST", path: `${this.#path}/commit`, isIdempotent: true };
            try {
                const signal = wasInDoubt && this.#signal?.aborted ? undefined : this.#signal;
                this.committed = (await this.#transport.json<api.Transaction>({ ...call, signal })).commit;
                this.#state = "ended";
            } catch (thrown) {
                const error = thrown as HedgerowError;
                if (
                    error.code === CONFLICT ||
                    error.context?.rolledBack ||
                    (error.tookEffect === false && !wasInDoubt)
                ) {
                    this.#state = "ended";
                    this.#failure = Object.assign(error, { tookEffect: false });
                    await this.#end();
                } else if (wasInDoubt || !this.#signal?.aborted) {
                    const detail = "The transaction may have committed: call commit() again before you rerun it";
                    throw failure(UnavailableError, "outcome_unknown", detail, { tookEffect: null, cause: error });
                }
                throw error;
            } finally {
                this.#release();
            }
        });
    }

    /** Discards the changes and ends a running statement, unless the transaction has ended. */
    async rollback(): Promise<void> {
        await (this.#state === "open" ? this.#end() : this.#rolledBack);
    }

    #next<T>(step: () => Promise<T>): Promise<T> {
        const pending = this.#last.then(step);
        this.#last = pending.catch(() => undefined);
        return pending;
    }

    readonly #end = (): Promise<unknown> => {
        this.#state = this.#state === "open" ? "ended" : this.#state;
        this.#release();
        const call = { method: "DELETE", path: this.#path, signal: AbortSignal.timeout(ABORT_MS) };
        // If this fails, the lease ends.
        return (this.#rolledBack ??= this.#transport.json(call).catch(() => undefined));
    };

    #release(): void {
        clearInterval(this.#renewal);
        this.#signal?.removeEventListener("abort", this.#end);
    }

    #requireOpen(): void {
        if (this.#state === "open") {
            return;
        }
        const cause = this.#failure;
        if (cause instanceof HedgerowError && cause.code === CONFLICT) {
            throw cause;
        }
        const detail =
            cause instanceof Error
                ? `The transaction was rolled back after an error: ${cause.message}`
                : "The transaction has ended: begin another one";
        throw this.#signal?.aborted && this.#rolledBack && this.#state === "ended"
            ? cancelled(this.#signal, false)
            : failure(InvalidRequestError, "wrong_state", detail, { cause });
    }
}

/** Renews a lease. A transaction that its user has dropped ends with it, and does not keep Node.js running. */
function renew(owner: WeakRef<Transaction>, transport: Transport, address: string, leaseMs: number) {
    const timer = setInterval(() => {
        if (!owner.deref()) {
            return clearInterval(timer);
        }
        const call = { method: "POST", path: `${address}/renew`, signal: AbortSignal.timeout(leaseMs) };
        // The next statement learns why this fails.
        transport.json(call).catch(() => undefined);
    }, leaseMs / RENEWALS_A_LEASE);
    (timer as { unref?: () => void }).unref?.();
    return timer;
}
