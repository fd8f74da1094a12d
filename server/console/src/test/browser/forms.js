/**
 * Every form and confirmation, with a double click, a second writer, a delayed answer and a lost one; and what the pages
 * say about states that others have caused. The server needs an archive location.
 */
import assert from "node:assert/strict";
import { SERVER_LINK, api, context, end, link, page, picture, step } from "./browser.js";

const SHOP = "/v1/graphs/shop";
const SCHEMA = "node Item { id: I64 @key  name: String? }";
const post = (path, body = {}) => api("POST", SHOP + path, body);
const get = (path) => api("GET", SHOP + path);
const run = (cypher, at = "main") => post("/query", { cypher, at });
let serial = 100;
const insert = (at = "main", message = "") =>
    post("/query", { cypher: `CREATE (:Item {id: ${++serial}, name: 'Item ${serial}'})`, at, message });
const fork = (name) => post("/branches", { name }).then(() => insert(name, `Work on ${name}`));
const names = async (path, list) => (await api("GET", path))[list].map((each) => each.name);
const branches = () => names(`${SHOP}/branches`, "branches");
const protection = async () => [(await get("/branches/gate")).protected, (await get("/branches/gate")).approvals];
const released = async () => (await get("/release?branch=live")).release?.commit;
const promote = () => post("/release", { action: "promote", branch: "live" });
const amend = (name) => post("/schema/apply", { addProperty: { owner: "Item", name, type: "I64" } });
const schema = async () => (await get("/schema")).text;
const rows = async (at) => (await run("MATCH (i:Item) RETURN count(i)", at)).rows[0][0];
const dialog = page.getByRole("dialog");
const button = (name, within = page) => within.getByRole("button", { name, exact: true });
const expand = (name) => page.locator("summary", { has: page.getByText(name, { exact: true }) }).click();
const shows = (text, within = page) => within.getByText(text).first().waitFor();

async function until({ id }, holds) {
    for (;;) {
        const operation = await api("GET", `/v1/operations/${id}`);
        if (holds(operation)) {
            return operation;
        }
        await page.waitForTimeout(20);
    }
}

const ended = (operation) => until(operation, ({ endedAt }) => endedAt);

await api("POST", "/v1/graphs", { name: "shop", schema: SCHEMA });
await insert();
await Promise.all(["work", "gate", "live", "draft", "tree", "undo"].map(fork));
await post("/branches", { name: "twig", from: "tree" });
await post("/reviews", { from: "work", title: "Some work" });
const { commit } = await insert("undo", "A mistake");
const first = (await get("/branches/live")).commit;
let review;
let token;
let transaction;

/**
 * `open` is the button that opens the dialog, and `submit` the one that sends `request`. The dialog must show `says`.
 * `rival` is a second writer that comes just before the first request to that path, or to `guard`, and `refusal` what
 * the dialog then says. `again` has what to type for the second attempt.
 */
