/** Writes all rows of a query to a file, also those that the page does not show. */
import type { Json, QueryHeader } from "hedgerow-client/api";
import { cell, plain, text } from "../base/values";
import type { Result } from "./result";
import { run } from "./stream";

export type Format = "csv" | "raw-csv" | "json";

/** What a spreadsheet would run, as in `SpreadsheetCells` of the server. */
const FORMULA = /^(?!-\d+(\.\d+)?([eE][-+]?\d+)?$)['\s]*[-=+@＝＋－＠]/;

/** A null is empty, and an empty text is `""`, as in exports of `hedgerow query`. */
function field(value: Json, format: Format): string {
    if (cell(value).kind === "null") {
        return "";
    }
    const raw = text(value);
    const shown = format === "csv" && FORMULA.test(raw) ? `'${raw}` : raw;
    return shown === "" || /[",\r\n]/.test(shown) ? `"${shown.replaceAll('"', '""')}"` : shown;
}

/** Characters of a file that the page keeps itself. */
const KEPT_MAX = 4_000_000;

/** The rows of the page if it has all, and else those of the same query at the same commit. */
export async function download(graph: string, result: Result, format: Format): Promise<void> {
    const isCsv = format !== "json";
    const parts: BlobPart[] = [];
    let recent: string[] = [];
    let characters = 0;
    const add = (part: string) => {
        recent.push(part);
        characters += part.length;
        if (characters > KEPT_MAX) {
            store();
        }
    };
    /** Moves text out of the memory of the page. */
    const store = () => {
        parts.push(new Blob(recent));
        recent = [];
        characters = 0;
    };
    let columns: string[] = [];
    const line = (row: Json[]): string =>
        isCsv
            ? `${row.map((value) => field(value, format)).join(",")}\r\n`
            : `${JSON.stringify(Object.fromEntries(columns.map((name, index) => [name, plain(row[index])])))}\n`;
    const listener = {
        header: (header: QueryHeader) => {
            columns = header.columns.map((column) => column.name);
            add(isCsv ? line(columns) : "");
        },
        rows: (rows: Json[][]) => add(rows.map(line).join("")),
    };
    if (result.summary?.truncated === false) {
        listener.header(result.header!);
        listener.rows(result.rows);
    } else {
        const query = { ...result.query, at: result.header!.commit, readOnly: true };
        await run(graph, query, listener, new AbortController().signal);
    }
    store();
    const file = new Blob(parts, { type: isCsv ? "text/csv" : "application/x-ndjson" });
    save(file, `${graph.replaceAll("/", "-")}.${isCsv ? "csv" : "jsonl"}`);
}

export function save(file: Blob, name: string): void {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(file);
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
