/** An agent asks for a merge by MCP. A person corrects, decides and merges in the browser. */
import assert from "node:assert/strict";
import {
    SERVER_LINK,
    SERVER_TOKEN,
    SERVER_URL,
    api,
    checkAccessibility,
    checkView,
    context,
    end,
    link,
    page,
    step,
} from "./browser.js";

const GRAPH = "/v1/graphs/supply";
const BRANCH = "agent/lead-times";
const SCHEMA = "node Part { @key(code) code: String days: I32 }";
const part = (code, days) => ({ op: "merge", type: "Part", data: { code, days } });
const write = (ops, message) => api("POST", `${GRAPH}/mutate`, { ops, message });
const days = async (code) => (await api("GET", `${GRAPH}/nodes/Part/${code}`)).node.properties.days;

await api("POST", "/v1/graphs", { name: "supply", schema: SCHEMA });
await write([part("A", 10), part("B", 20), part("C", 30), part("D", 40)], "import");
await api("PUT", `${GRAPH}/stored-queries/No%20long%20lead%20times`, {
    kind: "check",
    cypher: "MATCH (p:Part) WHERE p.days > 90 RETURN p, p.days",
});
await api("PUT", `${GRAPH}/stored-queries/All%20days`, {
    kind: "watched",
    cypher: "MATCH (p:Part) RETURN sum(p.days) AS days",
});
const agent = (await api("POST", "/v1/tokens", { name: "agent", right: "write", branches: "agent/" })).token;

/** Calls a tool as an agent does. */
async function tool(name, input) {
    const response = await fetch(`${SERVER_URL}/mcp`, {
        method: "POST",
        headers: {
            Authorization: `Bearer ${agent}`,
            "Content-Type": "application/json",
            Accept: "application/json, text/event-stream",
        },
        body: JSON.stringify({
            jsonrpc: "2.0",
            id: 1,
            method: "tools/call",
            params: { name, arguments: { graph: "supply", ...input } },
        }),
    });
    const { result, error } = await response.json();
    assert.ok(result && !result.isError, JSON.stringify(result ?? error));
    return result.structuredContent;
}

await tool("start_branch", { name: BRANCH });
await tool("write", {
    branch: BRANCH,
    rows: [part("A", 11), part("B", 21), part("C", 99), part("E", 50)],
    message: "Portals",
});
await write([part("A", 12), part("B", 22)], "Phone call");
const { merged, review } = await tool("merge", { from: BRANCH, message: "New lead times" });
assert.equal(merged, false);
const state = () => api("GET", `${GRAPH}/reviews/${review}`, undefined, agent);
const mergeButton = page.getByRole("button", { name: /^Merge \d+ changes$/ });

await step("the reviewer sees the failed check first", async () => {
    await page.goto(SERVER_LINK);
    await page.getByRole("link", { name: "supply" }).waitFor();
    await page.goto(link(`/g/supply/reviews/${review}`));
    await page
        .getByRole("button", { name: /No long lead times/ })
        .getByText("1 new row")
        .waitFor();
    await page.getByText("1 check failed").waitFor();
    assert.ok(await mergeButton.isDisabled());
});

await step("a row of a check leads to its node on the branch", async () => {
    await page.locator(".changed-row").getByRole("button", { name: "C", exact: true }).click();
    await page.getByText("Portals").first().waitFor();
    assert.match(page.url(), /node\/Part\/C\?at=agent/);
    await page.goBack();
    await page.getByRole("button", { name: /^99/ }).waitFor();
});

await step("the changed neighbourhood is drawn without colour alone", async () => {
    await page.getByRole("heading", { name: "New lead times" }).click();
    await page.keyboard.press("g");
    const drawing = page.getByRole("dialog", { name: "Changes in the graph" });
    await drawing.getByRole("button", { name: "Find in the drawing" }).click();
    await drawing.getByRole("option", { name: /^~ Part C changed/ }).waitFor();
    await drawing.getByRole("option", { name: "+ Part E added" }).waitFor();
    const signs = await drawing
        .locator(".canvas[aria-busy=false]")
        .evaluate(({ _cyreg: { cy } }) =>
            ["node.added", "node.changed"].map((nodes) => cy.$(nodes).style("background-image")),
        );
    assert.equal(new Set([...signs, "none"]).size, 3);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Escape");
});

