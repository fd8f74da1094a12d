/** Draws, explores and compares a graph with everything that breaks drawings and pages, typed and open. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { SERVER_LINK, api, checkAccessibility, end, link, page, step } from "./browser.js";
import { defects } from "./layout.js";

const BIG = "9007199254740993";
const LONG = `${"Extraordinarily".repeat(8)} ${"long name ".repeat(40)}`;
const WIDE = Array.from({ length: 40 }, (_, index) => `a_rather_long_property_name_${index}`);
const SCHEMA = `
    node Person { id: I64 @key  name: String  city: String?  ${WIDE.map((name) => `${name}: I64?`).join(" ")} }
    node Item { id: I64 @key }
    edge PAYS: Person -> Person @multi { amount: I64 }
    edge IS: Person -> Person { note: String? }
    edge WORKS_WITH_AND_OCCASIONALLY_REPORTS_TO: Person -> Person
    edge OWNS: Person -> Item`;
const CREATE = `
    CREATE (a:Person {id: ${BIG}, name: 'Ann', city: 'Oslo', ${WIDE.map((name) => `${name}: ${BIG}`)}}),
        (b:Person {id: ${BIG} - 1, name: 'Bob', city: 'Bergen'}), (hub:Person {id: 1, name: 'Hub'}),
        (long:Person {id: 2, name: '${LONG}'}), (he:Person {id: 3, name: 'שרה כהן'}), (ar:Person {id: 4, name: 'ليلى حسن'}),
        (a)-[:IS]->(a), (a)-[:WORKS_WITH_AND_OCCASIONALLY_REPORTS_TO]->(a), (a)-[:PAYS {amount: 9}]->(b),
        (b)-[:IS]->(hub), (long)-[:IS {note: '${LONG}'}]->(a), (he)-[:IS]->(ar), (ar)-[:IS]->(long)
    FOREACH (amount IN range(1, 5) | CREATE (b)-[:PAYS {amount: amount}]->(a))
    FOREACH (id IN range(1, 5000) | CREATE (hub)-[:OWNS]->(:Item {id: id}))`;
const CHANGE = `
    MATCH (b {name: 'Bob'})-[r {amount: 3}]->(a), (he:Person {id: 3}), (ar:Person {id: 4}), (long:Person {id: 2})
    SET r.amount = ${BIG}, ar.name = 'ليلى علي', long.city = long.name, ${WIDE.map((name) => `a.${name} = ${BIG} + 2`)}
    CREATE (c:Person {id: 5, name: 'Cy'})-[:PAYS {amount: 1}]->(b), (c)-[:PAYS {amount: 1}]->(b)
    DETACH DELETE he`;
const PEOPLE = "MATCH (a:Person)-[r]->(b:Person) RETURN a, r, b ORDER BY a.id, b.id, type(r), r.amount";

const canvas = page.locator(".canvas").last();
const editor = page.getByRole("textbox", { name: "Query" });
const click = (name) => page.getByRole("button", { name, exact: true }).first().click();
const option = (name) => page.getByRole("option", { name }).first().click();
const drawn = (size) => page.locator(`.canvas[aria-busy=false][aria-label^="${size}"]`).waitFor();

/** What the renderer has. `at` is in pixels of the canvas, and `model` does not depend on the zoom. */
const elements = (within = canvas) =>
    within.evaluate(({ _cyreg: { cy } }) =>
        cy.elements().map((each) => ({
            label: each.data("label"),
            classes: each.classes(),
            isLabelled: each.style("label") !== "",
            at: each.isNode() ? each.renderedPosition() : each.renderedMidpoint(),
            model: each.isNode() ? each.position() : undefined,
            width: each.width(),
            line: each.isEdge() ? each.style("line-style") : undefined,
        })),
    );
const element = async (label) => (await elements()).find((each) => each.label.split("\n")[0] === label);
const labelled = (label) =>
    page.waitForFunction(
        (text) => document.querySelector(".canvas[aria-busy=false]")?._cyreg.cy.$(`[label = "${text}"]`).length,
        label,
    );

async function find(text) {
    await click("Find in the drawing");
    await page.getByRole("combobox", { name: "Find in the drawing" }).fill(text);
    await page.keyboard.press("Enter");
}