const FORMS = [
    {
        at: "/g/shop/branches",
        open: "New branch",
        fill: { Name: "taken" },
        submit: "Create",
        request: /POST .*\/branches$/,
        rival: () => post("/branches", { name: "taken" }),
        refusal: /taken/,
        again: { Name: "mine" },
        check: async () => assert.ok((await branches()).includes("mine")),
    },
    {
        at: "/g/shop/branches",
        row: "work",
        open: "Delete",
        says: [/1 commit that main lacks will be lost, up to “Work on work”/, /Review #1, Some work, will be closed/],
        submit: "Delete",
        request: /DELETE .*\/branches\/work$/,
        guard: /\/branches\/work$/,
        rival: () => insert("work"),
        refusal: /Someone has changed work/,
        check: async () => assert.ok(!(await branches()).includes("work")),
    },
    {
        at: "/g/shop/branches",
        row: "tree",
        open: "Delete with forks",
        says: [/unmerged commits: twig/],
        submit: "Delete",
        request: /DELETE .*\/tree\/tree$/,
        guard: /\/tree\/tree$/,
        rival: () => insert("twig"),
        refusal: /a fork of tree/,
        check: async () => assert.ok(!(await branches()).includes("twig")),
    },
    {
        at: "/g/shop/branches",
        row: "gate",
        open: "Protect",
        fill: { Approvals: "2" },
        submit: /^(Protect|Save)$/,
        request: /PUT .*\/gate$/,
        check: async () => assert.deepEqual(await protection(), [true, 2]),
    },
    {
        at: "/g/shop/branches",
        row: "gate",
        open: "Unprotect",
        says: [/2 approvals is removed/],
        submit: "Unprotect",
        request: /PUT .*\/gate$/,
        guard: /\/branches\/gate$/,
        rival: () => api("PUT", `${SHOP}/branches/gate`, { protected: true, approvals: 3 }),
        refusal: /Someone has changed gate/,
        check: async () => assert.deepEqual(await protection(), [false, 0]),
    },
    {
        at: "/g/shop/branches",
        row: "draft",
        open: "Review",
        fill: { Title: "A draft", Description: "With a secret" },
        submit: "Open the review",
        request: /POST .*\/reviews$/,
        async check() {
            [review] = (await get("/reviews?state=open")).reviews;
            assert.deepEqual([review.title, review.description], ["A draft", "With a secret"]);
        },
    },
    {
        before: () => post(`/reviews/${review.id}/comments`, { message: "The PIN is 1234" }),
        at: () => `/g/shop/reviews/${review.id}`,
        open: "Redact",
        says: [/The PIN is 1234/],
        submit: "Remove it permanently",
        request: /POST .*\/redact$/,
        check: async () => assert.equal((await get(`/reviews/${review.id}`)).timeline.at(-1).redactedBy, "admin"),
    },
    {
        before: () => insert("draft"),
        at: () => `/g/shop/reviews/${review.id}`,
        open: /^Leave out .*Item/,
        fill: { "Why?": "Not yet" },
        submit: "Leave out",
        request: /POST .*\/leave-out$/,
        check: async () => assert.equal((await get(`/reviews/${review.id}`)).effect.counts.Item.inserted, 1),
    },
    {
        at: `/g/shop/history/${commit}`,
        open: "Tag",
        fill: { Name: "v1", Message: "The first" },
        submit: "Create",
        request: /POST .*\/tags$/,
        rival: () => post("/tags", { name: "v1", at: "main" }),
        refusal: /v1/,
        again: { Name: "v2" },
        check: async () => assert.deepEqual(await names(`${SHOP}/tags`, "tags"), ["v1", "v2"]),
    },
    {
        at: "/g/shop/branches",
        open: "Delete the tag v1",
        says: [/no longer keeps co_/],
        submit: "Delete",
        request: /DELETE .*\/tags\/v1$/,
        check: async () => assert.deepEqual(await names(`${SHOP}/tags`, "tags"), ["v2"]),
    },
    {
        at: `/g/shop/history/${commit}`,
        open: "Revert",
        fill: { Message: "Take it back" },
        submit: "Commit to undo",
        request: /POST .*\/revert$/,
        rival: () => insert("undo"),
        refusal: /undo/,
        check: async () => assert.equal(await rows("undo"), 3),
    },
    {
        at: `/g/shop/history/${commit}`,
        open: "Revert to here",
        fill: { Message: "As it was" },
        submit: /^Revert \d+ rows$/,
        request: /POST .*\/revert-to$/,
        check: async () => assert.deepEqual((await get(`/diff?from=${commit}&to=undo`)).changes, []),
    },
    {
        at: "/g/shop/schema",
        open: "Add property",
        fill: { Name: "stock" },
        submit: "Add",
        request: /POST .*\/apply$/,
        rival: () => amend("stock"),
        refusal: /already has the property/,
        again: { Name: "colour" },
        check: async () => assert.match(await schema(), /colour/),
    },
    {
        at: "/g/shop/schema",
        open: "Change",
        fill: { "New schema": "node Item { id: I64 @key  name: String?  stock: I64?  size: I64? }" },
        next: "Show the plan",
        says: [/soft drop/],
        submit: "Apply",
        request: /POST .*\/apply$/,
        async check() {
            await shows("succeeded", page.locator(".chosen"));
            assert.doesNotMatch(await schema(), /colour/);
        },
    },
    {
        at: "/g/shop/releases?at=live",
        open: "Pin a release",
        submit: "Pin",
        request: /POST .*\/release$/,
        check: async () => assert.equal(await released(), first),
    },
    {
        before: () => insert("live"),
        at: "/g/shop/releases?at=live",
        open: "Promote",
        submit: "Promote",
        request: /POST .*\/release$/,
        check: async () => assert.equal(await released(), (await get("/branches/live")).commit),
    },
    {
        at: "/g/shop/releases?at=live",
        open: "Roll back",
        says: [new RegExp(`Readers see co_${first.slice(-9)} instead`)],
        submit: "Roll back",
        request: /POST .*\/release$/,
        check: async () => assert.equal(await released(), first),
    },
    {
        at: "/g/shop/releases?at=live",
        open: "Unpin",
        says: [/1 newer commit at once/],
        submit: "Unpin",
        request: /POST .*\/release$/,
        guard: /\/release\?branch=live$/,
        rival: promote,
        refusal: /Someone has changed the release/,
        check: async () => assert.equal(await released(), undefined),
    },
    {
        before: async () => ended(await post("/backups")),
        at: "/backups?of=shop",
        open: "Restore as a new graph",
        fill: { Name: "copy" },
        submit: "Restore",
        request: /POST .*\/restores$/,
        rival: () => api("POST", "/v1/graphs", { name: "copy" }),
        refusal: /copy/,
        again: { Name: "old" },
        result: "is restored",
        check: async () => assert.equal((await api("GET", "/v1/graphs/old")).counts.Item, 1),
    },
    {
        at: "/g/old",
        open: "Delete the graph",
        says: [/old has 1 row on main, and \d+ branches/],
        submit: "Delete",
        request: /DELETE .*\/graphs\/gr_\w+$/,
        check: async () => assert.ok(!(await names("/v1/graphs", "graphs")).includes("old")),
    },
    {
        at: "/backups",
        open: "Undelete old",
        fill: { Name: "old" },
        submit: "Undelete",
        request: /POST .*\/undelete$/,
        rival: () => api("POST", "/v1/graphs", { name: "old" }),
        refusal: /old/,
        again: { Name: "older" },
        check: async () => assert.equal((await api("GET", "/v1/graphs/older")).counts.Item, 1),
    },
    {
        before: () => insert(),
        at: "/backups?of=shop",
        open: "Restore in place",
        says: [/shop loses all commits/],
        submit: "Replace",
        request: /POST .*\/restore$/,
        result: "is restored",
        check: async () => assert.equal(await rows("main"), 1),
    },
    {
        at: "/access",
        open: "New user",
        fill: { Name: "mia", Password: "a long password", "On the graphs": "shop" },
        submit: "Create",
        request: /POST .*\/users$/,
        rival: () => api("POST", "/v1/users", { name: "mia", password: "another password" }),
        refusal: /mia.*(exists|taken|already)/,
        again: { Name: "noor" },
        async check() {
            const session = await api("POST", "/v1/sign-in", { user: "noor", password: "a long password" });
            const { grants } = await api("GET", "/v1/tokens/self", undefined, session.token);
            assert.deepEqual([grants[0].actions, grants[0].graphs], [["read"], ["shop"]]);
        },
    },
    {
        at: "/access",
        open: "Grant to mia",
        fill: { "On the graphs": "old*" },
        submit: "Add the grant",
        request: /POST .*\/policy$/,
        check: async () => assert.equal((await api("GET", "/v1/policy")).text.match(/'mia'.*old\*/g).length, 1),
    },
    {
        at: "/access",
        open: "Disable mia",
        says: [/All sessions and tokens of mia are revoked/],
        submit: "Disable",
        request: /PUT .*\/users\/mia$/,
        check: () => shows("disabled", page.getByRole("row", { name: /mia/ })),
    },
    {
        at: "/access",
        open: "Create a token",
        fill: { Name: "lost" },
        submit: "Create",
        request: /POST .*\/tokens$/,
        result: "that secret was revoked",
        check: async () => assert.ok(!(await names("/v1/tokens", "tokens")).includes("lost")),
    },
    {
        before: async () => (token = await api("POST", "/v1/tokens", { name: "robin", graphs: ["shop"] })),
        at: "/access",
        open: "Revoke robin",
        says: [/to_\w+, created/],
        submit: "Revoke",
        request: /DELETE .*\/tokens\/to_/,
        check: () => assert.rejects(api("GET", "/v1/tokens/self", undefined, token.token)),
    },
    {
        before: async () => {
            transaction = await post("/transactions");
            // without a write, its commit would succeed until the server has noticed the cancellation
            await post(`/transactions/${transaction.id}/statements`, { number: 1, cypher: "CREATE (:Item {id: 0})" });
        },
        at: "/queries",
        open: /^Cancel /,
        says: [/loses what it has not committed/],
        submit: "End it",
        request: /DELETE .*\/running-queries\//,
        check: () => assert.rejects(post(`/transactions/${transaction.id}/commit`)),
    },
];

const isWanted = (request, pattern) => pattern.test(`${request.method()} ${request.url()}`);

/** Neither half of a double click on the opening button may answer the dialog, wherever that appears. */
async function open(form, fill) {
    await button(form.open).last().dblclick();
    for (const [label, text] of Object.entries(fill)) {
        await dialog.getByLabel(label).first().fill(text);
    }
    if (Object.keys(fill).length > 0) {
        await page.mouse.click(2, 2);
    }
    if (form.next) {
        await button(form.next, dialog).dblclick();
    }
    const { x, y } = await button(form.submit, dialog).and(page.locator(":enabled")).boundingBox();
    await page.mouse.move(x + 5, y + 5);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    assert.equal(await dialog.getByRole("alert").count(), 0, "a new form has no error");
}

async function meetRival(form) {
    let came;
    await page.route(/\/v1\//, async (route) => {
        if (isWanted(route.request(), form.guard ?? form.request)) {
            await (came ??= form.rival());
        }
        await route.continue();
    });
    await button(form.submit, dialog).click();
    await shows(form.refusal, dialog.getByRole("alert"));
    assert.doesNotMatch(await dialog.innerText(), /--\w|if[A-Z]/);
    for (const [label, text] of Object.entries(form.fill ?? {})) {
        assert.equal(await dialog.getByLabel(label).first().inputValue(), text);
    }
    await button("Cancel", dialog).click();
    await page.unrouteAll({ behavior: "wait" });
}