await step("a corrected value is a commit on the branch", async () => {
    await page.getByRole("button", { name: /^99/ }).click();
    await page.keyboard.press("Control+A");
    await page.keyboard.type("31");
    await page.keyboard.press("Enter");
    await page
        .getByRole("button", { name: /No long lead times/ })
        .getByText("no change")
        .waitFor();
    await page.getByText("1 check failed").waitFor({ state: "hidden" });
});

await step("keys resolve conflicts", async () => {
    await page.getByRole("heading", { name: "New lead times" }).click();
    await page.getByText("“Phone call”").waitFor();
    await page.keyboard.press("2");
    await page.keyboard.press("Enter");
    await page.getByText("1 of 2 conflicts resolved").waitFor();
    await page.keyboard.press("3");
    await page.keyboard.press("Enter");
    await page.getByText("2 of 2 conflicts resolved").waitFor();
    // the watched sum of the chosen values: 12 + 21 + 31 + 40 + 50
    await page.locator(".changed-row").getByText("154").waitFor();
});

await step("new commits of main are offered, and the decisions stay", async () => {
    await write([part("D", 41)], "Meanwhile");
    await page.getByText("main has new commits").waitFor();
    // the commit does not change the effect
    assert.ok(await mergeButton.isEnabled());
    await page.getByRole("button", { name: "Show them" }).click();
    await page.getByText("2 of 2 conflicts resolved").waitFor();
});

await step("the review is accessible", async () => {
    await checkView("review");
    await page.goto(link("/g/supply/reviews"));
    await page.getByRole("link", { name: /New lead times/ }).waitFor();
    await checkView("reviews");
    await page.goto(link("/g/supply/reviews"));
    await page.getByRole("link", { name: /New lead times/ }).click();
});

await step("commits of main are never shown as an effect of the branch", async () => {
    let isDone = false;
    const writer = (async () => {
        for (let i = 0; !isDone; i++) {
            await write([part("D", i % 90)], "Busy");
        }
    })();
    const effects = new Set();
    for (let i = 0; i < 40; i++) {
        const { changed } = await api("POST", `${GRAPH}/compare`, {
            cypher: "MATCH (p:Part {code: 'D'}) RETURN p.code, p.days",
            to: { review },
        });
        effects.add(changed.length);
    }
    isDone = true;
    await writer;
    assert.deepEqual([...effects], [0]);
    await write([part("D", 141)], "Calm again");
    await page.reload();
    await page.getByText("The preview is current").waitFor();
});

await step("eight tabs see a commit at once", async () => {
    const tabs = await Promise.all(Array.from({ length: 7 }, () => context.newPage()));
    // these tabs cannot poll, so only an event shows them the commit
    await Promise.all(tabs.map((tab) => tab.addInitScript(() => (window.setInterval = () => 0))));
    tabs.forEach((tab) => tab.setDefaultTimeout(90_000));
    await Promise.all(tabs.map((tab) => tab.goto(link("/g/supply/history"))));
    await Promise.all(tabs.map((tab) => tab.getByText("Calm again").waitFor()));
    await write([part("D", 42)], "For all tabs");
    await Promise.all(tabs.map((tab) => tab.getByText("For all tabs").waitFor()));
    await Promise.all(tabs.map((tab) => tab.close()));
    await page.getByRole("button", { name: "Show them" }).click();
});

await step("nothing typed is lost while the server does not answer", async () => {
    await page.getByRole("button", { name: "Request changes" }).click();
    await page.getByLabel(/What should agent change/).fill("Call Nordform");
    await context.setOffline(true);
    await page.getByRole("button", { name: "Request changes" }).click();
    await page.getByText("The connection broke before the answer").waitFor();
    assert.equal(await page.getByLabel(/What should agent change/).inputValue(), "Call Nordform");
    await context.setOffline(false);
    await page.getByText("requested changes: Call Nordform").waitFor();
    assert.equal((await state()).timeline.at(-1).text, "Call Nordform");
});

await step("a commit that the reviewer has not seen is not merged", async () => {
    await page.route(
        "**/merge",
        async (route) => {
            await tool("write", { branch: BRANCH, rows: [part("F", 60)], message: "In the last moment" });
            await route.continue();
        },
        { times: 1 },
    );
    const [answer] = await Promise.all([page.waitForResponse("**/merge"), mergeButton.click()]);
    assert.ok(!answer.ok());
    await page.getByText(`${BRANCH} has new commits`).waitFor();
    await page.getByText("The preview is out of date").waitFor();
    assert.ok(await mergeButton.isDisabled());
    await page.getByRole("button", { name: "Show them" }).click();
});