async function defectsOf(view) {
    const found = [];
    for (const width of [1280, 1440]) {
        await page.setViewportSize({ width, height: 1000 });
        found.push(...(await defects(page)).slice(0, 4).map((each) => `${view} at ${width}: ${each}`));
    }
    if (process.env.SCREENSHOTS) {
        await page.screenshot({ path: `${process.env.SCREENSHOTS}/awkward-${view}.png` });
    }
    return found;
}

await page.goto(SERVER_LINK);
await page.getByRole("button", { name: "Load the example" }).waitFor();

await step("the check of pages finds defects", async () => {
    await page.goto("about:blank");
    await page.setContent(`<p style="height: 0; margin: 0">one</p>two<p style="width: 9px; overflow: hidden"><input>`);
    assert.deepEqual(await defects(page), ["'two' overlaps 'one'", "clipped: <input>"]);
});

for (const graph of ["typed", "open"]) {
    const path = `/v1/graphs/${graph}`;
    const query = (cypher, at, message) => api("POST", `${path}/query`, { cypher, at, message });
    const open = async (cypher, options = "") => {
        await page.goto("about:blank");
        await page.goto(link(`/g/${graph}/query${options}#q=${encodeURIComponent(cypher)}`));
    };
    await api("POST", "/v1/graphs", { name: graph, ...(graph === "typed" && { schema: SCHEMA }) });
    await query(CREATE, "main", LONG);
    await api("POST", `${path}/branches`, { name: "dev" });
    const { commit } = await query(CHANGE, "dev", "Correction");
    const review = await api("POST", `${path}/reviews`, { from: "dev", title: LONG.slice(0, 190) });

    await step(`${graph}: loops and parallel relationships are apart, with captions`, async () => {
        await open(PEOPLE);
        await drawn("6 nodes, 12 relationships");
        const all = await elements();
        for (const [index, { label, at, isLabelled }] of all.entries()) {
            assert.ok(isLabelled, label);
            assert.ok(
                all.slice(0, index).every((other) => Math.hypot(other.at.x - at.x, other.at.y - at.y) > 10),
                label,
            );
        }
        assert.deepEqual(await defectsOf(`${graph}-query`), []);
    });

    await step(`${graph}: a dragged node stays through layouts, and a node can be hidden`, async () => {
        const first = await element("Hub");
        await canvas.dragTo(canvas, { sourcePosition: first.at, targetPosition: { x: 60, y: 60 }, steps: 5 });
        const { model } = await element("Hub");
        assert.notDeepEqual(model, first.model);
        await click("Hierarchical layout");
        await drawn("6 nodes");
        assert.deepEqual((await element("Hub")).model, model);
        assert.ok((await element("שרה כהן")).model.y + 200 < (await element("Ann")).model.y);
        await find("Person Bob");
        await click("Hide the node");
        await drawn("5 nodes, 5 relationships");
        await click("Show 1 hidden node");
        await click("Full window");
        await drawn("6 nodes");
        assert.equal((await canvas.boundingBox()).width, 1440);
        const [file] = await Promise.all([page.waitForEvent("download"), click("Save as an image")]);
        assert.equal((await readFile(await file.path())).toString("latin1", 1, 4), "PNG");
        await page.keyboard.press("Escape");
    });

    await step(`${graph}: the legend changes a caption for one user, and then for all`, async () => {
        await click("PAYS 6");
        await option("amount");
        await labelled("3");
        assert.deepEqual((await api("GET", `${path}/rules`)).captions, {});
        await click("PAYS 6");
        await option("for everyone");
        await page.getByRole("cell", { name: "PAYS 9" }).waitFor();
        await click("Person 6");
        await option("Violet");
        await drawn("6 nodes");
        assert.ok((await element("Ann")).classes.includes("hue-6"));
    });

    await step(`${graph}: a comparison marks changes and moves no node`, async () => {
        await open(PEOPLE, "?at=dev");
        await drawn("6 nodes, 13 relationships");
        const { model } = await element("Bob");
        await click("Compare");
        await option(/^main/);
        await drawn("7 nodes, 14 relationships");
        assert.deepEqual((await element("Bob")).model, model);
        assert.match(await page.locator(".legend").innerText(), /\+ 3 added\s+~ 4 changed\s+− 2 removed/);
        assert.equal((await element("[−] IS")).line, "dashed");
        await canvas.click({ position: (await element(`[~] ${BIG}`)).at });
        const history = page.getByRole("complementary", { name: "Relationship" }).getByRole("listitem");
        assert.match(await history.first().innerText(), new RegExp(`amount 3 → ${BIG}.*Correction`, "s"));
        assert.deepEqual(await defectsOf(`${graph}-comparison`), []);
        await checkAccessibility(`${graph} comparison`);
    });

    await step(`${graph}: expansions read the commit of the result, and a hub in steps`, async () => {
        await open("MATCH (n:Person) WHERE n.name IN ['Ann', 'Hub'] RETURN n");
        await drawn("2 nodes, 0 relationships");
        await query("MATCH (a {name: 'Ann'}), (b {name: 'Hub'}) CREATE (a)-[:IS]->(b)");
        await click("Draw all relationships between these nodes");
        await drawn("2 nodes, 2 relationships");
        await canvas.dblclick({ position: (await element("Ann")).at });
        await drawn("4 nodes, 10 relationships");
        await find("Person Hub");
        for (const size of ["54 nodes", "104 nodes"]) {
            await page.locator(".neighbours", { hasText: "5,000" }).getByRole("button", { name: "+50" }).click();
            await drawn(size);
        }
        await page.getByText("Hub has more relationships").waitFor();
        await click("Ann");
        await page.locator(".neighbours", { hasText: "← PAYS" }).waitFor();
        assert.deepEqual(await defectsOf(`${graph}-expansion`), []);
    });

    await step(`${graph}: a path shows its direction, also between equal keys`, async () => {
        await open("MATCH p = (:Item {id: 1})<--()<--({name: 'Bob'})-[{amount: 1}]->() RETURN p");
        const text = await page.locator(".path").innerText();
        assert.equal(text.replace(/\s+/g, " "), "1 ← OWNS – Hub ← IS – Bob – PAYS 1 → Ann");
    });

    await step(`${graph}: Enter ends a line, and a script stops at its first failure`, async () => {
        await editor.fill("");
        await page.keyboard.type("MATCH (n) RETURN n");
        await page.getByRole("option", { name: "nodes" }).hover();
        await page.keyboard.press("Enter");
        assert.match(await editor.innerText(), /RETURN n\n/);
        await editor.fill("CREATE (:Item {id: -3});\nWHERE false");
        await page.keyboard.press("Control+Enter");
        await page.getByText("Nothing has run, because of an error in line 2").waitFor();
        await editor.fill(
            "CREATE (:Item {id: -1}); // a;b\nRETURN 'x;y' AS text; RETURN 1 / 0; CREATE (:Item {id: -2})",
        );
        await page.keyboard.press("Control+Enter");
        const statements = page.getByRole("group", { name: "Statements" }).getByRole("button");
        await statements.nth(2).getByText("failed").waitFor();
        await statements.nth(1).click();
        await page.getByRole("cell", { name: "x;y" }).waitFor();
        assert.deepEqual(await defectsOf(`${graph}-script`), []);
        await statements.first().click();
        await click("Export");
        // the export of a write does not run it again
        await Promise.all([page.waitForEvent("download"), option("CSV")]);
        assert.deepEqual((await query("MATCH (i:Item) WHERE i.id < 0 RETURN i.id")).rows, [[-1]]);
    });

    await step(`${graph}: CSV escapes formulas unless it is raw`, async () => {
        await open(`RETURN '=1+1' AS \`@a\`, -${BIG} AS b, -0.5 AS c`);
        await page.getByRole("cell", { name: "=1+1" }).waitFor();
        for (const [format, mark] of Object.entries({ CSV: "'", "Raw CSV": "" })) {
            await click("Export");
            const [file] = await Promise.all([page.waitForEvent("download"), option(format)]);
            assert.equal(await readFile(await file.path(), "utf8"), `${mark}@a,b,c\r\n${mark}=1+1,-${BIG},-0.5\r\n`);
        }
    });

    await step(`${graph}: a large drawing says what it omits`, async () => {
        await open("MATCH p = ()-[:OWNS]->() RETURN p");
        await drawn("2,000 nodes, 1,999 relationships");
        await page.getByText("are drawn, of 5,001 nodes, 5,000 relationships").waitFor();
        await api("POST", `${path}/branches`, { name: "many" });
        await query(
            "MATCH (a {name: 'Hub'}), (b {name: 'Bob'}) UNWIND range(1, 3000) AS i CREATE (a)-[:PAYS {amount: i}]->(b)",
            "many",
        );
        await open("MATCH p = ({name: 'Hub'})-[:PAYS]->() RETURN p;", "?at=many");
        await drawn("2 nodes, 20 relationships");
    });

    await step(`${graph}: no view clips a control or overlaps text`, async () => {
        const node = async (id) =>
            graph === "typed" ? id : (await query(`MATCH (n:Person {id: ${id}}) RETURN elementId(n)`)).rows[0][0];
        const views = {
            overview: ["", "Extraordinarily"],
            data: ["/data/Person", "Bergen"],
            relationships: ["/data/PAYS", /^9$/],
            schema: ["/schema", "OWNS"],
            wide: [`/node/Person/${await node(BIG)}?at=dev`, "Correction"],
            long: [`/node/Person/${await node(2)}`, "Ann"],
            hub: [`/node/Person/${await node(1)}`, "Bob"],
            history: ["/history", "Extraordinarily"],
            commit: [`/history/${commit}`, "Cy"],
            branches: ["/branches", "dev"],
            reviews: ["/reviews", "Extraordinarily"],
            review: [`/reviews/${review.id}`, "Change 1 of"],
        };
        const found = [];
        for (const [name, [address, text]] of Object.entries(views)) {
            await page.goto(link(`/g/${graph}${address}`));
            await page.getByRole("main").getByText(text).filter({ visible: true }).first().waitFor();
            found.push(...(await defectsOf(`${graph}-${name}`)));
        }
        await page.keyboard.press("g");
        const changes = page.getByRole("dialog").locator(".canvas[aria-busy=false]");
        const added = (await elements(changes)).filter(({ line, classes }) => line && classes.includes("added"));
        assert.deepEqual([...found, ...(await defectsOf(`${graph}-changes`))], []);
        assert.equal(added.length, 2, "equal parallel relationships");
    });
}

