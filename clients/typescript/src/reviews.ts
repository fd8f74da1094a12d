import type * as api from "./api.js";
import { type ReadOptions, type Transport, type WriteOptions, path } from "./transport.js";

/** A review or its number. Given a review with its `effect`, a call applies only to the version that it shows. */
export type ReviewRef = api.Review | number | string;

type PageOptions = ReadOptions & { limit?: number; after?: string | undefined };

/** The preconditions for the version that a review shows. */
function seen(review: ReviewRef) {
    const { fromCommit: ifFrom, intoCommit, resolutions } = (typeof review === "object" && review.effect) || {};
    return { changes: { ifFrom, ifResolutions: resolutions }, commits: { ifFrom, ifInto: intoCommit } };
}

/** Requests to merge a branch. */
export class Reviews {
    constructor(
        private readonly transport: Transport,
        private readonly graph: string,
    ) {}

    /** Asks for the merge of a branch. If the rule of `into` allows it, the review is merged when this returns. */
    async open(branch: string, options: Omit<api.OpenReview, "from"> & WriteOptions = {}): Promise<api.Review> {
        return this.transport.write("POST", this.#path(), { ...options, from: branch });
    }

    /** The newest reviews, 100 by default. */
    async list(options: ReadOptions & { state?: api.Review["state"]; limit?: number } = {}): Promise<api.Review[]> {
        const { signal, state, limit = 100 } = options;
        return this.transport.list({ path: this.#path(), query: { state }, signal }, "reviews", limit);
    }

    /** A review, with what its merge would do now. */
    async get(review: ReviewRef, options?: ReadOptions): Promise<api.Review> {
        return this.transport.get(this.#path(review), options);
    }

    /** A page of the rows that the merge would change. It has the target that the merge is bound to. */
    async changes(review: ReviewRef, options?: PageOptions): Promise<api.Diff> {
        const intoCommit = seen(review).commits.ifInto;
        return this.transport.get(this.#path(review, "changes"), { ...options, intoCommit });
    }

    /** The unresolved conflicts. */
    async conflicts(review: ReviewRef, options?: ReadOptions): Promise<api.Conflict[]> {
        const call = { ...options, path: this.#path(review, "conflicts") };
        const all = await this.transport.list<api.ReviewConflict>(call, "conflicts");
        return all.filter((each) => !each.resolution).map((each) => each.conflict);
    }

    /** Stores a resolution. It applies while the three values of the conflict stay the same. */
    resolve(
        review: ReviewRef,
        conflict: api.Conflict,
        take: "ours" | "theirs" | "base" | "sum",
        options?: WriteOptions,
    ) {
        const resolutions = [{ conflict: conflict.id, digest: conflict.digest, take }];
        return this.#send(review, "resolutions", { ...options, resolutions }, "PUT");
    }

    /** Given only a number, this fails if the review has changed since it was opened. */
    merge(review: ReviewRef, options?: Pick<api.MergeReview, "message" | "reason"> & WriteOptions) {
        return this.#send<api.WriteResult>(review, "merge", { ...options, ...seen(review).changes });
    }

    /** Approves as a user who has signed in. */
    approve(review: ReviewRef, options?: WriteOptions) {
        return this.#send(review, "approve", { ...options, ...seen(review).changes });
    }

    requestChanges(review: ReviewRef, message: string, options?: WriteOptions) {
        return this.#send(review, "request-changes", { ...options, message, ...seen(review).commits });
    }

    /** Comments on a review, or on the group or row with the id `change`. */
    comment(review: ReviewRef, message: string, options?: WriteOptions & { change?: string }) {
        return this.#send(review, "comments", { ...options, message, ...seen(review).commits });
    }

    /** Ends a review without a merge. That of a memory stays open if the agent has proposed more since. */
    close(review: ReviewRef, options?: WriteOptions & { reason?: string }) {
        const ifFrom = typeof review === "object" && review.standing ? review.commit : undefined;
        return this.#send(review, "close", { ...options, ifFrom });
    }

    async #send<T = api.Review>(review: ReviewRef, action: string, options: object, method = "POST"): Promise<T> {
        return this.transport.write(method, this.#path(review, action), options);
    }

    #path(review?: ReviewRef, ...more: string[]): string {
        const id = review === undefined ? [] : [typeof review === "object" ? review.id : `${review}`];
        return path("graphs", this.graph, "reviews", ...id, ...more);
    }
}