await step("a merge whose answer is lost is made once, and has exactly the chosen values", async () => {
    let tries = 0;
    await page.route("**/merge", async (route) => {
        tries++;
        if (tries > 1) {
            return route.continue();
        }
        // the node merges, and the browser does not hear of it
        await route.fetch();
        return route.abort();
    });
    await mergeButton.click();
    await page.getByRole("heading", { name: "Merged into main" }).waitFor();
    assert.deepEqual(await Promise.all(["A", "B", "C", "D", "E"].map(days)), [12, 21, 31, 42, 50]);
    assert.equal((await state()).state, "merged");
    const { commits } = await api("GET", `${GRAPH}/log`);
    assert.equal(commits.filter((each) => each.mergedFrom).length, 1);
    await page.unroute("**/merge");
});

await step("undo opens a review of the state before", async () => {
    await page.getByRole("button", { name: "Undo" }).click();
    await page.waitForURL((url) => !url.pathname.endsWith(`/${review}`));
    await page.getByRole("button", { name: /^Merge \d+ changes$/ }).waitFor();
});

await step("a change of the schema is explained, and the author reads why it was closed", async () => {
    await tool("start_branch", { name: "agent/names" });
    const schema = SCHEMA.replace("days: I32", 'lead_time: I32 @rename_from("days")');
    const { operation } = await api("POST", `${GRAPH}/schema/apply`, { on: "agent/names", schema });
    while (!(await api("GET", `/v1/operations/${operation.id}`)).endedAt);
    const { id } = await api("POST", `${GRAPH}/reviews`, { from: "agent/names", title: "A better name" }, agent);
    await page.goto(link(`/g/supply/reviews/${id}`));
    await page.getByText("Queries with the name days fail").waitFor();
    await page.getByText("2 saved queries would fail").waitFor();
    await page.getByRole("button", { name: "Reject", exact: true }).click();
    await page.getByLabel(/Why is it not merged/).fill("The queries use this name");
    await page.getByRole("button", { name: "Reject the changes" }).click();
    await page.getByRole("heading", { name: "Closed without a merge" }).waitFor();
    await page.locator("#schema").getByText("days: I32", { exact: true }).waitFor();
    const { reviews } = await tool("reviews", { review: id });
    assert.match(JSON.stringify(reviews[0]), /rejected.*The queries use this name/);
    await page.goBack();
});

await step("a reviewer leaves a group out by keyboard", async () => {
    const memory = (at, cypher) => api("POST", "/v1/graphs/memory/query", { at, cypher });
    await api("POST", "/v1/graphs", { name: "memory" });
    await memory("main", "CREATE (:Fact {name: 'kept', text: 'It is an airport', e: [i IN range(1, 40) | 1.0]})");
    await api("POST", "/v1/graphs/memory/branches", { name: "dev" });
    await memory(
        "dev",
        `MATCH (f) SET f.text = 'It is a large airport', f.e = [i IN range(1, 40) | i / 64.0]
        CREATE (:A {name: '<b>good</b>'})-[:KNOWS]->(:B {name: 'bad'}) FOREACH (i IN range(1, 25) | CREATE (:C {id: i}))`,
    );
    const { id } = await api("POST", "/v1/graphs/memory/reviews", { from: "dev" });
    const before = page.url();
    await page.goto(link(`/g/memory/reviews/${id}`));
    await page.locator("ins", { hasText: "a large" }).waitFor();
    await page.getByRole("link", { name: "25", exact: true }).waitFor();
    await page.getByRole("button", { name: "vector(40)" }).press("Enter");
    await page.getByRole("dialog").getByText("0.609375").waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("link", { name: "bad", exact: true }).press("x");
    await page.keyboard.type("Not true");
    await page.keyboard.press("Enter");
    await page.getByRole("alert").getByText("A <b>good</b> B bad KNOWS").waitFor();
    await page.keyboard.press("Enter");
    await page.locator(".left-out", { hasText: "Not true" }).waitFor();
    await page.getByRole("button", { name: "Merge 27 changes" }).waitFor();
    await checkAccessibility("groups");
    await page.goto(before);
});

