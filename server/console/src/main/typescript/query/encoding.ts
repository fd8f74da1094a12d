/** How the properties of nodes and relationships become colours, sizes and places in a drawing. */
import type { Json } from "hedgerow-client/api";
import { HUES, cell, lookOf, text } from "../base/values";
import { RAMP } from "../drawing/items";
import type { Point } from "../drawing/layout";
import type { Element, Entity } from "./graph";

/** Grey is for the remaining values, and slate looks too much like it. */
const CATEGORIES = HUES.filter((hue) => hue !== "hue-0" && hue !== "hue-9");
const GEOGRAPHIC_SRIDS = [4326, 4979];

const valueOf = ({ properties }: Entity, name: string) => (Object.hasOwn(properties, name) ? properties[name]! : null);

/** Not finite unless the value is a finite number. */
export function numberOf(value: Json | undefined): number {
    const found = cell(value);
    return found.kind === "number" ? Number(found.text) : NaN;
}

/** A number of a result. Large integers that round to the same float differ in their digits. */
interface Measure {
    value: number;
    digits: string;
}

const measureOf = (value: Json): Measure => ({ value: numberOf(value), digits: text(value) });

const byDigits = new Intl.Collator("en", { numeric: true }).compare;

const compare = (a: Measure, b: Measure): number =>
    a.value - b.value || (Math.abs(a.value) > 2 ** 53 ? Math.sign(a.value) * byDigits(a.digits, b.digits) : 0);

const inOrder = (measures: Measure[]): Measure[] =>
    measures.filter(({ value }) => Number.isFinite(value)).sort(compare);

/** The numbers with six digits, or with all if different ones would look the same. */
function labels(measures: Measure[]): string[] {
    const short = measures.map(({ value }) => value.toLocaleString("en", { maximumSignificantDigits: 6 }));
    const all = measures.map(({ digits }) => digits);
    return new Set(short).size < new Set(all).size ? all : short;
}

/** Up to five quantiles for many numbers, or else the most frequent values. `hues` has the colour of each value. */
function colours(values: Json[]) {
    const measures = values.map(measureOf);
    const sorted = inOrder(measures);
    let hues: (string | undefined)[];
    let keys: { hue: string; text: string }[];
    if (new Set(sorted.map(({ digits }) => digits)).size > CATEGORIES.length) {
        const starts = RAMP.map((_, i) => sorted[Math.floor((i * sorted.length) / RAMP.length)]!).filter(
            (each, i, all) => i === 0 || compare(each, all[i - 1]!) > 0,
        );
        // a value that fills most quantiles must not take all others into its colour
        starts.push(...(starts.length === 1 ? [sorted.find((each) => compare(each, starts[0]!) > 0)!] : []));
        const before = (next?: Measure) => sorted.findLast((each) => !next || compare(each, next) < 0)!;
        const bounds = labels(starts.flatMap((start, i) => [start, before(starts[i + 1])]));
        keys = starts.map((_, i) => ({
            hue: RAMP[Math.round((i * (RAMP.length - 1)) / (starts.length - 1))]!,
            text: [...new Set(bounds.slice(2 * i, 2 * i + 2))].join(" to "),
        }));
        hues = measures.map((each) =>
            Number.isFinite(each.value)
                ? keys[starts.findLastIndex((start) => compare(each, start) >= 0)]?.hue
                : undefined,
        );
    } else {
        const texts = values.map((each) => (each === null ? undefined : text(each)));
        const named = [...Map.groupBy(texts, (each) => each)]
            .sort((a, b) => b[1].length - a[1].length)
            .flatMap(([name]) => name ?? [])
            .slice(0, CATEGORIES.length)
            .sort(byDigits);
        keys = named.map((name, i) => ({ hue: CATEGORIES[i]!, text: name }));
        hues = texts.map((each) => keys.find((key) => key.text === each)?.hue);
    }
    const rest = new Set(values.flatMap((each, i) => (hues[i] ? [] : each === null ? "no value" : "other")));
    return {
        hues: hues.map((hue) => hue ?? "hue-0"),
        keys: rest.size > 0 ? [...keys, { hue: "hue-0", text: [...rest].sort().join(" or ") }] : keys,
    };
}

/** Factors of the normal size. Anything but a number gets the smallest. */
function sizes(values: Json[], isLine: boolean) {
    const numbers = values.map(numberOf);
    const sorted = inOrder(values.map(measureOf));
    const [least, most] = [sorted[0]?.value, sorted.at(-1)?.value];
    const share = (value: number) => (Number.isFinite(value) && (value - least!) / (most! - least!)) || 0;
    const factors = numbers.map((each) => (isLine ? 1 + 3 * share(each) : Math.sqrt(0.4 + 4.6 * share(each))));
    const range = labels([...sorted.slice(0, 1), ...sorted.slice(-1)]);
    return { factors, least: range[0], most: range[1], lacks: sorted.length < values.length };
}

/** The colours and sizes that the user has chosen for the elements of one type, in their order. */
export function encoding(graph: string, type: string, members: Element[]) {
    const { colourBy, sizeBy } = lookOf(graph, type);
    const values = (name: string) => members.map(({ entity }) => valueOf(entity, name));
    return {
        colour: colourBy === undefined ? undefined : { name: colourBy, ...colours(values(colourBy)) },
        size: sizeBy === undefined ? undefined : { name: sizeBy, ...sizes(values(sizeBy), !!members[0]!.ends) },
    };
}

/** The Mercator projection, which ends at 85 degrees. */
function projected(longitude: number, latitude: number): Point | undefined {
    const radians = (Math.max(-85, Math.min(85, latitude)) * Math.PI) / 180;
    const isValid = Math.abs(latitude) <= 90 && Math.abs(longitude) <= 360;
    return isValid ? { x: (longitude * Math.PI) / 180, y: -Math.asinh(Math.tan(radians)) } : undefined;
}

/** From the first point among the properties, or else from a latitude and a longitude. North is at the top. */
export function placeOf({ properties }: Entity): Point | undefined {
    // a JSON value can have a member of that name too, but not as its only one
    const point = Object.values(properties).find(
        (each) => cell(each).kind === "other" && Object.hasOwn(each as object, "$point"),
    );
    if (point) {
        const [srid, x, y] = (point as { $point: Json[] }).$point.map(numberOf) as [number, number, number];
        return GEOGRAPHIC_SRIDS.includes(srid) ? projected(x, y) : Number.isFinite(x + y) ? { x, y: -y } : undefined;
    }
    const named = (pattern: RegExp) => numberOf(Object.entries(properties).find(([name]) => pattern.test(name))?.[1]);
    return projected(named(/^(longitude|lon|lng|long)$/i), named(/^(latitude|lat)$/i));
}
