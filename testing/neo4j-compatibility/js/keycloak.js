// With a real Keycloak: an agent signs in through the MCP SDK and proposes, and a person signs in through Chromium and approves.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, statSync, writeFileSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { UnauthorizedError } from "@modelcontextprotocol/sdk/client/auth.js";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";
import neo4j from "neo4j-driver";
import { chromium } from "playwright-core";

const { HEDGEROW_PUBLIC_URL: url, COMMAND, ADMIN_TOKEN, ISSUER, BOLT, HOME, PATH } = process.env;
const hedgerow = (...words) => execFileSync(COMMAND, words, { encoding: "utf8" });
const admin = (...words) => hedgerow(...words, "--url", url, "--token", ADMIN_TOKEN);
const executablePath = ["chromium", "chromium-browser", "google-chrome"]
    .flatMap((name) => PATH.split(":").map((folder) => `${folder}/${name}`))
    .find(existsSync);
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });

async function newPage() {
    const page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    return page;
}

async function signIn(page, user) {
    await page.locator("#username").fill(user);
    await page.locator("#password").fill(`secret of ${user}`);
    await page.locator("#kc-login").click();
}

admin("auth", "oidc", "set", "default", ISSUER, "hedgerow", url);
admin("graph", "create", "shop");
admin("branch", "protect", "shop", "main", "--approvals", "1");
writeFileSync(
    `${HOME}/policy.yaml`,
    `rules:
  - { id: edit, group: "oidc:sales", graphs: [shop], branches: ["{user}/*", "agent/{user}/*"], actions: [write] }
  - { id: review, group: "oidc:stewards", graphs: [shop], branches: [main], actions: [approve] }`,
);
admin("auth", "policy", "apply", `${HOME}/policy.yaml`);

// the agent knows only the address of MCP
const callback = createServer((_, response) => response.end()).listen(0, "127.0.0.1");
await once(callback, "listening");
const redirectUrl = `http://127.0.0.1:${callback.address().port}/`;
const kept = {};
const authProvider = {
    redirectUrl,
    clientMetadata: { client_name: "robin", redirect_uris: [redirectUrl], token_endpoint_auth_method: "none" },
    clientInformation: () => kept.client,
    saveClientInformation: (client) => void (kept.client = client),
    tokens: () => kept.tokens,
    saveTokens: (tokens) => void (kept.tokens = tokens),
    codeVerifier: () => kept.verifier,
    saveCodeVerifier: (verifier) => void (kept.verifier = verifier),
    redirectToAuthorization: (page) => void (kept.page = page),
};
const transport = () => new StreamableHTTPClientTransport(new URL(`${url}/mcp`), { authProvider });
const refused = transport();
await assert.rejects(new Client({ name: "robin", version: "1" }).connect(refused), UnauthorizedError);
const mia = await newPage();
await mia.goto(kept.page.href);
await signIn(mia, "mia");
await mia.locator("[name=accept]").click();
await mia.waitForURL(`${redirectUrl}**`);
await refused.finishAuth(new URL(mia.url()).searchParams.get("code"));
const agent = new Client({ name: "robin", version: "1" });
await agent.connect(transport());
const tool = (name, more) => agent.callTool({ name, arguments: { graph: "shop", ...more } });
await tool("start_branch", { name: "agent/mia/honey" });
assert.ok((await tool("write", { branch: "main", cypher: "CREATE (:Product)" })).isError);
await tool("write", { branch: "agent/mia/honey", cypher: "CREATE (:Product {name: 'Honey'})" });
const { review } = (await tool("merge", { from: "agent/mia/honey" })).structuredContent;
const headers = { Authorization: `Bearer ${kept.tokens.access_token}` };
assert.equal((await fetch(`${url}/v1/graphs`, { headers })).status, 401);

const noor = await newPage();
await noor.goto(`${url}/g/shop/reviews/${review}`);
await noor.getByRole("button", { name: /^Continue with/ }).click();
await signIn(noor, "noor");
await noor.getByRole("button", { name: "Sign out" }).waitFor();
await noor.getByText("0 of 1 approval").waitFor();

// a session that ends is renewed in another tab, and the page keeps what was typed
const comment = noor.getByPlaceholder("Add a comment");
await comment.fill("Looks sweet");
await noor.context().clearCookies({ name: /^hedgerow-/ });
await noor.getByRole("button", { name: "Comment", exact: true }).click();
await noor.getByRole("button", { name: /^Continue with/ }).click();
await noor.getByText("Your session has ended").waitFor({ state: "detached" });
assert.equal(await comment.inputValue(), "Looks sweet");
await noor.getByRole("button", { name: "Approve" }).click();
await noor.getByRole("button", { name: "Merge 1 change" }).click();
await noor.getByRole("button", { name: "Request changes" }).waitFor({ state: "detached" });
await noor.getByText("1 of 1 approval").waitFor();

// the device flow, and a command that must renew its token first
const login = spawn(COMMAND, ["auth", "login", url]);
const ended = once(login, "exit");
let printed = "";
for await (const part of login.stderr.iterator({ destroyOnReturn: false })) {
    if ((printed += part).includes("confirm the code")) break;
}
await mia.goto(printed.match(/Open (\S+)/)[1]);
await mia.locator("[name=accept]").click();
assert.equal((await ended)[0], 0);
const file = `${HOME}/.hedgerow/login.json`;
assert.equal(statSync(file).mode & 0o777, 0o600);
const saved = JSON.parse(readFileSync(file));
writeFileSync(file, JSON.stringify({ ...saved, token: "old", expires: 0 }));
assert.match(hedgerow("token", "self"), /^mia .*\n  edit: write on shop/);
const driver = neo4j.driver(BOLT, neo4j.auth.bearer(saved.token));
const { records } = await driver.executeQuery("MATCH (p) RETURN p.name", {}, { database: "shop" });
assert.deepEqual(records.map((row) => row.get(0)), ["Honey"]);

const log = admin("audit");
assert.match(log, new RegExp(`mia via ${kept.client.client_id}: open a review  shop ${review}[^]*noor: approve a review  shop ${review}[^]*noor: merge a review`));
assert.ok(!log.includes("eyJ"));
await Promise.all([driver.close(), agent.close(), browser.close()]);
callback.close();
console.log("all as expected");