await step("rows of one label are a table, and rebuilt rows are one line", async () => {
    const run = (at, cypher) => api("POST", "/v1/graphs/index/query", { at, cypher });
    const build = "UNWIND range(1, 9) AS i MERGE (f:F {name: 'f' + i}) SET f.lines = i, f.file = 'a.py'";
    await api("POST", "/v1/graphs", { name: "index" });
    await run("main", `${build} FOREACH (n IN [i] | CREATE (:G {name: 'g' + i, size: i, kind: 'old'}))`);
    await api("POST", "/v1/graphs/index/branches", { name: "dev" });
    await run("dev", "MATCH (f:F) DELETE f");
    await run("dev", build);
    await run("dev", "MATCH (g:G) WHERE g.size < 3 SET g.kind = 'new'");
    await run("dev", "MATCH (g:G {size: 3}) SET g.size = 30");
    await run("dev", "UNWIND range(1, 60) AS i CREATE (:H {name: 'h' + i, size: i})");
    const { id } = await api("POST", "/v1/graphs/index/reviews", { from: "dev" });
    const before = page.url();
    await page.goto(link(`/g/index/reviews/${id}`));
    await page.getByRole("button", { name: "Merge 63 changes" }).waitFor();
    await page.getByText("9 rows deleted and created again with equal values").waitFor();
    const row = (name) => page.getByRole("row").filter({ has: page.getByRole("link", { name, exact: true }) });
    assert.deepEqual(await row("g3").locator(".changed-cell").allTextContents(), ["3 → 30"]);
    assert.deepEqual(await row("g3").locator("td.faint").allTextContents(), ["old"]);
    await page.getByRole("button", { name: "Browse all" }).last().press("Enter");
    await page.getByRole("button", { name: "Next", exact: true }).press("Enter");
    await page.getByText("Rows 51–60 of 60").waitFor();
    assert.equal(await page.getByRole("group", { name: "Rows of H" }).getByRole("link").count(), 10);
    await row("g3").getByRole("link").press("x");
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "Merge 62 changes" }).waitFor();
    await checkAccessibility("tables");
    await page.goto(before);
});

await step("the review of a memory has neither later commits nor later facts", async () => {
    const graph = "/v1/graphs/standing";
    const memory = (action, body) => api("POST", `${graph}/memory/${action}`, body, agent);
    await api("POST", "/v1/graphs", { name: "standing" });
    await api("PUT", `${graph}/memory`);
    const { proposal } = await memory("remember", { facts: [{ text: "Proposed" }] });
    await memory("remember", { facts: [{ text: "Later" }] });
    const before = page.url();
    await page.goto(link(`/g/standing/reviews/${proposal.review}`));
    await page.getByText("rejecting it removes these changes from the agent's memory").waitFor();
    await page.locator(".commit-line").first().waitFor();
    assert.equal(await page.locator(".commit-line").count(), 1);
    await page.getByRole("heading", { name: "Commits 1" }).waitFor();
    await page.getByRole("button", { name: "Reject", exact: true }).click();
    await page.getByLabel(/Why is it not merged/).fill("Not true");
    await page.getByRole("button", { name: "Reject the changes" }).click();
    await page.getByRole("heading", { name: "Closed without a merge" }).waitFor();
    const { facts } = await memory("recall", {});
    assert.equal(facts.map((each) => each.text).join(), "Later");

    await page.getByRole("link", { name: "Next review: #2" }).click();
    await page.locator(".entry", { hasText: "Later" }).waitFor();
    await memory("remember", { facts: [{ text: "Latest" }] });
    await page.getByText("agent has 1 newer fact").waitFor();
    assert.equal(await page.locator(".entry").count(), 1);
    await page.getByRole("button", { name: "Add to this review" }).click();
    await page.locator(".entry", { hasText: "Latest" }).waitFor();
    await page.goto(before);
});

const WEEK = "/v1/graphs/week";
const remember = (token, ...facts) => api("POST", `${WEEK}/memory/remember`, { facts, propose: false }, token);
const propose = async (token) => (await api("POST", `${WEEK}/memory/propose`, {}, token)).review;
const entry = (text) => page.locator(".entry", { hasText: text });
const dialog = page.getByRole("dialog");
const LONG = `${"The rollback takes ten minutes. ".repeat(60)}It needs two people.`;
const beforeWeek = page.url();
let known;