const SIDE = 15;
const GRID = `
    UNWIND range(0, ${SIDE ** 2 - 1}) AS i WITH i, i % ${SIDE} AS x, i / ${SIDE} AS y
    CREATE (n:Crossing {name: 'Crossing ' + toString(i), i: i, x: x, y: y, half: CASE WHEN x < 7 THEN 'west' ELSE 'east' END})
    SET n += CASE WHEN i = 0 THEN {} WHEN i % 2 = 0 THEN {latitude: 50 + y / 10.0, longitude: x / 10.0}
        ELSE {at: point({latitude: 50 + y / 10.0, longitude: x / 10.0})} END
    WITH collect(n) AS all UNWIND all AS a UNWIND all AS b WITH a, b WHERE abs(a.x - b.x) + abs(a.y - b.y) = 1 AND a.i < b.i
    CREATE (a)-[:STREET]->(b) WITH a, b WHERE 112 IN [a.i, b.i] CREATE (b)-[:STREET]->(a)`;

function correlation(pairs) {
    const mean = (term) => pairs.reduce((sum, pair) => sum + term(pair), 0) / pairs.length;
    const covariance = (i, j) => mean((pair) => pair[i] * pair[j]) - mean((pair) => pair[i]) * mean((pair) => pair[j]);
    return covariance(0, 1) / Math.sqrt(covariance(0, 0) * covariance(1, 1));
}