/** The first answer comes late, and then not at all. Returns the idempotency keys of all attempts. */
async function loseAnswer(form) {
    const keys = [];
    const [handled, lost] = [Promise.withResolvers(), Promise.withResolvers()];
    await page.route(/\/v1\//, async (route) => {
        const key = route.request().headers()["idempotency-key"];
        if (!key || !isWanted(route.request(), form.request) || keys.push(key) > 1) {
            return route.continue();
        }
        await route.fetch();
        handled.resolve();
        await lost.promise;
        return route.abort();
    });
    await Promise.all([
        page.waitForRequest((each) => isWanted(each, form.request)),
        button(form.submit, dialog).dblclick(),
    ]);
    await handled.promise;
    // an event can have removed the row with its dialog
    assert.equal(await button(form.submit, dialog).and(page.locator(":enabled")).count(), 0);
    lost.resolve();
    for (let tries = 0; keys.length < 2 && tries < 200; tries++) {
        await page.waitForTimeout(20);
        await page.clock.fastForward(1500);
    }
    await (form.result ? shows(form.result, dialog) : dialog.waitFor({ state: "detached" }));
    await page.unrouteAll({ behavior: "wait" });
    return keys;
}

await page.clock.install();
await page.goto(SERVER_LINK);
await page.getByRole("link", { name: "shop" }).first().waitFor();
const writes = [];
page.on("request", (request) => request.headers()["idempotency-key"] && writes.push(request.url()));

