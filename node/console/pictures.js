/**
 * Takes the screenshots in docs/images from a real server with the flights example and the memory of the agents' demo.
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
const remember = (customer, title, text) =>
    `CALL hedgerow.embed("${text}") YIELD vector MERGE (c:Customer {name: "${customer}"}) MERGE (n:Fact {title: "${title}"})
    ON CREATE SET n.uuid = randomUUID(), n.created_at = datetime() SET n.text = "${text}", n.embedding = vector MERGE (n)-[:ABOUT]->(c)`;
const CALLS = [
    remember("Ada Byron", "Ada's invoices", "Ada wants her invoices as PDF by e-mail, at the end of the month."),
    remember(
        "Katherine Johnson",
        "Katherine's refund",
        "Katherine was refunded for a delivery that came three days late.",
    ),
    "MATCH (f:Fact) WHERE f.text CONTAINS 'allergic' DETACH DELETE f",
];

const data = await mkdtemp(join(tmpdir(), "hedgerow-pictures-"));
execFileSync(HEDGEROW, ["demo", "--agent", "--exit", "--data", data]);
const server = spawn(HEDGEROW, ["up", "--port", "0", "--data", data, "--embedding-models", "Xenova/all-MiniLM-L6-v2"], {
    stdio: ["ignore", "pipe", "inherit"],
});
const hedgerow = (...words) =>
    execFileSync(HEDGEROW, [...words, "--data", data], { cwd: join(ROOT, "examples/flights"), encoding: "utf8" });

async function signInLink() {
    let link;
    for await (const line of createInterface({ input: server.stdout })) {
        link ??= line.match(/console at (\S+)/)?.[1];
        if (line.includes("listening on")) {
            return link;
        }
    }
    throw new Error("The server did not start");
}

function loadFlights() {
    hedgerow("graph", "create", "flights", "flights.pg");
    const routes = "Route=flights-airport.csv:from=origin,to=destination,flights=count";
    hedgerow("load", "flights", "--null", "NA", "--node", "Airport=airports.csv", "--edge", routes, "-m", "Flights");
}

/** The review of the third agent of `hedgerow demo --agent`, as it was before the person decided. */
function proposeAgain() {
    const reviews = JSON.parse(hedgerow("review", "list", "memory", "--all", "-o", "json"));
    const undo = hedgerow("review", "undo", "memory", reviews.find((each) => each.from === "agent/finch").id);
    hedgerow("review", "merge", "memory", undo.match(/rv_\w+$/m)[0]);
    const token = hedgerow("token", "create", "finch", "--right", "write", "--branches", "agent/").match(/hg_\S+/)[0];
    const agent = (...words) => hedgerow(...words, "--token", token);
    agent("branch", "create", "memory", "agent/finch");
    for (const cypher of CALLS) {
        agent("query", "memory@agent/finch", cypher, "--message", "The calls of Tuesday");
    }
    return agent("review", "open", "memory", "agent/finch", "-m", "The calls of Tuesday").match(/rv_\w+/)[0];
}

async function photograph(browser, link, review) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 820 }, colorScheme: "dark" });
    const open = (path) => page.goto(new URL(path, link).href);
    const save = (name) => page.screenshot({ path: join(ROOT, "docs/images", name) });
    page.setDefaultTimeout(60_000);
    await page.goto(link);
    await page.getByRole("link", { name: "flights" }).first().waitFor();

    await open(`/g/flights/query#q=${encodeURIComponent(QUERY)}`);
    await page.getByRole("button", { name: /^Run/ }).click();
    await page.locator("canvas").first().waitFor();
    // the force-directed layout has no event for its end
    await page.waitForTimeout(8_000);
    await save("console.png");

    await page.setViewportSize({ width: 1440, height: 750 });
    await open(`/g/memory/reviews/${review}`);
    await page.getByText("as PDF by e-mail").first().waitFor();
    await page.locator(".small-drawing").waitFor();
    await save("review.png");
}

const browser = await chromium.launch({
    ...(process.env.CHROMIUM ? { executablePath: process.env.CHROMIUM } : {}),
    args: ["--no-sandbox", "--enable-unsafe-swiftshader", "--use-angle=swiftshader"],
});
try {
    const link = await signInLink();
    loadFlights();
    await photograph(browser, link, proposeAgain());
} finally {
    await browser.close();
    server.kill();
    await once(server, "exit");
    await rm(data, { recursive: true });
}