async function crossings() {
    await drawn("225 nodes");
    return (await elements()).flatMap((each) => {
        const i = Number(each.label.split(" ")[1]);
        return each.model ? [{ ...each, i, x: i % SIDE, y: Math.floor(i / SIDE) }] : [];
    });
}

await step("a grid is placed by its coordinates, and keeps its shape without them", async () => {
    await api("POST", "/v1/graphs", { name: "grid" });
    await api("POST", "/v1/graphs/grid/query", { cypher: GRID });
    // in the order of creation, even a poor layout begins well
    const cypher = "MATCH (a)-[r]->(b) RETURN a, r, b ORDER BY a.i * 97 % 225, b.i";
    await page.goto(link(`/g/grid/query#q=${encodeURIComponent(cypher)}`));
    const map = await crossings();
    assert.ok(correlation(map.map(({ x, at }) => [x, at.x])) > 0.99, "east is right");
    assert.ok(correlation(map.map(({ y, at }) => [y, at.y])) < -0.99, "north is up");
    await page.getByText("Placed without coordinates: 1 node.").waitFor();
    await click("Place by coordinates");
    await page.reload();
    const all = await crossings();
    await page.getByRole("button", { name: "Place by coordinates", pressed: false }).waitFor();
    const distances = (a, b) => [
        Math.abs(a.x - b.x) + Math.abs(a.y - b.y),
        Math.hypot(a.at.x - b.at.x, a.at.y - b.at.y),
    ];
    const fit = correlation(all.flatMap((a) => all.map((b) => distances(a, b))));
    console.log(`  drawn and graph distances correlate with ${fit.toFixed(2)}`);
    assert.ok(fit > 0.75);
    assert.ok(all.find(({ i }) => i === 112).isLabelled, "the best-connected node has a caption");
});