for (const form of FORMS) {
    await step(`${form.open} sends once, and loses nothing`, async () => {
        await form.before?.();
        await page.goto(link(typeof form.at === "string" ? form.at : form.at()));
        await (form.row && expand(form.row));
        await button(form.open).last().waitFor();
        await picture(`page ${form.open}`);
        writes.length = 0;
        await open(form, form.fill ?? {});
        for (const text of form.says ?? []) {
            await dialog.filter({ hasText: text }).waitFor();
        }
        assert.deepEqual(writes, []);
        await picture(`dialog ${form.open}`);
        if (form.rival) {
            await meetRival(form);
            await open(form, { ...form.fill, ...form.again });
        }
        const keys = await loseAnswer(form);
        assert.deepEqual(keys, [keys[0], keys[0]]);
        await form.check();
    });
}

await step("tokens are explained, and a secret outlasts a click beside it", async () => {
    await page.goto(link("/access"));
    await button("Create a token").click();
    await dialog.getByLabel("Name").fill("agent");
    await dialog.getByLabel("Graphs").fill("copy");
    await dialog.getByLabel("Writes only").fill("agent/*");
    await button("Create", dialog).click();
    await shows("leave out the asterisk", dialog);
    await dialog.getByLabel("Writes only").fill("agent/");
    await button("Create", dialog).dblclick();
    await shows(/^hg_/, dialog);
    await page.mouse.click(2, 2);
    await button("Done").click();
    await api("DELETE", "/v1/graphs/copy");
    await page.reload();
    await shows("none that exists", page.getByRole("row", { name: /agent/ }));
    await button("Revoke admin").click();
    await shows("your session ends too", dialog);
    await button("Revoke", dialog).click();
    assert.match(await dialog.getByRole("alert").innerText(), /tenant\. First create another administrator$/);
    await page.goto(link("/audit"));
    await shows("graphs [copy]");
});

