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

export const short = (value: number): string => value.toLocaleString("en", { maximumSignificantDigits: 6 });

/** Up to five quantiles for many numbers, or else the most frequent values. `hues` has the colour of each value. */
function colours(values: Json[]) {
    const numbers = values.map(numberOf);
    const sorted = numbers.filter(Number.isFinite).sort((a, b) => a - b);
    let hues: (string | undefined)[];
    let keys: { hue: string; text: string }[];
    if (new Set(sorted).size > CATEGORIES.length) {
        const starts = [...new Set(RAMP.map((_, i) => sorted[Math.floor((i * sorted.length) / RAMP.length)]!))];
        // a value that fills most quantiles must not take all others into its colour
        starts.push(...(starts.length === 1 ? [sorted.find((each) => each > starts[0]!)!] : []));
        keys = starts.map((start, i) => {
            const last = sorted.findLast((each) => each < (starts[i + 1] ?? Infinity))!;
            const hue = RAMP[Math.round((i * (RAMP.length - 1)) / (starts.length - 1))]!;
            return { hue, text: [...new Set([start, last])].map(short).join(" to ") };
        });
        hues = numbers.map((each) => keys[starts.findLastIndex((start) => each >= start && each < Infinity)]?.hue);
    } else {
        const texts = values.map((each) => (each === null ? undefined : text(each)));
        const named = [...Map.groupBy(texts, (each) => each)]
            .sort((a, b) => b[1].length - a[1].length)
            .flatMap(([name]) => name ?? [])
            .slice(0, CATEGORIES.length)
            .sort(new Intl.Collator("en", { numeric: true }).compare);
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
    const sorted = numbers.filter(Number.isFinite).sort((a, b) => a - b);
    const [least, most] = [sorted[0], sorted.at(-1)];
    const share = (value: number) => (Number.isFinite(value) && (value - least!) / (most! - least!)) || 0;
    const factors = numbers.map((each) => (isLine ? 1 + 3 * share(each) : Math.sqrt(0.4 + 4.6 * share(each))));
    return { factors, least, most, lacks: sorted.length < values.length };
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
