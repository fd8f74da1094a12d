/** The rows of a result. Only those in view are in the page, so ten thousand are as fast as ten. */
import { useEffect, useMemo, useRef, useState } from "react";
import type { Json, QueryHeader, Schema } from "hedgerow-client/api";
import { caption, cell } from "../base/values";
import { Value } from "./cells";
import { type Entity, cellId } from "./graph";
import { brief } from "./vector";

const ROW = 29;
const SPARE = 12;
const SAMPLE = 100;
const CHARACTER = 7.3;
const WIDTH_MIN = 84;
const WIDTH_MAX = 380;
/** A few columns can be wider, up to this sum. */
const WIDTH_SHARED = 1000;

interface TableOptions {
    header: QueryHeader;
    rows: Json[][];
    schema: Schema | undefined;
    selected: string | null;
    onSelect: (entity: Entity) => void;
}

/** The number of characters that a cell shows. */
function length(value: Json | undefined): number {
    const found = cell(value);
    switch (found.kind) {
        case "node":
            return caption(found.node).length + 2;
        case "edge":
            return found.edge.type.length + (found.edge.name?.length ?? 0) + 3;
        case "path":
            return [...found.path.nodes, ...found.path.edges].reduce<number>((sum, each) => sum + length(each) + 3, 0);
        default:
            return brief(value).length;
    }
}

/** Widths from the first rows, so that columns do not move while the user scrolls. */
function widths(header: QueryHeader, rows: Json[][]): number[] {
    return header.columns.map((column, index) => {
        const longest = Math.max(column.name.length + 4, ...rows.slice(0, SAMPLE).map((row) => length(row[index])));
        return Math.round(
            Math.max(
                WIDTH_MIN,
                Math.min(Math.max(WIDTH_MAX, WIDTH_SHARED / header.columns.length), longest * CHARACTER + 26),
            ),
        );
    });
}

const isNumber = (type: string): boolean => /^(INTEGER|FLOAT|DECIMAL)$/.test(type);

/** The type of the nodes in a column, if all have the same. */
function nodeType(rows: Json[][], index: number): string {
    const types = new Set(
        rows
            .slice(0, SAMPLE)
            .map((row) => cell(row[index]))
            .map((each) => (each.kind === "node" ? each.node.type : "")),
    );
    return types.size === 1 ? [...types][0]! : "";
}

export function Table({ header, rows, schema, selected, onSelect }: TableOptions) {
    const scroller = useRef<HTMLDivElement>(null);
    const [from, setFrom] = useState(0);
    const [height, setHeight] = useState(600);
    const sampled = Math.min(rows.length, SAMPLE);
    const columns = useMemo(() => widths(header, rows), [header, sampled]);
    const types = useMemo(() => header.columns.map((_, index) => nodeType(rows, index)), [header, sampled]);

    useEffect(() => {
        const observer = new ResizeObserver(([entry]) => setHeight(entry!.contentRect.height));
        observer.observe(scroller.current!);
        return () => observer.disconnect();
    }, []);
    useEffect(() => {
        // newer browsers return a promise, which is no clean-up
        scroller.current!.scrollTo(0, 0);
    }, [header]);

    const first = Math.max(0, Math.min(from, rows.length) - SPARE);
    const last = Math.min(rows.length, from + Math.ceil(height / ROW) + SPARE);
    const isSelected = (row: Json[]) =>
        selected !== null &&
        row.some((value) => {
            const found = cell(value);
            return (
                (found.kind === "node" ? cellId(found.node) : found.kind === "edge" && cellId(found.edge)) === selected
            );
        });
    return (
        <div
            ref={scroller}
            className="table"
            tabIndex={0}
            role="region"
            aria-label="Rows"
            onScroll={(event) => setFrom(Math.floor(event.currentTarget.scrollTop / ROW))}
        >
            <table aria-rowcount={rows.length + 1} style={{ minWidth: columns.reduce((sum, width) => sum + width, 0) }}>
                <colgroup>
                    {columns.map((width, index) => (
                        <col key={index} style={{ width }} />
                    ))}
                    <col />
                </colgroup>
                <thead>
                    <tr>
                        {header.columns.map((column, index) => (
                            <th key={index} scope="col" className={isNumber(column.type) ? "number" : ""}>
                                {column.name}
                                {types[index] && <small>{types[index]}</small>}
                            </th>
                        ))}
                        <td />
                    </tr>
                </thead>
                <tbody>
                    {first > 0 && <tr aria-hidden="true" style={{ height: first * ROW }} />}
                    {rows.slice(first, last).map((row, index) => (
                        <tr
                            key={first + index}
                            aria-rowindex={first + index + 2}
                            className={isSelected(row) ? "selected" : ""}
                        >
                            {row.map((value, column) => (
                                <td key={column} className={isNumber(header.columns[column]!.type) ? "number" : ""}>
                                    <Value value={value} schema={schema} onNode={onSelect} onEdge={onSelect} />
                                </td>
                            ))}
                            <td />
                        </tr>
                    ))}
                    {last < rows.length && <tr aria-hidden="true" style={{ height: (rows.length - last) * ROW }} />}
                </tbody>
            </table>
        </div>
    );
}
