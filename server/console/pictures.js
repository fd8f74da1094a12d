/**
 * Takes the screenshots in docs/images from a real server with the flights example, and from a memory in a directory.
 * After `./hedgerow build`, run `npm ci && npm run pictures` here. CHROMIUM can name the browser.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { chromium } from "playwright-core";

const ROOT = join(import.meta.dirname, "../..");
const HEDGEROW = join(ROOT, "dist/target/hedgerow/bin/hedgerow");
const QUERY = `// The busiest routes of 2008
MATCH (a:Airport)-[r:Route]->(b:Airport)
WHERE r.flights > 8000 AND a.iata < b.iata AND a.state <> 'HI'
RETURN a, r, b, r.flights AS flights ORDER BY flights DESC`;
const ROUTES = "MATCH (a:Airport {iata: 'ASE'})-[r:Route]->(b) WHERE r.flights > 20 RETURN a, r, b";
const SUMMER = `MATCH (a:Airport {iata: 'ASE'})-[more]->({iata: 'DEN'}), (a)-[ended]->({iata: 'ORD'}), (b {iata: 'SEA'})
    SET more.flights = 4000 DELETE ended CREATE (a)-[:Route {flights: 90}]->(b)`;
const remember = (customer, title, text) =>
    `CALL hedgerow.embed("${text}") YIELD vector MERGE (c:Customer {name: "${customer}"}) MERGE (n:Fact {title: "${title}"})
    ON CREATE SET n.uuid = randomUUID(), n.created_at = datetime() SET n.text = "${text}", n.embedding = vector MERGE (n)-[:ABOUT]->(c)`;
const KNOWN = [
    remember("Ada Byron", "Ada's invoices", "Ada wants her invoices on paper, at the end of the month."),
    remember(
        "Grace Hopper",
        "Grace's allergy",
        "Grace is allergic to walnuts, so her gift boxes must not contain any.",
    ),
];
const CALLS = [
    remember("Ada Byron", "Ada's invoices", "Ada wants her invoices as PDF by e-mail, at the end of the month."),
    remember(
        "Katherine Johnson",
        "Katherine's refund",
        "Katherine was refunded for a delivery that came three days late.",
    ),
    "MATCH (f:Fact) WHERE f.text CONTAINS 'allergic' DETACH DELETE f",
];
/** What the agent of docs/tutorial/memory.md remembers on its first day, and later in two repositories. */
const MONDAY = [
    { text: "Tests run with pnpm test.", about: ["Tests"] },
    { text: "The shop is deployed on Tuesdays.", about: ["Deployment"] },
    { text: "Never push to main: open a pull request.", pinned: true, everywhere: true },
];
const SHOP = [
    { text: "Releases are frozen for the spring sale.", about: ["Deployment"], when: "2027-03-01/2027-03-07" },
    { text: "The password of the staging database is tulip-42-harbour.", about: ["Staging"] },
    { text: "Grace reviews every change to the checkout.", about: ["Grace", "Checkout"] },
];
const LEDGER = [
    { text: "Tests run with uv run pytest.", about: ["Tests"] },
    { text: "Grace is away on Fridays.", about: ["Grace"], everywhere: true },
    { text: "Amounts are integers of cents, never floats.", about: ["Amounts"], pinned: true },
];

const folder = await mkdtemp(join(tmpdir(), "hedgerow-pictures-"));
const data = join(folder, "data");
const started = [];
const hedgerow = (...words) =>
    execFileSync(HEDGEROW, [...words, "--data", data], { cwd: join(ROOT, "examples/flights"), encoding: "utf8" });

