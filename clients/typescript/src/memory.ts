import type * as api from "./api.js";
import { type ReadOptions, type Transport, type WriteOptions, path } from "./transport.js";

/** An open graph as the memory of agents. With a `scope`, new facts belong to it, and those of others are not read. */
export class Memory {
    constructor(
        private readonly transport: Transport,
        readonly name: string,
        readonly scope?: string,
    ) {}

    /** Stores up to 100 facts and 100 links as one commit. A known text is not stored again. */
    remember(facts: (string | api.NewFact)[], options?: Pick<api.Remember, "links" | "same"> & WriteOptions) {
        const given = facts.map((each) => (typeof each === "string" ? { text: each } : each));
        return this.#write("remember", { ...options, facts: given });
    }

    /** The best facts and links. Without a query, the pinned and the newest facts. */
    recall(query?: string, options: Omit<api.Recall, "query" | "scope"> & ReadOptions = {}): Promise<api.Recalled> {
        const { signal, ...fields } = options;
        const body = { ...fields, query, scope: this.scope };
        return this.transport.json({ method: "POST", path: this.#path("recall"), body, signal });
    }

    /** Deletes facts, given them or their ids, links, and entities with all facts about them. */
    forget(facts: (string | api.Fact)[], options?: Pick<api.Forget, "entities" | "links"> & WriteOptions) {
        const ids = facts.map((each) => (typeof each === "string" ? each : each.id));
        return this.#write("forget", { ...options, facts: ids });
    }

    /** Opens or updates the review of all that the agent has remembered and forgotten. */
    propose(message?: string, options?: ReadOptions): Promise<api.MemoryProposal> {
        const call = { method: "POST", path: this.#path("propose"), isIdempotent: true };
        return this.transport.json({ ...options, ...call, body: { message, scope: this.scope } });
    }

    /** All facts of the scope that this token can recall, oldest first. */
    facts(options?: ReadOptions): Promise<api.Fact[]> {
        return this.transport.list({ ...options, path: this.#path("facts"), query: { scope: this.scope } }, "facts");
    }

    #write(action: string, options: object): Promise<api.MemoryWrite> {
        return this.transport.write("POST", this.#path(action), { ...options, scope: this.scope }, { idIn: "query" });
    }

    #path(action: string): string {
        return path("graphs", this.name, "memory", action);
    }
}
