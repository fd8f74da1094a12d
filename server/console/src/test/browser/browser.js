/** Chromium with an empty profile and a running server, for the tests of this folder. `ConsoleTest` sets variables. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { chromium } from "playwright-core";
import { compareLayout } from "./layout.js";

export * from "./server.js";

const { CHROMIUM, SCREENSHOTS } = process.env;
/** Less than the interval at which a page with events polls. */
const WAIT_MS = 25_000;
const axe = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** Asks `ConsoleTest` to `kill N` or `start N`, a member of its cluster, and waits until it has. */
export async function control(command) {
    const input = createInterface({ input: process.stdin });
    console.log(`control: ${command}`);
    await new Promise((resolve) => input.once("line", resolve));
    input.close();
}

const browser = await chromium.launch({
    ...(CHROMIUM ? { executablePath: CHROMIUM } : {}),
    // an emulated GPU costs more CPU time than drawing without one
    args: ["--no-sandbox", "--disable-gpu"],
});
export const context = await browser.newContext({ viewport: { width: 1440, height: 1000 } });
context.setDefaultTimeout(WAIT_MS);
await context.grantPermissions(["clipboard-read", "clipboard-write"]);
const problems = [];
let policyIsWatched = true;
await context.exposeBinding("reportViolation", (_, text) => policyIsWatched && problems.push(text));
await context.addInitScript(() =>
    document.addEventListener("securitypolicyviolation", (event) => {
        // Chromium itself gives a style to a line of the editor whose text is replaced
        if (!event.target.closest?.(".cm-content")) {
            window.reportViolation(`policy: ${event.violatedDirective} ${event.blockedURI} ${event.sample}`);
        }
    }),
);
context.on("weberror", (error) => problems.push(`script: ${error.error().stack}`));
export const page = await context.newPage();
/**
 * Prints the name and the time of a step. After a failure, the picture of the page is in the folder SCREENSHOTS.
 * The argument of a script names its last step.
 */
export async function step(name, work) {
    const begun = Date.now();
    try {
        await work();
    } catch (error) {
        if (SCREENSHOTS) {
            await page.screenshot({ path: `${SCREENSHOTS}/console-failure.png` });
        }
        throw new Error([`${name}: ${error.message}`, ...problems].join("\n"), { cause: error });
    }
    console.log(`${name} (${Date.now() - begun} ms)`);
    if (name === process.argv[2]) {
        await end();
        process.exit();
    }
}

/** Saves the page in the dark theme, as on a laptop and on a phone, if there is a folder SCREENSHOTS. */
export async function picture(name) {
    if (!SCREENSHOTS) {
        return;
    }
    const size = page.viewportSize();
    await page.emulateMedia({ colorScheme: "dark" });
    for (const width of [1280, 390]) {
        await page.setViewportSize({ width, height: 844 });
        await page.screenshot({
            path: `${SCREENSHOTS}/${name.replaceAll(/\W+/g, "-")}-${width}.png`,
            animations: "disabled",
        });
    }
    await page.emulateMedia({ colorScheme: "light" });
    await page.setViewportSize(size);
}

/** {@link checkAccessibility}, and compares the layout in both themes. */
export const checkView = (name) => checkAccessibility(name, (theme) => compareLayout(page, `${name}, ${theme}`));

/** Checks the open view in both themes, and its width on a phone. Then the page is empty. */
export async function checkAccessibility(name, inTheme) {
    // axe sets styles that the policy refuses
    policyIsWatched = false;
    await page.evaluate(axe);
    // a theme only changes colours
    for (const [colorScheme, rules] of [
        ["dark", {}],
        ["light", { runOnly: ["color-contrast"] }],
    ]) {
        await page.emulateMedia({ colorScheme });
        await inTheme?.(colorScheme);
        const { violations } = await page.evaluate((options) => window.axe.run(options), rules);
        const found = violations.map(
            ({ id, nodes }) => `${id}: ${nodes.map((node) => node.html.slice(0, 160)).join("\n    ")}`,
        );
        assert.deepEqual(found, [], `${name}, ${colorScheme}`);
        if (SCREENSHOTS) {
            await page.screenshot({ path: `${SCREENSHOTS}/${name}-${colorScheme}.png` });
        }
    }
    await page.setViewportSize({ width: 390, height: 844 });
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(width <= 390, `${name} is ${width} pixels wide on a phone`);
    await page.setViewportSize({ width: 1440, height: 1000 });
    await page.goto("about:blank");
    policyIsWatched = true;
}

/** Fails if a page broke the policy or a script failed. */
export async function end() {
    await browser.close();
    assert.deepEqual(problems, []);
    console.log("all as expected");
}