await step("the legend colours and sizes by a property from the keyboard, and explains both", async () => {
    const keys = async (text) => {
        await page.getByRole("button", { name: "Crossing 225" }).press("Enter");
        await page.getByRole("combobox").fill(text);
        await page.keyboard.press("Enter");
        const shown = page.getByRole("group", { name: text }).locator(".type");
        await shown.first().waitFor();
        return shown.allTextContents();
    };
    assert.deepEqual(await keys("Colour by half"), ["east", "west"]);
    assert.ok((await crossings()).every(({ x, classes }) => classes.includes(x < 7 ? "hue-2" : "hue-1")));
    assert.deepEqual(await keys("Colour by x"), ["0 to 2", "3 to 5", "6 to 8", "9 to 11", "12 to 14"]);
    assert.ok((await crossings()).every(({ x, classes }) => classes.includes(`ramp-${Math.floor(x / 3)}`)));
    assert.deepEqual(await keys("Size by latitude"), ["50 or no number", "51.4"]);
    const sized = (await crossings()).filter(({ i }) => i % 2 === 0);
    assert.ok(correlation(sized.map(({ y, width }) => [y, width ** 2])) > 0.99);
    await checkAccessibility("grid");
});

await step("a JSON property with a member named $point is not a coordinate", async () => {
    await api("POST", "/v1/graphs", { name: "notes", schema: "node Note { id: I64 @key  body: Json }" });
    const cypher = "UNWIND [1, 2] AS id CREATE (:Note {id: id, body: {`$point`: id, more: true}})";
    await api("POST", "/v1/graphs/notes/query", { cypher });
    await page.goto(link(`/g/notes/query#q=${encodeURIComponent("MATCH (n) RETURN n")}`));
    await drawn("2 nodes");
});

await step("no label of a schema diagram overlaps another or a type", async () => {
    const types = ["A", "B", "C", "D"];
    const edges = types.flatMap((a) =>
        types.flatMap((b) => [1, 2].map((i) => `edge RELATES_${a}_TO_${b}_IN_WAY_${i}: ${a} -> ${b}`)),
    );
    const schema = [...types.map((type) => `node ${type} { id: I64 @key }`), ...edges].join("\n");
    await api("POST", "/v1/graphs", { name: "tangle", schema });
    await page.goto(link("/g/tangle/schema"));
    await page
        .locator(".arrow text")
        .nth(edges.length - 1)
        .waitFor();
    const boxes = await page
        .locator(".arrow text, .box rect")
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
    const overlaps = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    assert.equal(boxes.filter((a) => boxes.some((b) => overlaps(a, b))).length, 0);
    assert.deepEqual(await defectsOf("tangle"), []);
});

await step("the views of the server and of an import have no defects either", async () => {
    const found = [];
    for (const [view, text] of Object.entries({
        "": "typed",
        queries: "MATCH",
        operations: "Operations",
        audit: "caption of PAYS",
        access: "administer",
        fleet: "attached",
        tables: "hedgerow-instances",
    })) {
        await page.goto(link(`/${view}`));
        await page.getByRole("main").getByText(text).filter({ visible: true }).first().waitFor();
        found.push(...(await defectsOf(view || "graphs")));
    }
    await page.goto(link("/?import"));
    const buffer = Buffer.from(
        `id,brand_name,${WIDE}\n${[LONG, "שרה כהן"].map((name, id) => [id, name, WIDE.map(() => BIG)]).join("\n")}`,
    );
    await page.locator("input[type=file]").first().setInputFiles({ name: "brands.csv", mimeType: "text/csv", buffer });
    assert.equal(await page.getByLabel("Caption").inputValue(), "brand_name");
    assert.deepEqual([...found, ...(await defectsOf("import"))], []);
});

await end();