/** Starts a command that keeps running, and returns its sign-in link once it has printed the text `ready`. */
async function start(ready, ...words) {
    const command = spawn(HEDGEROW, words, { stdio: ["ignore", "pipe", "inherit"] });
    started.push({ command, ended: once(command, "exit") });
    let link;
    for await (const line of createInterface({ input: command.stdout })) {
        link ??= line.match(/\S+#code=\S+/)?.[0];
        if (line.includes(ready)) {
            return link;
        }
    }
    throw new Error(`hedgerow ${words[0]} did not start`);
}

function loadFlights() {
    hedgerow("graph", "create", "flights", "flights.pg");
    const routes = "Route=flights-airport.csv:from=origin,to=destination,flights=count";
    hedgerow(
        "load",
        "flights",
        "--null",
        "NA",
        "--node",
        "Airport=airports.csv",
        "--relationship",
        routes,
        "-m",
        "Flights",
    );
}

/** An agent changes, adds and deletes facts, which the rule of main leaves to a person. */
function propose() {
    hedgerow("graph", "create", "memory");
    for (const cypher of KNOWN) {
        hedgerow("query", "memory", cypher, "--timeout", "300s");
    }
    const cards = "MATCH (f:Fact) WHERE f.text =~ '.*([0-9]{4} ?){4}.*' RETURN f.title";
    hedgerow("check", "add", "memory", "No card numbers", cards);
    hedgerow("branch", "protect", "memory", "main");
    hedgerow("rule", "merge", "memory", "main", "--rows", "10");
    const token = hedgerow("token", "create", "finch", "--right", "write", "--branches", "agent/").match(/hg_\S+/)[0];
    const agent = (...words) => hedgerow(...words, "--token", token);
    agent("branch", "create", "memory", "agent/finch");
    for (const cypher of CALLS) {
        agent("query", "memory@agent/finch", cypher, "--message", "The calls of Tuesday");
    }
    return JSON.parse(agent("review", "open", "memory", "agent/finch", "-m", "The calls of Tuesday", "-o", "json")).id;
}

async function photograph(browser, link, review) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 820 }, colorScheme: "dark" });
    const open = (path) => page.goto(new URL(path, link).href);
    const save = (name) => page.screenshot({ path: join(ROOT, "docs/images", name) });
    page.setDefaultTimeout(60_000);
    await page.goto(link);
    await page.getByRole("link", { name: "flights" }).first().waitFor();

    await open(`/g/flights/query#q=${encodeURIComponent(QUERY)}`);
    const drawing = page.locator(".canvas[aria-busy=false]");
    await drawing.waitFor();
    await save("console.png");

    hedgerow("branch", "create", "flights", "summer");
    hedgerow("query", "flights@summer", SUMMER, "--message", "The summer timetable");
    await open(`/g/flights/query?at=summer&base=main#q=${encodeURIComponent(ROUTES)}`);
    await page.getByText("Changes of the result").waitFor();
    await drawing.waitFor();
    await save("compare.png");

    await page.setViewportSize({ width: 1280, height: 790 });
    await open(`/g/memory/reviews/${review}`);
    await page.getByText("as PDF by e-mail").first().waitFor();
    await page.locator(".small-drawing [aria-busy=false]").waitFor();
    await save("review.png");
}

async function photographMemory(browser) {
    const open = ["--open", join(folder, "memory")];
    /** A conversation, whose end opens or updates the agent's review. Returns the ids of the facts. */
    const converse = (agent, scope, facts) => {
        const call = {
            jsonrpc: "2.0",
            id: 1,
            method: "tools/call",
            params: { name: "remember", arguments: { facts } },
        };
        const words = ["mcp", "--memory", ...open, "--as", agent, "--scope", scope];
        return JSON.parse(execFileSync(HEDGEROW, words, { input: JSON.stringify(call) })).result.structuredContent.ids;
    };
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, colorScheme: "dark" });
    const save = (name) => page.screenshot({ path: join(ROOT, "docs/images", name) });
    const review = async (agent) => {
        await page
            .getByRole("link", { name: /^Reviews/ })
            .first()
            .click();
        await page.locator(".review-row", { hasText: agent }).click();
    };
    const merge = async () => {
        await page.getByRole("button", { name: /^Merge \d/ }).click();
        await page.getByRole("button", { name: /Undo/ }).waitFor();
    };
    const [, day] = converse("robin", "shop", MONDAY);
    const deployed = (when) => ({ text: `The shop is deployed ${when}.`, replaces: [day] });
    page.setDefaultTimeout(60_000);
    await page.goto(await start("Ctrl-C", "console", ...open));
    await merge();

    converse("robin", "shop", [...SHOP, deployed("on Wednesdays")]);
    converse("robin", "ledger", LEDGER);
    converse("wren", "shop", [deployed("every day at 10:00, from the release branch")]);
    await review("robin");
    const leaveOut = page.getByRole("button", { name: /^Leave out.*password/ });
    await leaveOut.waitFor();
    await page.locator(".commit-line").first().waitFor();
    await save("memory-review.png");

    await leaveOut.click();
    await page.getByLabel("Why?").fill("Never store passwords");
    await page.getByRole("button", { name: "Leave out and erase" }).click();
    await leaveOut.waitFor({ state: "detached" });
    await merge();
    await review("wren");
    await page.locator(".conflict").screenshot({ path: join(ROOT, "docs/images/memory-rivals.png") });
}

const browser = await chromium.launch({
    ...(process.env.CHROMIUM ? { executablePath: process.env.CHROMIUM } : {}),
    args: ["--no-sandbox"],
});
try {
    await photographMemory(browser);
    const model = ["--embedding-models", "Xenova/all-MiniLM-L6-v2"];
    await start("listening on", "up", "--port", "0", "--data", data, ...model);
    loadFlights();
    await photograph(browser, hedgerow("console").match(/\S+#code=\S+/)[0], propose());
} finally {
    await browser.close();
    started.forEach(({ command }) => command.kill());
    await Promise.all(started.map(({ ended }) => ended));
    // the server of the memory ends a moment after its last user
    await rm(folder, { recursive: true, maxRetries: 10 });
}
