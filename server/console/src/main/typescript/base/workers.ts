/** The web workers of the page. The content security policy allows only these scripts. */

interface Policy {
    createScriptURL: (url: string) => unknown;
}

type Name = "layout" | "events";

const isKnown = (url: string): boolean => /\/(layout|events)\.js$/.test(url);

const policy: Policy | undefined = (
    globalThis as { trustedTypes?: { createPolicy: (name: string, rules: object) => Policy } }
).trustedTypes?.createPolicy("hedgerow", {
    createScriptURL: (url: string) => (isKnown(url) ? url : ""),
});

/** The address of a worker, in the form that the browser accepts. */
export function workerScript(name: Name): string {
    const url = new URL(`./${name}.js`, import.meta.url).href;
    return (policy ? policy.createScriptURL(url) : url) as string;
}