await step("the review of a week shows every fact and all rivals without a click", async () => {
    const wren = (await api("POST", "/v1/tokens", { name: "wren", right: "write", branches: "agent/" })).token;
    await api("POST", "/v1/graphs", { name: "week" });
    await api("PUT", `${WEEK}/memory`);
    const texts = ["Ada lives in Oslo.", "Deploy on Monday.", "Pay in 14 days.", "Ben has a cat."];
    known = (await remember(agent, ...texts.map((text) => ({ text })))).ids;
    await api("POST", `${WEEK}/reviews/${await propose(agent)}/merge`, {});
    await remember(
        agent,
        { text: "Ada lives in Rome.", replaces: [known[0]] },
        { text: LONG, replaces: [known[1]] },
        { text: "The PIN is 4711.", about: ["Zoe"] },
        { text: "ليلى prefers calls before noon.", when: "2027-03", pinned: true },
    );
    await api("POST", `${WEEK}/memory/forget`, { facts: known.slice(2), propose: false }, agent);
    for (const name of ["Ada", "Ben"]) {
        await remember(agent, ...Array.from({ length: 75 }, (_, n) => ({ text: `${name} ${n}.`, about: [name] })));
    }
    await remember(wren, { text: "Deploy daily.", replaces: [known[1]] }, { text: "Pay now.", replaces: [known[2]] });
    await api("POST", `${WEEK}/reviews/${await propose(wren)}/merge`, {});
    const address = link(`/g/week/reviews/${await propose(agent)}`);

    await page.goto(address);
    await page.getByRole("button", { name: "Merge 154 changes" }).waitFor();
    assert.equal(await page.locator(".entry").count(), 154);
    const headings = await page.locator(".entry-heading").allTextContents();
    assert.deepEqual(headings, ["Look at these first", "Ada", "Ben", "About no entity"]);
    assert.match(await page.locator(".entry").first().textContent(), /4711.*looks like a PIN.*Zoe/);
    assert.match(await entry("Rome").textContent(), /replacesAda lives in Oslo.→Ada lives in Rome/);
    assert.match(await entry("cat").textContent(), /forgetsBen has a cat/);
    assert.match(await entry("noon").textContent(), /pinned.*2027-03/);
    assert.equal(await entry("noon").locator(".text").getAttribute("dir"), "ltr");
    await page.locator(".conflict", { hasText: "replaced twice" }).getByText(LONG).waitFor();
    await page.getByRole("button", { name: /Now in main Pay now. wren/ }).waitFor();
    await checkAccessibility("review of a memory");

    await page.goto(address);
    for (const [index, text] of ["Deploy daily.", "The fact is forgotten."].entries()) {
        const conflict = page.locator(".conflict", { hasText: text });
        await conflict.getByRole("button", { name: text }).click();
        await conflict.getByRole("button", { name: "Resolve" }).click();
        await page.getByText(`${index + 1} of 2 conflicts resolved`).waitFor();
    }
    await entry("Pay now.").waitFor();
});

await step("only a new fact can be erased, and a fact that has changed again is shown anew", async () => {
    await entry("4711")
        .getByRole("button", { name: /^Leave out/ })
        .click();
    await dialog.getByText("That is permanent").waitFor();
    const answer = page.waitForResponse(/leave-out/);
    await dialog.getByRole("button", { name: "Leave out and erase" }).click();
    assert.equal((await (await answer).json()).erasures.length, 1);
    await entry("4711").waitFor({ state: "detached" });

    await entry("Rome")
        .getByRole("button", { name: /^Leave out/ })
        .click();
    await dialog.getByText("The refused text stays in the history of the branch").waitFor();
    assert.equal(await dialog.getByRole("button", { name: /erase/ }).count(), 0);
    await remember(agent, { text: "Ada lives in Bern.", replaces: [known[0]] });
    await dialog.getByRole("button", { name: "Leave out" }).click();
    await dialog.getByRole("button", { name: "Read it again" }).click();
    await entry("Bern").waitFor();

    await remember(agent, { text: "Ada lives in Graz.", replaces: [known[0]] });
    await page.getByRole("button", { name: "Reject", exact: true }).click();
    await page.getByLabel(/Why is it not merged/).fill("Not true");
    await page.getByRole("button", { name: "Reject the changes" }).click();
    await entry("Graz").waitFor();
    assert.equal(await page.getByLabel(/Why is it not merged/).inputValue(), "Not true");
    assert.match(await page.locator(".merge-card .failure").innerText(), /nothing was undone.*read it again$/);
    await page.getByRole("button", { name: "Cancel" }).click();

    await page.getByRole("button", { name: "Merge 154 changes" }).click();
    await page.getByRole("heading", { name: "Merged into main" }).waitFor();
    await entry("Graz").waitFor();
    assert.equal(await page.locator(".entry").count(), 154);
    await page.goto(beforeWeek);
});

