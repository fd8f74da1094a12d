/** The theme of the console. Without a choice it is that of the system. */
import { useSyncExternalStore } from "react";

export type Theme = "system" | "light" | "dark";

const KEY = "hedgerow:theme";
const CHANGED = "hedgerow:theme";
const dark = window.matchMedia("(prefers-color-scheme: dark)");

export const theme = (): Theme => (document.documentElement.dataset.theme as Theme | undefined) ?? "system";

export function setTheme(next: Theme): void {
    if (next === "system") {
        delete document.documentElement.dataset.theme;
        localStorage.removeItem(KEY);
    } else {
        document.documentElement.dataset.theme = next;
        localStorage.setItem(KEY, next);
    }
    window.dispatchEvent(new Event(CHANGED));
}

/** Calls the function whenever colours change. Returns how to stop this. */
export function onTheme(listener: () => void): () => void {
    window.addEventListener(CHANGED, listener);
    dark.addEventListener("change", listener);
    return () => {
        window.removeEventListener(CHANGED, listener);
        dark.removeEventListener("change", listener);
    };
}

export const useTheme = (): Theme => useSyncExternalStore(onTheme, theme);

/** The present value of a colour in the style sheet, as `rgb(…)`. */
export function colour(name: string): string {
    const probe = document.createElement("i");
    probe.style.color = `var(--${name})`;
    document.body.append(probe);
    const value = getComputedStyle(probe).color;
    probe.remove();
    return value;
}
