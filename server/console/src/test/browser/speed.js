/** Measures the console, and fails if a median is over its budget. The machine should do nothing else. */
import assert from "node:assert/strict";
import { SERVER_LINK, api, context, end, link, page, step } from "./browser.js";

const GRAPH = "/v1/graphs/parts";
const NODES = 50_000;
const BATCH = 5_000;
const CONFLICTS = 50;
const ROUNDS = 9;

const over = [];
function report(name, samples, budget) {
    assert.ok(samples.length >= ROUNDS, `${name} has ${samples.length} samples`);
    const sorted = samples.toSorted((a, b) => a - b);
    const [median, p90, worst] = [0.5, 0.9, 1].map((share) => sorted[Math.ceil(share * sorted.length) - 1]);
    console.log(`  ${name}: median ${median.toFixed(1)} ms, p90 ${p90.toFixed(1)}, worst ${worst.toFixed(1)}`);
    if (median > budget) {
        over.push(name);
    }
}

const numbers = (from, count) => Array.from({ length: count }, (_, i) => from + i);
const part = (id, days) => ({ op: "merge", type: "Part", data: { id, days } });
await api("POST", "/v1/graphs", {
    name: "parts",
    schema: "node Part { @key(id) id: I64 days: I64 } edge IN: Part -> Part",
});
for (let first = 0; first < NODES; first += BATCH) {
    const ids = numbers(first, BATCH);
    await api("POST", `${GRAPH}/mutate`, { ops: ids.map((id) => part(id, 1)) });
    await api("POST", `${GRAPH}/mutate`, { ops: ids.map((id) => ({ edge: "IN", from: id, to: Math.floor(id / 8) })) });
}
await api("POST", `${GRAPH}/branches`, { name: "agent/days" });
await api("POST", `${GRAPH}/mutate`, { on: "agent/days", ops: numbers(0, BATCH).map((id) => part(id, 2)) });
await api("POST", `${GRAPH}/mutate`, { ops: numbers(0, CONFLICTS).map((id) => part(id, 3)) });
const review = await api("POST", `${GRAPH}/reviews`, { from: "agent/days", title: "Days" });
await page.goto(SERVER_LINK);
await page.getByRole("link", { name: "parts" }).waitFor();

await step("first paint without a cache, with a processor that is four times slower", async () => {
    const devtools = await context.newCDPSession(page);
    await devtools.send("Network.enable");
    await devtools.send("Network.setCacheDisabled", { cacheDisabled: true });
    await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
    const [paints, lists] = [[], []];
    for (let round = 0; round < ROUNDS; round++) {
        await page.goto(link("/"));
        lists.push(
            await page.evaluate(async () => {
                while (!document.querySelector("main a[href='/g/parts']")) {
                    await new Promise(requestAnimationFrame);
                }
                return performance.now();
            }),
        );
        paints.push(
            await page.evaluate(
                () =>
                    new Promise((resolve) =>
                        new PerformanceObserver((list) =>
                            list.getEntriesByName("first-contentful-paint").forEach((each) => resolve(each.startTime)),
                        ).observe({ type: "paint", buffered: true }),
                    ),
            ),
        );
    }
    await devtools.detach();
    report("first contentful paint", paints, 1000);
    report("list of graphs", lists, Infinity);
});

/** The time from each key to the end of the first frame in which the page or its focus has changed. */
async function measureKeys(name, keys) {
    const samples = [];
    for (const key of numbers(0, ROUNDS).flatMap(() => keys)) {
        await page.evaluate(() => {
            window.reaction = new Promise((resolve) => {
                const pressed = ({ key, timeStamp }) => {
                    if (key === "Control") {
                        return;
                    }
                    removeEventListener("keydown", pressed, true);
                    const changed = () => {
                        observer.disconnect();
                        requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp)));
                    };
                    const observer = new MutationObserver(changed);
                    observer.observe(document, {
                        subtree: true,
                        childList: true,
                        attributes: true,
                        characterData: true,
                    });
                    addEventListener("focusin", changed, { once: true });
                    setTimeout(resolve, 1000, 1000);
                };
                addEventListener("keydown", pressed, true);
            });
        });
        await page.keyboard.press(key);
        samples.push(await page.evaluate(() => window.reaction));
        // as fast as people type
        await page.waitForTimeout(120);
    }
    report(name, samples, 100);
}

await step("reaction to keys", async () => {
    await page.goto(link(`/g/parts/reviews/${review.id}`));
    await page.getByText(`0 of ${CONFLICTS} conflicts resolved`).waitFor();
    await measureKeys("side of a conflict", ["1", "2", "3"]);
    await measureKeys("next conflict", ["n"]);
    await measureKeys("next row", ["j"]);
    await measureKeys("search", ["Control+K", "Escape"]);
    await page.goto(link("/g/parts/query"));
    await page.getByRole("textbox", { name: "Query" }).click();
    await measureKeys("editor", ["Space", "p", "Period"]);
});

await step("reaction with the largest drawing", async () => {
    const cypher =
        "UNWIND range(0, 2999) AS i MATCH (a:Part {id: i / 2}), (b:Part {id: 250 + i * 7919 % 1750}) CREATE (a)-[:IN]->(b)";
    await api("POST", `${GRAPH}/query`, { cypher });
    const query = "MATCH p = (a)-->(b) WHERE a.id < 2000 AND b.id < 2000 RETURN p";
    await page.addInitScript(() => {
        window.tasks = [];
        new PerformanceObserver((list) => window.tasks.push(...list.getEntries())).observe({ type: "longtask" });
    });
    await page.goto(link(`/g/parts/query?show=graph#q=${encodeURIComponent(query)}`));
    const canvas = page.locator(".canvas[aria-busy=false][aria-label='2,000 nodes, 5,000 relationships']");
    await canvas.waitFor({ timeout: 60_000 });
    const [ready, longest] = await page.evaluate(() => [
        performance.now(),
        Math.max(...window.tasks.map((each) => each.duration)),
    ]);
    console.log(`  drawn after ${Math.round(ready)} ms, longest task ${longest} ms`);
    await canvas.hover({ position: { x: 5, y: 5 } });
    await page.mouse.down();
    const frames = [];
    for (const offset of numbers(0, 3 * ROUNDS)) {
        const begun = performance.now();
        await page.mouse.move(300 + 5 * offset, 400);
        await page.evaluate(() => new Promise(requestAnimationFrame));
        frames.push(performance.now() - begun);
    }
    await page.mouse.up();
    report("moving the view", frames, 100);
    await page.getByRole("textbox", { name: "Query" }).click();
    await measureKeys("editor above the drawing", ["Space", "p", "Period"]);
});

assert.deepEqual(over, [], "over their budgets");
await end();