async function signIn(token) {
    const { secret } = await (await context.request.post(link("/v1/session"), { data: { token } })).json();
    await page.evaluate((half) => localStorage.setItem("hedgerow:session", half), secret);
    await page.reload();
}

const CRM = "/v1/graphs/crm";
const crm = (cypher) => api("POST", `${CRM}/query`, { at: BRANCH, cypher }, agent);
const button = (name, within = page) => within.getByRole("button", { name, exact: true });
const conversation = page.locator("#conversation");

await step("a rare value leads to its row, and half of a move is not left out unawares", async () => {
    await api("POST", "/v1/graphs", { name: "crm" });
    await api("POST", `${CRM}/query`, {
        cypher: "CREATE (d:D {name: 'deal'})-[:WITH]->(:C {name: 'x'})<-[:FOR]-(d), (:C {name: 'y'}), (:C {name: 'z'})",
    });
    await api("POST", `${CRM}/branches`, { name: BRANCH }, agent);
    await crm("MATCH ()-[r]->() DELETE r");
    await crm(`MATCH (d:D), (y {name: 'y'}), (z {name: 'z'}) CREATE (d)-[:WITH]->(y)<-[:FOR]-(d)-[:FOR]->(z)
        FOREACH (i IN range(1, 25) | CREATE (:A {name: 'a' + i, role: CASE i WHEN 17 THEN 'admin' ELSE 'user' END}))`);
    await api("POST", `${CRM}/reviews`, { from: BRANCH, title: "Accounts" }, agent);
    await page.goto(link("/g/crm/reviews/1"));
    await page.getByText("1 WITH moved").waitFor();
    await button('Leave out D "deal" -FOR-> C "x"').click();
    await page.keyboard.press("Enter");
    await dialog.getByRole("checkbox").first().check();
    await dialog.getByRole("checkbox").last().check();
    await button("Leave out", dialog).click();
    await button("Merge 27 changes").waitFor();

    const rare = page.locator(".rare-value", { hasText: "role is admin in only 1 of 25" });
    await button("Show the row", rare).click();
    await button('Comment on A "a17"', rare).click();
    await page.keyboard.type("Why an admin?");
    await button("Comment", dialog).click();
    await conversation.locator("li", { hasText: /a17.*Why an admin/ }).waitFor();
});

await step("the second round keeps the first, and shows only what differs", async () => {
    await button("Request changes").click();
    await page.getByLabel(/What should agent change/).fill("No admins");
    await button("Request changes").click();
    await conversation.getByText("No admins").waitFor();
    await crm("MATCH (a {name: 'a17'}), (b {name: 'a3'}) SET a.role = 'user', b.role = 'owner'");
    await signIn(agent);
    await page.getByLabel("Your comment").fill("Done as asked.");
    await button("Comment and resubmit").click();
    await conversation.getByText("agent resubmitted it").waitFor();

    await signIn(SERVER_TOKEN);
    await page.getByRole("heading", { name: "Accounts #1" }).waitFor();
    await button("Changes since your last review").click();
    await page.locator("#changes").getByText("user → owner").waitFor();
    await page.getByLabel("Your comment").fill("The PIN is 1234");
    await button("Comment").click();
    await button("Redact", conversation.locator("li", { hasText: "1234" })).click();
    await button("Remove it permanently").click();
    await conversation.getByText("Redacted by admin").waitFor();
    assert.deepEqual(await conversation.locator(".event-text").allTextContents(), [
        "Why an admin?",
        "No admins",
        "Done as asked.",
        "Redacted by admin",
    ]);
    assert.equal(await page.locator(".change-row").count(), 2);
    assert.equal(await page.locator(".leave-out").count(), 0);
    await button("Merge 27 changes").click();
    await conversation.getByText("admin merged it").waitFor();
    await checkAccessibility("second round");
    await page.goto(beforeWeek);
});

await step("a reader sees why there is no merge", async () => {
    await signIn((await api("POST", "/v1/tokens", { name: "reader" })).token);
    await page.getByText("reader may not merge into main").waitFor();
    assert.ok(await mergeButton.isDisabled());
    assert.equal(await page.getByRole("button", { name: /^(Request changes|Reject)$/, disabled: true }).count(), 2);
});

await end();
