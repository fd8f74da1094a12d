/**
 * `shows.js PATH PATTERN…` fails unless the visible text of a review, without its side bar, matches each regular
 * expression. `ReviewConformanceTest` runs it.
 */
import assert from "node:assert/strict";
import { SERVER_TOKEN, end, link, page } from "./browser.js";

const [path, ...patterns] = process.argv.slice(2);
const missing = (all) => {
    const text = document.querySelector(".review-main")?.innerText.replace(/\s+/g, " ") ?? "";
    return all.filter((pattern) => !new RegExp(pattern).test(text));
};

await page.goto(link(path));
await page.getByLabel("Access token").fill(SERVER_TOKEN);
await page.keyboard.press("Enter");
const deadline = Date.now() + 25_000;
while ((await page.evaluate(missing, patterns)).length > 0 && Date.now() < deadline) {
    await page.evaluate(() => new Promise(requestAnimationFrame));
}
assert.deepEqual(await page.evaluate(missing, patterns), [], await page.locator("body").innerText());
await end();