await step("a schema text that would undo a colleague's change needs a confirmation", async () => {
    await page.goto(link("/g/shop/schema"));
    await button("Change").click();
    await dialog.getByLabel("New schema").fill((await schema()).replace("size", "weight: F64?\n  size"));
    await amend("theirs");
    await button("Show the plan").click();
    await shows("Someone has changed the schema since you began", dialog);
    writes.length = 0;
    await button("Apply").click();
    assert.equal(await dialog.locator(":invalid[type=checkbox]").count(), 1);
    assert.deepEqual(writes, []);
});

await step("a comparison has a branch's own rows and schema", async () => {
    await fork("own");
    await post("/schema/apply", { on: "own", addProperty: { owner: "Item", name: "price", type: "F64" } });
    await insert();
    await page.goto(link("/g/shop/branches"));
    await expand("own");
    await shows(/price/, page.locator(".schema-steps"));
    await shows(`Item ${serial - 1}`, page.locator(".change-row"));
    assert.equal(await page.locator(".change-row").count(), 1);
});

await step("an ended review names its resolutions, its deleted node and its undo", async () => {
    const towns = (path, body) => api("POST", `/v1/graphs/towns${path}`, body);
    await api("POST", "/v1/graphs", { name: "towns" });
    await towns("/query", { cypher: "CREATE (:Town {name: 'Ulm', people: 1}), (:Town {name: 'Jena'})" });
    await towns("/branches", { name: "census" });
    await towns("/query", { cypher: "MATCH (t {name: 'Ulm'}) SET t.people = 2" });
    await towns("/query", {
        at: "census",
        cypher: "MATCH (t {name: 'Ulm'}), (j {name: 'Jena'}) SET t.people = 3 DELETE j",
    });
    await towns("/reviews", { from: "census" });
    const [{ conflict }] = (await api("GET", "/v1/graphs/towns/reviews/1/conflicts")).conflicts;
    const resolutions = [{ conflict: conflict.id, digest: conflict.digest, take: "theirs" }];
    await api("PUT", "/v1/graphs/towns/reviews/1/resolutions", { resolutions });
    await towns("/reviews/1/merge", {});
    await api("DELETE", "/v1/graphs/towns/branches/census");
    await towns("/reviews/1/undo", {});
    await page.goto(link("/g/towns/reviews?show=merged"));
    await page.locator(".review-row").click();
    await shows(/Ulm.*people = the version of census/, page.locator("#resolution"));
    assert.match(await page.locator("#conversation").innerText(), /Ulm[^]*took the version of census/);
    assert.doesNotMatch(await page.locator(".review-body").innerText(), /void if|Node\[/);
    await page.getByRole("link", { name: "Open the undo, #2" }).waitFor();
    assert.match(await page.getByRole("link", { name: "Query the merge" }).getAttribute("href"), /at=co_/);
    await page.getByRole("link", { name: "Jena" }).click();
    await page.getByRole("heading", { name: /Jena/ }).waitFor();
    await page.goBack();
    await page.goBack();
    await page.getByRole("button", { name: "Merged", pressed: true }).waitFor();
});

await step("all open reviews are listed, also those that wait for changes, and ended ones page", async () => {
    const many = (path, body) => api("POST", `/v1/graphs/old${path}`, body);
    const all = (length, work) => Promise.all(Array.from({ length }, (_, index) => work(index + 1)));
    await all(156, (n) => many("/branches", { name: `b${n}` }));
    for (let n = 1; n <= 156; n++) {
        await many("/reviews", { from: `b${n}` });
    }
    await all(51, (n) => many(`/reviews/${n}/close`, {}));
    await many("/reviews/52/request-changes", { message: "More" });
    await page.goto(link("/g/old/reviews"));
    await page.getByRole("link", { name: "Reviews 105" }).waitFor();
    await shows("changes requested", page.locator(".review-row").nth(104));
    await button("Closed").click();
    await button("Older reviews").click();
    await page.locator(".review-row").nth(50).waitFor();
});

await step("a cancelled schema change says what it left, and operations keep the names of graphs", async () => {
    await api("POST", "/v1/graphs", { name: "large", schema: "node Row { id: I64 @key  n: I32 }" });
    await api("POST", "/v1/graphs/large/query", { cypher: "UNWIND range(1, 60000) AS i CREATE (:Row {id: i, n: i})" });
    const { operation } = await api("POST", "/v1/graphs/large/schema/apply", {
        schema: "node Row { id: I64 @key  n: String }",
    });
    await until(operation, ({ endedAt, progress }) => endedAt || progress?.text === "migrate");
    await api("POST", `/v1/operations/${operation.id}/cancel`);
    assert.equal((await ended(operation)).state, "cancelled");
    await page.goto(link(`/operations/${operation.id}`));
    await shows("It changed nothing: main kept its schema and its values.");
    await page.locator(".chosen li.cancelled", { hasText: "migrate" }).waitFor();
    await page.locator("summary", { hasText: /^restoreshop/ }).waitFor();
    await picture("cancelled operation");
    assert.doesNotMatch((await page.locator("summary").allInnerTexts()).join(), /gr_/);
});

await step("a server that starts does not count as answering, and a failed sign-out is reported", async () => {
    await page.goto(link("/g/shop"));
    await shows("Last commits");
    await page.route(/\/v1\/|readyz/, (route) => route.abort());
    await button("Sign out").click();
    await shows("You are still signed in.");
    await page.route(/\/v1\/|readyz/, (route) => route.fulfill({ status: 503, json: { code: "not_ready" } }));
    const refused = page.waitForResponse(/readyz/);
    await page.getByRole("link", { name: "History" }).click();
    await refused;
    await page.getByRole("link", { name: "Overview" }).click();
    await page.locator(".type-card").waitFor();
    await page.locator(".lost-bar").waitFor();
    await page.unrouteAll({ behavior: "wait" });
    await page.locator(".lost-bar").waitFor({ state: "detached" });
});

await step("a pin without later commits is shown, and a deleted graph replaces its page", async () => {
    await api("POST", "/v1/graphs/older/release", { action: "promote" });
    await page.goto(link("/g/older"));
    await shows("Readers see a release");
    await api("DELETE", "/v1/graphs/older");
    await page.getByRole("link", { name: "Undelete or restore it" }).click();
    await button("Undelete older").waitFor();
});

await step("a reader is offered nothing that would be refused", async () => {
    const offers = /^(New branch|Tag|Revert|Review|Delete|Protect|Pin|Change|Add|Load|Create|New user)/;
    await context.clearCookies();
    await page.goto(link("/"));
    await page.getByLabel("User name").fill("noor");
    await page.locator("input[type=password]").fill("a long password");
    await page.keyboard.press("Enter");
    for (const [path, ready] of [
        ["/", "1 row|2 rows"],
        ["/g/shop/branches", "1 ahead"],
        [`/g/shop/history/${(await get("/branches/main")).commit}`, "Changes"],
        ["/g/shop/releases", "No release is pinned"],
        ["/g/shop/schema", "Copy text"],
    ]) {
        await button("Sign out").waitFor();
        await page.goto(link(path));
        await shows(new RegExp(ready));
        assert.deepEqual(await page.getByRole("button", { name: offers }).allInnerTexts(), [], path);
        assert.equal(await page.getByText("or drop them here").count(), 0);
    }
    await api("DELETE", SHOP);
    await page.goto(link("/"));
    await shows("There is no graph that you may read.");
});

await end();
