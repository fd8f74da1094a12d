/**
 * Takes the screenshots in docs/images from a real server with the flights example.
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

const data = await mkdtemp(join(tmpdir(), "hedgerow-pictures-"));
const server = spawn(HEDGEROW, ["up", "--port", "0", "--data", data], { stdio: ["ignore", "pipe", "inherit"] });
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

/** Loads the graph, lets an agent propose changes, and returns the id of its review. */
function prepare() {
    hedgerow("graph", "create", "flights", "flights.pg");
    const routes = "Route=flights-airport.csv:from=origin,to=destination,flights=count";
    hedgerow("load", "flights", "--null", "NA", "--node", "Airport=airports.csv", "--edge", routes, "-m", "Flights");
    const check = "MATCH (a)-[r:Route]->(b) WHERE r.flights <= 0 RETURN a.iata AS from, b.iata AS to, r.flights";
    hedgerow("check", "add", "flights", "Every route has flights", check);
    const watched = "MATCH (:Airport {iata: 'ABE'})-[r:Route]->() RETURN sum(r.flights) AS departures";
    hedgerow("check", "add", "flights", "Departures from ABE", watched, "--watch");

    const token = hedgerow("token", "create", "robin", "--right", "write", "--branches", "agent/").match(/hg_\S+/)[0];
    const agent = (...words) => hedgerow(...words, "--token", token);
    const write = (message, cypher) => agent("query", "flights@agent/allentown", cypher, "--message", message);
    agent("branch", "create", "flights", "agent/allentown");
    write("Name both cities", "MATCH (a:Airport {iata: 'ABE'}) SET a.city = 'Allentown-Bethlehem'");
    write("Cut Cleveland", "MATCH (:Airport {iata: 'ABE'})-[r:Route]->(:Airport {iata: 'CLE'}) SET r.flights = 0");
    const title = "Update Allentown's name and schedule";
    return agent("review", "open", "flights", "agent/allentown", "-m", title).match(/rv_\w+/)[0];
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

    await page.setViewportSize({ width: 1440, height: 540 });
    await open(`/g/flights/reviews/${review}`);
    await page.getByText("1 check failed").waitFor();
    await page.getByText("Allentown-Bethlehem").first().waitFor();
    await save("review.png");
}

const browser = await chromium.launch({
    ...(process.env.CHROMIUM ? { executablePath: process.env.CHROMIUM } : {}),
    args: ["--no-sandbox", "--enable-unsafe-swiftshader", "--use-angle=swiftshader"],
});
try {
    const link = await signInLink();
    await photograph(browser, link, prepare());
} finally {
    await browser.close();
    server.kill();
    await once(server, "exit");
    await rm(data, { recursive: true });
}
