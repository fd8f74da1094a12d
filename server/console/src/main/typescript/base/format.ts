import type { Counts } from "hedgerow-client/api";
/** Numbers, times and counts as text. */

const whole = new Intl.NumberFormat("en");

export const count = (number: number): string => whole.format(number);

/** `1 row`, `2 rows`. */
export const plural = (number: number, word: string, words = `${word}s`): string =>
    `${count(number)} ${number === 1 ? word : words}`;

export function milliseconds(ms: number): string {
    if (ms < 10) {
        return `${ms.toFixed(1)} ms`;
    }
    return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

const UNITS: [Intl.RelativeTimeFormatUnit, number][] = [
    ["year", 31_536_000],
    ["month", 2_592_000],
    ["week", 604_800],
    ["day", 86_400],
    ["hour", 3600],
    ["minute", 60],
];
const relative = new Intl.RelativeTimeFormat("en", { numeric: "always", style: "short" });

/** `5 min. ago`, `in 3 days` */
export function ago(time: string, now = Date.now()): string {
    const seconds = (Date.parse(time) - now) / 1000;
    const found = UNITS.find(([, length]) => Math.abs(seconds) >= length);
    return found ? relative.format(Math.trunc(seconds / found[1]), found[0]) : "just now";
}

const full = new Intl.DateTimeFormat("en", { dateStyle: "medium", timeStyle: "medium" });

export const moment = (time: string): string => full.format(Date.parse(time));

const days = new Intl.DateTimeFormat("en", {
    month: "short",
    day: "numeric",
    hour: "numeric",
    minute: "numeric",
    hourCycle: "h23",
});

/** `Dec 26, 14:05` */
export const dayAndTime = (time: string): string => days.format(Date.parse(time));

/** `co_038mftf214000` without the digits that all recent commits share. The server accepts it as a revision. */
export const short = (commit: string): string => (commit.length > 12 ? `co_${commit.slice(-9)}` : commit);

/** All inserted, updated and deleted rows of a commit. */
export function totals(counts: Record<string, Counts>): Counts {
    const sum = { inserted: 0, updated: 0, deleted: 0 };
    for (const each of Object.values(counts)) {
        sum.inserted += each.inserted;
        sum.updated += each.updated;
        sum.deleted += each.deleted;
    }
    return sum;
}
