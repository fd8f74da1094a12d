/** What the shared table of cases does not cover. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { connect } from "hedgerow-client";
import { db, newGraph, proxied, running } from "./support.js";

const SLOW = "UNWIND range(1, 1000000) AS i UNWIND range(1, 1000000) AS j ";
const graph = await newGraph();
const count = async (label, at) => (await graph.query(`MATCH (n:${label}) RETURN count(n) AS n`, {}, { at })).rows[0].n;
const idle = () => running(graph, (all) => all.length === 0);

function latch() {
    let open;
    return Object.assign(new Promise((resolve) => (open = resolve)), { open });
}

test("a stream that is left early ends its query", async (context) => {
    const proxy = await proxied(context);
    const few = "WITH i, j WHERE (i = 1 AND j < 20000) OR i + j < 0 RETURN j";
    for await (const row of proxy.db.graph(graph.name).stream(SLOW + few)) {
        assert.deepEqual(row, { j: 1 });
        break;
    }
    await idle();
});

test("options in place of the parameters do not reach main", async () => {
    await assert.rejects(graph.query("CREATE (:Misplaced)", { at: "b" }), { code: "invalid_request" });
    assert.equal(await count("Misplaced"), 0);
    assert.deepEqual((await graph.query("RETURN $at AS at", { at: 1 })).rows, [{ at: 1 }]);
});

test("a stream yields its rows, then its error", async () => {
    let rows = 0;
    const read = async () => {
        for await (const _ of graph.stream("UNWIND range(1, 25000) AS i RETURN 1 / (i - 20000)")) {
            rows++;
        }
    };
    await assert.rejects(read, { name: "QueryError" });
    assert.ok(rows > 0);
});

test("a stream that breaks is neither repeated nor cut silently", async (context) => {
    const proxy = await proxied(context);
    const rows = proxy.db.graph(graph.name).stream(`${SLOW} RETURN j`, {}, { readOnly: true, timeoutMs: 500 });
    await rows.next();
    proxy.close();
    const read = async () => {
        for await (const _ of rows);
    };
    await assert.rejects(read, { name: "UnavailableError", code: "unavailable", tookEffect: false });
    await idle();
});

test("an aborted stream yields no more rows, and reports its commit", async () => {
    const control = new AbortController();
    const rows = graph.stream("UNWIND [1, 2] AS i CREATE (:Streamed) RETURN i", {}, { signal: control.signal });
    await rows.next();
    control.abort();
    await assert.rejects(rows.next(), { name: "CancelledError", tookEffect: true });
});

test("a cancellation that overtakes its query is repeated", async (context) => {
    const proxy = await proxied(context);
    const control = new AbortController();
    const missed = latch();
    proxy.before = ({ method }) => method === "POST" && (control.abort(), missed);
    proxy.instead = () => missed.open();
    const write = `${SLOW} WITH sum(i % j) AS n CREATE (:Late)`;
    const pending = proxy.db.graph(graph.name).query(write, {}, { signal: control.signal });
    await assert.rejects(pending, { name: "CancelledError", tookEffect: false });
    await idle();
});

for (const [label, isLost, tookEffect] of [
    ["Answered", false, true],
    ["Lost", true, null],
]) {
    test(`a write that is aborted after its commit has tookEffect ${tookEffect}`, async (context) => {
        const proxy = await proxied(context);
        const control = new AbortController();
        proxy.instead = (_, response) => (control.abort("stop"), isLost && response.destroy());
        const write = `CREATE (:${label})`;
        const pending = proxy.db.graph(graph.name).query(write, {}, { signal: control.signal });
        const error = await pending.catch((each) => each);
        assert.deepEqual([error.name, error.tookEffect, error.cause], ["CancelledError", tookEffect, "stop"]);
        assert.ok((await graph.query(write, {}, { idempotencyKey: error.idempotencyKey })).replayed);
        assert.equal(await count(label), 1);
    });
}

test("an aborted query reports its committed batches", async () => {
    const control = new AbortController();
    const batch = "CALL (n) { UNWIND range(1, n) AS i UNWIND range(1, n) AS j WITH sum(i % j) AS s CREATE (:Batch) }";
    const query = `UNWIND [1, 1000000] AS n ${batch} IN TRANSACTIONS OF 1 ROW`;
    const pending = graph.query(query, {}, { signal: control.signal });
    while ((await count("Batch")) === 0);
    control.abort();
    await assert.rejects(pending, { name: "CancelledError", tookEffect: true });
});

test("a call whose signal is aborted already sends nothing", async () => {
    await assert.rejects(graph.query("CREATE (:Never)", {}, { signal: AbortSignal.abort() }), { tookEffect: false });
    assert.equal(await count("Never"), 0);
});

test("an abort between statements rolls back", async () => {
    const control = new AbortController();
    const work = async (transaction) => {
        await transaction.query("CREATE (:Aborted)");
        control.abort();
        await idle();
    };
    await assert.rejects(graph.runTransaction(work, { signal: control.signal }), { name: "CancelledError" });
    assert.equal(await count("Aborted"), 0);
});

test("a transaction outlives its lease", async (context) => {
    const proxy = await proxied(context);
    const outlived = latch();
    let renewals = 0;
    proxy.before = ({ url }) => url.endsWith("/renew") && ++renewals > 6 && outlived.open();
    const work = (transaction) => Promise.all([transaction.query("CREATE (:Leased)"), outlived]);
    await proxy.db.graph(graph.name).runTransaction(work, { leaseMs: 1500, retryMs: 0 });
    assert.equal(await count("Leased"), 1);
});

test("runTransaction repeats after a conflict, and after a lost statement", async (context) => {
    const proxy = await proxied(context);
    await graph.query("CREATE (:Counter {n: 0})");
    let attempts = 0;
    let isLost = false;
    proxy.instead = ({ url }, response) => url.includes("statements") && !isLost && (isLost = response.destroy());
    await proxy.db.graph(graph.name).runTransaction(async (transaction) => {
        attempts++;
        const [{ n }] = (await transaction.query("MATCH (c:Counter) RETURN c.n AS n")).rows;
        if (attempts === 2) {
            await graph.query("MATCH (c:Counter) SET c.n = 10");
        }
        const statements = ["MATCH (c:Counter) SET c.n = $n", "MATCH (c:Counter) SET c.n = c.n + 1"];
        await Promise.all(statements.map((each) => transaction.query(each, { n })));
    });
    assert.deepEqual([attempts, (await graph.query("MATCH (c:Counter) RETURN c.n AS n")).rows], [3, [{ n: 11 }]]);
});

test("a failed statement that the work catches does not look like a commit", async () => {
    const work = (transaction) => transaction.query("RETURN 1 / 0").catch(() => "caught");
    await assert.rejects(graph.runTransaction(work), { code: "wrong_state" });
});

test("a commit with an unknown outcome can be asked again", async (context) => {
    const proxy = await proxied(context, { retryMs: 0 });
    const transaction = await proxy.db.graph(graph.name).transaction();
    await transaction.query("CREATE (:Doubted)");
    proxy.instead = (_, response) => response.destroy();
    await assert.rejects(transaction.commit(), { code: "outcome_unknown", tookEffect: null });
    proxy.instead = () => false;
    await transaction.commit();
    assert.match(transaction.committed, /^co_/);
});

test("a review merges only the version that was read", async () => {
    const own = await newGraph("node Item { id: I64 @key\n n: I64? }");
    const { reviews } = own;
    await own.query("CREATE (:Item {id: 1, n: 0})");
    await own.createBranch("b");
    await own.query("MATCH (i:Item) SET i.n = 9007199254740993", {}, { at: "b" });
    await own.query("MATCH (i:Item) SET i.n = 2");
    assert.equal((await own.previewMerge("b")).conflicts.length, 1);
    await assert.rejects(own.merge("b"), ({ conflicts }) => conflicts[0].theirs.value === 9007199254740993n);
    const { id } = await reviews.open("b");
    await reviews.resolve(id, (await reviews.conflicts(id))[0], "theirs");
    assert.deepEqual(await reviews.conflicts(id), []);
    const stale = await reviews.get(id);
    assert.equal((await reviews.changes(stale)).changes[0].data.n, 9007199254740993n);
    await reviews.comment(stale, "Fine");
    await own.query("CREATE (:Item {id: 2})", {}, { at: "b" });

    await assert.rejects(reviews.merge(stale), { code: "precondition_failed" });
    await reviews.merge(await reviews.get(id));
    assert.equal((await reviews.list({ state: "merged" })).length, 1);
    await own.deleteBranch("b");
    assert.equal((await own.branches()).length, 1);
});

test("the facts of an agent wait for a review", async () => {
    const { name, reviews } = await newGraph();
    await db.request("PUT", `/v1/graphs/${name}/memory`);
    const body = { name: "robin", memory: name, branches: "agent/" };
    const { token } = await db.request("POST", "/v1/tokens", { body });
    const memory = (await connect(process.env.HEDGEROW_URL, { token })).memory(name, { scope: "tea" });
    await memory.remember(["Ann likes tea.", { text: "Bob likes rain.", about: ["Bob"] }]);
    await memory.forget((await memory.recall("rain")).facts.filter((each) => each.text.includes("rain")));
    assert.equal((await memory.facts()).length, 1);
    await memory.propose();

    const review = await reviews.get((await reviews.list())[0]);
    assert.equal((await reviews.requestChanges(review, "Which tea?")).state, "changes_requested");
    assert.equal((await reviews.close(review)).state, "closed");
    assert.deepEqual(await db.memory(name, { scope: "tea" }).facts(), []);
});

test("arguments that JSON or a URL would change are rejected", async () => {
    for (const v of [new Map(), [undefined], new Date(NaN), () => 1]) {
        await assert.rejects(graph.query("RETURN $v", { v }), { name: "InvalidRequestError", status: 0 });
    }
    await assert.rejects(graph.query("RETURN 1", {}, { maxRows: NaN }), { name: "InvalidRequestError", status: 0 });
    await assert.rejects(graph.deleteBranch(".."), { name: "InvalidRequestError", status: 0 });
    assert.ok((await db.graphs()).some((each) => each.name === graph.name));
});

test("a redirect is an error, and a refused connection too", async (context) => {
    const proxy = await proxied(context);
    proxy.instead = ({ method, url }, response) =>
        method === "POST" && response.writeHead(301, { location: url }).end();
    await assert.rejects(proxy.db.graph(graph.name).createBranch("moved"), { name: "ServerError", status: 301 });
    proxy.close();
    await assert.rejects(connect(proxy.url), { name: "UnavailableError", tookEffect: false });
});

test("a transaction that is aborted while it begins is rolled back", async (context) => {
    const proxy = await proxied(context);
    const control = new AbortController();
    proxy.instead = () => control.abort();
    const pending = proxy.db.graph(graph.name).transaction({ signal: control.signal, leaseMs: 60_000 });
    await assert.rejects(pending, { name: "CancelledError", tookEffect: false });
    await idle();
});
