/** The site of the documentation, which `SiteTest` serves at SITE_URL. */
import assert from "node:assert/strict";
import { end, page, step } from "./browser.js";

const { SITE_URL } = process.env;
const pages = [
    ...(await (await fetch(`${SITE_URL}llms.txt`)).text()).matchAll(/]\(http:\/\/[^/]+\/(\S*?)index\.md\)/g),
];

await step("the search finds a guide, a Python method and an endpoint", async () => {
    const wanted = { "back up": "operations/backups", cherry_pick: "python/graph", "rename graph": "rest/graph" };
    for (const [words, path] of Object.entries(wanted)) {
        await page.goto(SITE_URL);
        await page.getByRole("button", { name: "Search" }).first().click();
        await page.getByPlaceholder("Search").fill(words);
        await page.locator(`ol a[href*="${path}"]`).first().waitFor();
    }
});

await step("the button of an example copies only its commands", async () => {
    await page.goto(`${SITE_URL}docs/tutorial/installing/`);
    await page.locator(".highlight", { hasText: "--version" }).getByTitle("Copy to clipboard").click();
    assert.equal((await page.evaluate(() => navigator.clipboard.readText())).trim(), "hedgerow --version");
});

await step("a reader switches to the dark theme", async () => {
    await page.goto(SITE_URL);
    await page.getByTitle("Switch to dark").click();
    await page.locator('body[data-md-color-scheme="slate"]').waitFor();
});

await step("every page fits a phone, and loads nothing from other servers", async () => {
    const wrong = [];
    page.on("request", (request) => request.url().includes(SITE_URL) || wrong.push(request.url()));
    await page.setViewportSize({ width: 375, height: 700 });
    assert.ok(pages.length > 100);
    for (const [, path] of pages) {
        assert.ok((await page.goto(SITE_URL + path)).ok(), path);
        if (await page.locator("article").evaluate((text) => text.scrollWidth > innerWidth)) {
            wrong.push(path);
        }
    }
    assert.deepEqual(wrong, []);
});

await end();
