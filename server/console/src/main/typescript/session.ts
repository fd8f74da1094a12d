/** The session of this browser. The page itself keeps no code, and only half of a token. */
import type { Self, Session, SignIn } from "hedgerow-client/api";
import { setSignedOut } from "./base/connection";
import { client } from "./base/data";
import { showGraph } from "./base/live";
import { request } from "./base/request";
import { keepSecret, onSecret, secret as kept, sessionHeader } from "./base/secret";
import { claim } from "./base/storage";

/** Why the link of `hedgerow up` did not sign in. */
export let linkFailure: Error | null = null;

const secretAtLoad = kept();

// A page belongs to its first caller. For another one it starts again, without what the first has typed and read.
client.getQueryCache().subscribe(({ query }) => {
    const caller = query.queryKey[0] === "caller" && (query.state.data as Self | undefined);
    if (caller && !claim(caller, kept() === secretAtLoad)) {
        leave();
    }
});

function leave(): void {
    document.body.replaceChildren();
    location.assign("/");
}

function begin(secret: string): void {
    keepSecret(secret);
    showGraph();
}

/** Continues with a new session. The views keep their state. */
async function resume(): Promise<void> {
    await client.invalidateQueries({ queryKey: ["caller"] });
    if (client.getQueryState(["caller"])?.status === "success") {
        showGraph();
        setSignedOut(false);
        await client.invalidateQueries();
    }
}

// all windows share the session
onSecret(() => (kept() === "" ? leave() : void resume()));

export async function signIn(secret: SignIn): Promise<void> {
    begin((await request<Session>("POST", "/v1/session", { body: secret })).secret!);
    await resume();
}

const codeInAddress = (): string | null => new URLSearchParams(location.hash.slice(1)).get("code");

// a link that is entered into an open page changes only the fragment
window.addEventListener("hashchange", () => codeInAddress() && location.reload());

/** Signs in with the code in the address, if there is one. It can be used once, so it leaves the address. */
export async function signInByLink(): Promise<void> {
    const code = codeInAddress();
    if (code) {
        history.replaceState(null, "", location.pathname + location.search);
        await signIn({ code }).catch((error: Error) => (linkFailure = error));
    }
}

const LEFT = "hedgerow.left";

/** Goes to the identity provider, which sends the browser back to the start page. */
export function leaveFor(url: string): void {
    try {
        sessionStorage.setItem(LEFT, location.href);
    } finally {
        location.assign(url);
    }
}

/** Takes the session from the address, and returns to the page that this tab has left for the provider. */
export async function comeBack(): Promise<void> {
    const secret = new URLSearchParams(location.hash.slice(1)).get("session");
    if (!secret) {
        return;
    }
    history.replaceState(null, "", sessionStorage.getItem(LEFT) ?? "/");
    sessionStorage.removeItem(LEFT);
    // any page can link here, and must not replace a session by nonsense
    const answer = await fetch("/v1/tokens/self", { headers: sessionHeader(secret) }).catch(() => undefined);
    if (answer?.ok) {
        begin(secret);
    }
}

export async function signOut(): Promise<void> {
    await request("DELETE", "/v1/session");
    begin("");
    location.assign("/");
}
