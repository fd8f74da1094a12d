/** How each file is written. It is there without a proposal too, because a wrong encoding prevents one. */
import type { ReactNode } from "react";
import type { FileChoice } from "hedgerow-client/api";

type Setting =
    | "encoding"
    | "separator"
    | "header"
    | "skipLines"
    | "skipTotals"
    | "dateOrder"
    | "timeZone"
    | "skipBadRows"
    | "padShortRows";

/** The first option of each sends nothing, so the choice of an earlier import applies. */
const SETTINGS: { name: Setting; label: string; onlyCsv?: true; options: [string, (string | boolean | number)?][] }[] =
    [
        {
            name: "encoding",
            label: "Encoding",
            onlyCsv: true,
            options: [
                ["Default encoding"],
                ...["UTF-8", "windows-1250", "windows-1251", "windows-1252", "GB18030", "Shift_JIS"].map(
                    (each): [string, string] => [each, each],
                ),
            ],
        },
        {
            name: "separator",
            label: "Separator",
            onlyCsv: true,
            options: [
                ["Detect the separator"],
                ["Comma", ","],
                ["Semicolon", ";"],
                ["Tab", "tab"],
                ["Vertical bar", "|"],
                ["Space", " "],
            ],
        },
        {
            name: "header",
            label: "First line",
            onlyCsv: true,
            options: [["Detect the header"], ["With a header", true], ["Without a header", false]],
        },
        {
            name: "skipLines",
            label: "Title",
            onlyCsv: true,
            options: [
                ["Stop at a title"],
                ...Array.from({ length: 11 }, (_, lines): [string, number] => [`Skip lines: ${lines}`, lines]),
            ],
        },
        {
            name: "skipTotals",
            label: "Totals",
            onlyCsv: true,
            options: [["Stop at totals"], ["Skip totals", true], ["Keep totals", false]],
        },
        {
            name: "dateOrder",
            label: "Dates",
            options: [["Detect dates"], ["Day first", "dmy"], ["Month first", "mdy"]],
        },
        {
            name: "timeZone",
            label: "Time zone",
            options: [
                ["Default time zone"],
                ...[...new Set(["UTC", ...Intl.supportedValuesOf("timeZone")])].map((each): [string, string] => [
                    each,
                    each,
                ]),
            ],
        },
        { name: "skipBadRows", label: "Bad rows", options: [["Stop at bad rows"], ["Skip bad rows", true]] },
        {
            name: "padShortRows",
            label: "Short rows",
            onlyCsv: true,
            options: [["Stop at short rows"], ["Pad short rows", true]],
        },
    ];

const isCsv = (file: string): boolean => !/\.(jsonl|ndjson|json|parquet|pq|graphml)(\.gz)?$/i.test(file);

/** The decisions about a table, with the settings of one of its files. */
export const withDialect = (table: FileChoice, file: FileChoice | undefined): FileChoice => ({
    ...table,
    ...Object.fromEntries(SETTINGS.map(({ name }) => [name, file?.[name]])),
    dateFormats: file?.dateFormats,
});

/** The patterns in a text such as `born=d/M/yy; paid=excel`. A pattern can have commas. */
const patterns = (text: string): Record<string, string> =>
    Object.fromEntries(
        text
            .split(";")
            .filter((each) => each.trim() !== "")
            .map((each) => [...each.split(/=(.*)/), ""].slice(0, 2).map((part) => part.trim())),
    );

export function Dialects({
    files,
    choices,
    open,
    children,
    choose,
}: {
    files: File[];
    choices: Record<string, FileChoice>;
    open: boolean;
    children: ReactNode;
    choose: (file: string, choice: FileChoice) => void;
}) {
    return (
        <details className="import-dialects" open={open}>
            <summary>Import options</summary>
            {files.map(({ name: file }) => (
                <p key={file}>
                    <b>{file}</b>
                    {SETTINGS.filter((each) => !each.onlyCsv || isCsv(file)).map(({ name, label, options }) => (
                        <select
                            key={name}
                            aria-label={`${label} of ${file}`}
                            value={options.findIndex(([, value]) => value === choices[file]?.[name])}
                            onChange={(event) =>
                                choose(file, { ...choices[file], [name]: options[event.target.selectedIndex]![1] })
                            }
                        >
                            {options.map(([text], index) => (
                                <option key={text} value={index}>
                                    {text}
                                </option>
                            ))}
                        </select>
                    ))}
                    <input
                        aria-label={`Date patterns of ${file}`}
                        placeholder="Dates: column=d/M/yy; …"
                        title="A pattern for each column, or excel for Excel's serial numbers"
                        spellCheck={false}
                        onKeyDown={(event) => event.key === "Enter" && event.currentTarget.blur()}
                        onBlur={({ target }) => {
                            const dateFormats = patterns(target.value);
                            if (JSON.stringify(dateFormats) !== JSON.stringify(choices[file]?.dateFormats ?? {})) {
                                choose(file, { ...choices[file], dateFormats });
                            }
                        }}
                    />
                </p>
            ))}
            {children}
        </details>
    );
}
