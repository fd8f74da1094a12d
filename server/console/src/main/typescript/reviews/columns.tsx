/** The summary of a group: its rare values, then one line for each column. It never scrolls sideways. */
import { useState } from "react";
import { TriangleAlert } from "lucide-react";
import type { ChangeGroup, ColumnSummary, ValueCount } from "hedgerow-client/api";
import { count, plural } from "../base/format";
import { Button, Failure } from "../base/parts";
import { type Seen, useGroupRows } from "./data";
import { ChangeRow, type RowOptions } from "./row";
import { Text, beginning } from "./text";

/** The characters of a column's values that are shown before a click. */
const LINE = 48;
/** The room that a value needs for its count and its margins, in characters. */
const MARGIN = 6;

const ColumnName = ({ of: { scope, name, property } }: { of: ColumnSummary }) => (
    <>
        {scope && <bdi className="faint">{scope} · </bdi>}
        {property ? <bdi>{name}</bdi> : <i>{name}</i>}
    </>
);

function Literal({ of: { kind, text }, max = Infinity }: { of: ValueCount; max?: number }) {
    const first = beginning(text, max, Infinity);
    const shown = first === text ? text : `${first}…`;
    return kind === "text" ? (
        <q>
            <Text of={shown} inline />
        </q>
    ) : (
        <bdi>{shown}</bdi>
    );
}

interface Context {
    seen: Seen;
    options: RowOptions;
}

function RareValue({ column, value, seen, options }: Context & { column: ColumnSummary; value: ValueCount }) {
    const [isOpen, setOpen] = useState(false);
    const { data, error } = useGroupRows(seen, value.change ?? "", isOpen);
    const row = data?.pages[0]?.changes[0];
    return (
        <div className="rare-value">
            <p>
                <TriangleAlert className="changed" aria-label="Rare value" />
                <span>
                    <ColumnName of={column} /> is{" "}
                    <b>
                        <Literal of={value} />
                    </b>{" "}
                    in only {count(value.rows)} of {count(column.total)}
                </span>
                {value.change && (
                    <Button small aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
                        {value.rows === 1 ? "Show the row" : "Show the first"}
                    </Button>
                )}
            </p>
            {isOpen && row && <ChangeRow change={row} options={options} />}
            {error && <Failure error={error} />}
        </div>
    );
}

function Column({ of: column }: { of: ColumnSummary }) {
    const { rows, total, distinct, values, min, max } = column;
    const [isOpen, setOpen] = useState(false);
    let width = 0;
    const fitting = values.filter(({ text }, index) => (width += text.length + MARGIN) <= LINE || index === 0);
    const shown = isOpen ? values : fitting;
    const isCut = fitting.length < values.length || fitting.some(({ text }) => text.length > LINE);
    const isPartial = shown.length !== distinct;
    const notes = [
        isPartial && min !== undefined && `from ${min} to ${max}`,
        isPartial && distinct !== undefined && `${count(distinct)} distinct`,
        distinct === undefined && min === undefined && `${plural(rows, "value")}, not summarized`,
        column.property && rows < total && `set in ${count(rows)} of ${count(total)}`,
    ];
    return (
        <>
            <dt>
                <ColumnName of={column} />
            </dt>
            <dd>
                {shown.map((value, index) => (
                    <span key={index} className="value-count">
                        <Literal of={value} max={isOpen ? Infinity : LINE} />
                        {value.rows > 1 && <span className="muted"> ×{count(value.rows)}</span>}
                    </span>
                ))}
                <span className="muted">{notes.filter(Boolean).join(" · ")}</span>
                {isCut && (
                    <button type="button" className="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
                        {isOpen ? "Less" : "More"}
                    </button>
                )}
            </dd>
        </>
    );
}

export function ColumnSummaries({ group, ...context }: Context & { group: ChangeGroup }) {
    // The first column of the table already names the nodes.
    const columns = group.columns
        .filter(({ property, name }) => property || name !== "node")
        .toSorted((one, other) => Number(one.scope !== "") - Number(other.scope !== ""));
    const key = ({ scope, property, name }: ColumnSummary) => `${scope} ${property} ${name}`;
    return (
        columns.length > 0 && (
            <div className="column-summaries">
                {columns.flatMap((column) =>
                    column.values.map(
                        (value, index) =>
                            value.rare && (
                                <RareValue
                                    key={`${key(column)} ${value.change ?? index}`}
                                    {...{ column, value }}
                                    {...context}
                                />
                            ),
                    ),
                )}
                <dl>
                    {columns.map((column) => (
                        <Column key={key(column)} of={column} />
                    ))}
                </dl>
                {group.unlistedValues > 0 && (
                    <p>The rows have {plural(group.unlistedValues, "value")} in further columns.</p>
                )}
            </div>
        )
    );
}
