/**
 * Compares views with earlier ones by their boxes and colours. Pictures would differ between machines: each version of
 * Chromium and of its font renderer draws other edges of letters, and a tolerance for that hides a missing button.
 *
 * LAYOUTS=write stores the views as they are now in `layouts.json`.
 */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";

const FILE = new URL("layouts.json", import.meta.url);
/** Pixels that may differ, because the width of a text is rounded differently. */
const TOLERANCE = 6;
const WAIT_MS = 30_000;
const SETTLED_MS = 1000;
const PARTS =
    "nav, nav > a, main, .bar, .bar > *, h1, h2, aside, section, .list, .list-row, .card, .data-table, .button, .chip";

const known = JSON.parse(await readFile(FILE, "utf8").catch(() => "{}"));

/** Parts that are visible without scrolling: name, left, top, width, height, colours. */
const measure = (parts) =>
    [...document.querySelectorAll(parts)].flatMap((part) => {
        // columns are as wide as their values, such as the age of a row
        if (part.parentElement?.closest("table")) {
            return [];
        }
        const { x, y, width, height } = part.getBoundingClientRect();
        const { color, backgroundColor } = getComputedStyle(part);
        const name = [part.localName, ...part.classList].join(".");
        const isVisible = width > 0 && y < innerHeight && x < innerWidth;
        return isVisible ? [[name, ...[x, y, width, height].map(Math.round), `${color} on ${backgroundColor}`]] : [];
    });

const isNear = ([name, ...now], [before, ...then]) =>
    name === before && now.every((value, i) => value === then[i] || Math.abs(value - then[i]) <= TOLERANCE);

/** What differs from the stored layout. */
async function differences(page, then) {
    const now = await page.evaluate(measure, PARTS);
    const moved = now
        .map((part, i) => (then[i] && isNear(part, then[i]) ? "" : `${part.join(" ")} was ${then[i]?.join(" ")}`))
        .filter(Boolean);
    return then.length > now.length ? [...moved, `${then[now.length].join(" ")} is missing`] : moved;
}

/** Fails if a part of the view is missing, new, at another place, or has other colours, also after a wait for data. */
export async function compareLayout(page, view) {
    if (process.env.LAYOUTS === "write") {
        await page.waitForTimeout(SETTLED_MS);
        known[view] = await page.evaluate(measure, PARTS);
        const lines = Object.entries(known).map(
            ([name, parts]) =>
                `${JSON.stringify(name)}: [\n${parts.map((part) => JSON.stringify(part)).join(",\n")}\n]`,
        );
        await writeFile(FILE, `{\n${lines.join(",\n")}\n}\n`);
        return;
    }
    const then = known[view] ?? [];
    const end = Date.now() + WAIT_MS;
    let found = await differences(page, then);
    while (found.length > 0 && Date.now() < end) {
        await page.waitForTimeout(50);
        found = await differences(page, then);
    }
    assert.deepEqual(found.slice(0, 5), [], `${view} looks different; LAYOUTS=write accepts it`);
}

/** Runs in the page. Text counts only where no ancestor clips it, and a control may be scrolled out of view. */
function findDefects() {
    const root = document.querySelector(":modal, .result-body.full") ?? document.body;
    const overlap = (a, b) => {
        const [left, top] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
        const size = [Math.min(a.right, b.right) - left, Math.min(a.bottom, b.bottom) - top];
        return new DOMRect(left, top, ...size.map((each) => Math.max(0, each)));
    };
    const clipped = (box, parent, canScroll) => {
        for (; parent !== root.parentElement; parent = parent.parentElement) {
            const { overflow } = getComputedStyle(parent);
            if (canScroll && /auto|scroll/.test(overflow)) {
                // only tables and tabs are meant to be scrolled sideways
                const { left, width } = parent.getBoundingClientRect();
                return parent.matches("main, aside, nav")
                    ? overlap(box, new DOMRect(left, box.top, width, box.height))
                    : box;
            }
            box = overflow === "visible" ? box : overlap(box, parent.getBoundingClientRect());
        }
        return overlap(box, new DOMRect(0, 0, innerWidth, innerHeight));
    };
    const isShown = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    const defects = [];
    const texts = [];
    for (const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT); walker.nextNode();) {
        const node = walker.currentNode;
        const range = document.createRange();
        range.selectNode(node);
        const text = node.data.trim().slice(0, 30);
        for (const line of text && isShown(node.parentElement) ? range.getClientRects() : []) {
            const box = clipped(line, node.parentElement, false);
            for (const other of texts) {
                const { width, height } = overlap(box, other.box);
                if (other.node !== node && width > 2 && height > 4) {
                    defects.push(`'${text}' overlaps '${other.text}'`);
                }
            }
            texts.push({ node, text, box });
        }
    }
    for (const control of [...root.querySelectorAll("button, input, select, .button")].filter(isShown)) {
        const box = control.getBoundingClientRect();
        const { width, height } = clipped(box, control.parentElement, true);
        if (width < box.width - 2 || height < box.height - 2) {
            defects.push(`clipped: ${control.outerHTML.slice(0, 100)}`);
        }
    }
    return [...new Set(defects)];
}

/** The clipped controls and the overlapping texts in the window. */
export const defects = (page) => page.evaluate(findDefects);
