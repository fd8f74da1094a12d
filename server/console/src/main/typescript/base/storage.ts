/** What the browser keeps for the signed-in user, such as tabs and staged edits. Other users do not get it. */
import type { Self } from "hedgerow-client/api";

const CHANGED = "hedgerow:stored";
/** The storage keys under which older releases stored drafts without their user. */
const UNOWNED = /^hedgerow:((?:tabs|edits):.*)$/s;

let owner: string | undefined;
const parsed = new Map<string, { text: string; value: unknown }>();

const keyOf = (name: string): string => `hedgerow:user:${owner}:${name}`;

/**
 * Gives the storage of this page to its first caller.
 *
 * @param inherits whether the caller was signed in before the page was loaded, and so has seen the drafts without a user
 * @return false for any other caller
 */
export function claim({ tenant, user = "", name }: Self, inherits: boolean): boolean {
    const caller = JSON.stringify([tenant, user, name]);
    if (owner === undefined) {
        owner = caller;
        for (const area of [localStorage, sessionStorage]) {
            for (const key of Object.keys(area).filter((each) => UNOWNED.test(each))) {
                if (inherits) {
                    area.setItem(keyOf(UNOWNED.exec(key)![1]!), area.getItem(key)!);
                }
                area.removeItem(key);
            }
        }
    }
    return owner === caller;
}

/** The JSON under a key. It is the same object until it changes. */
export function stored<T>(key: string, area = localStorage): T | undefined {
    const text = area.getItem(key);
    if (text === null) {
        return undefined;
    }
    if (parsed.get(key)?.text !== text) {
        parsed.set(key, { text, value: JSON.parse(text) });
    }
    return parsed.get(key)!.value as T;
}

/** @param area `sessionStorage` belongs to one window */
export const readDraft = <T>(name: string, area = localStorage): T | undefined => stored<T>(keyOf(name), area);

/** @param value undefined removes the draft */
export function writeDraft(name: string, value: unknown, area = localStorage): void {
    if (value === undefined) {
        area.removeItem(keyOf(name));
    } else {
        area.setItem(keyOf(name), JSON.stringify(value));
    }
    window.dispatchEvent(new Event(CHANGED));
}

/** Calls the function when any window changes a draft. Returns how to stop this. */
export function onDraft(listener: () => void): () => void {
    window.addEventListener(CHANGED, listener);
    window.addEventListener("storage", listener);
    return () => {
        window.removeEventListener(CHANGED, listener);
        window.removeEventListener("storage", listener);
    };
}
