/**
 * The main path through the console in the Firefox that FIREFOX names, through WebDriver BiDi. Puppeteer drives it, because
 * Playwright needs commands that Firefox ESR lacks.
 */
import assert from "node:assert/strict";
import { launch } from "puppeteer-core";
import { SERVER_LINK, api, link } from "./server.js";

const BIG = "1234567890123456789";

await using browser = await launch({
    browser: "firefox",
    executablePath: process.env.FIREFOX,
    defaultViewport: { width: 1440, height: 1000 },
});
const page = await browser.newPage();
const problems = [];
page.on("pageerror", (error) => problems.push(error.message));

const withText = (path, text) => page.locator(`::-p-xpath(//${path}[contains(., "${text}")])`);
const see = (text) => withText("body", text).wait();

async function chord(modifier, key) {
    await page.keyboard.down(modifier);
    await page.keyboard.press(key);
    await page.keyboard.up(modifier);
}

// the link signs in, and the example loads
await page.goto(SERVER_LINK);
await withText("button", "Load the example").click();
await see("5,366");

// a query draws its nodes, and keeps the digits of its parameter
await withText("nav/a", "Query").click();
await page.locator(".cm-content").click();
await chord("Control", "a");
await page.keyboard.type("MATCH (a:Airport) RETURN a, $n + 1 AS n LIMIT 3 ");
await page.locator('[aria-label="$n"]').click();
await page.keyboard.type(`${BIG}\n`);
await page.locator('.canvas[aria-label^="3 nodes"][aria-busy=false]').wait();
await see("1234567890123456790");

// an edit of a protected branch is reviewed, corrected and merged
await api("POST", "/v1/graphs", { name: "till", schema: "node Till { id: I64 @key  sum: I64  note: String? }" });
const ask = async (cypher) => (await api("POST", "/v1/graphs/till/query", { cypher })).rows;
await ask("CREATE (:Till {id: 9007199254740995, sum: 1})");
await api("PUT", "/v1/graphs/till/branches/main", { protected: true, allowSelfMerge: true });
await page.goto(link("/g/till/data"));
await page.locator('[data-cell="0 1"]').click();
await page.keyboard.type(BIG);
await page.keyboard.press("Tab");
await page.keyboard.type("One");
await chord("Shift", "Enter");
await page.keyboard.type("Two");
await chord("Control", "Enter");
await withText("button[@class='editable']", BIG).click();
await page.keyboard.press("End");
await page.keyboard.press("Backspace");
await page.keyboard.type("1\n");
await withText("button[@class='editable']", "781").wait();
await withText("button", "Merge 1 change").click();
await withText("button", "Undo").wait();
assert.deepEqual(await ask("MATCH (t) RETURN toString(t.sum), t.note"), [["1234567890123456781", "One\nTwo"]]);

for (const [view, text] of [
    ["Schema", "note"],
    ["History", "Change Till"],
    ["Branches", "protected"],
    ["Access", "administer"],
]) {
    await withText("nav/a", view).click();
    await withText("main", text).wait();
}
await page.locator('[aria-label="Sign out"]').click();
await see("Sign in to Hedgerow");
assert.deepEqual(problems, []);
console.log("all as expected");
