/** Changed rows of one label as a table, with a column for each property that any of them changes. */
import { useState } from "react";
import type { Change, ChangedField } from "hedgerow-client/api";
import { text } from "../base/values";
import {
    ChangeRow,
    Comments,
    Cut,
    Field,
    RowActions,
    type RowOptions,
    Sign,
    Subject,
    Value,
    commentsOn,
    hasActions,
    isQuery,
    rowKeys,
} from "./row";
import { escaped } from "./text";

/** Fewer rows, and rows with more properties, are listed one after the other. */
export const ROWS_MIN = 3;
const COLUMNS_MAX = 50;
/** The characters of a cell that are shown at once. */
const CELL = 160;

/** Rows with the same key share a table. */
export const tableKey = (change: Change): string => `${change.op} ${change.view.nodes.length} ${change.view.label}`;

/** A property can have the name of a part of the row, such as `labels`. */
const columnKey = ({ kind, name }: ChangedField): string => `${kind === "row" ? "row" : "property"} ${name}`;

/** By column, all properties of a row. Samples lack their vectors. */
const properties = ({ before, data }: Change) =>
    new Map(Object.entries(data ?? before ?? {}).map(([name, value]) => [`property ${escaped(name)}`, value]));

function Row({ change, columns, options }: { change: Change; columns: string[]; options: RowOptions }) {
    const { id, fields, subject } = change.view;
    const changed = new Map(fields.map((field) => [columnKey(field), field]));
    const all = properties(change);
    return (
        <tr onKeyDown={rowKeys(change, options)}>
            <th scope="row">
                <div className="change-head">
                    <Sign op={change.op} />
                    <Subject change={change} options={options} />
                </div>
                <Comments of={commentsOn(options, id)} />
            </th>
            {columns.map((key) => {
                const [field, kept] = [changed.get(key), all.get(key) ?? null];
                const isChanged = change.op === "update" && !field?.kept;
                return (
                    <td key={key} className={!field ? "faint" : isChanged ? "changed-cell" : undefined}>
                        <div>
                            {field ? (
                                <Field change={change} field={field} options={options} />
                            ) : (
                                kept !== null && (
                                    <Value
                                        kind={typeof kept === "string" ? "text" : "value"}
                                        text={escaped(text(kept))}
                                    />
                                )
                            )}
                        </div>
                    </td>
                );
            })}
            {hasActions(options) && (
                <td className="row-action">
                    <RowActions id={id} what={subject} options={options} />
                </td>
            )}
        </tr>
    );
}

/**
 * @param changes of one label
 * @param isSummarized whether a summary shows the columns that are scrolled out of view. Without one, rows that do
 *     not fit are listed.
 */
export function ChangeTable({
    changes,
    options,
    isSummarized = false,
}: {
    changes: Change[];
    options: RowOptions;
    isSummarized?: boolean;
}) {
    const [overflows, setOverflows] = useState(false);
    const watchWidth = (table: HTMLDivElement) => {
        const observer = new ResizeObserver(() => table.scrollWidth > table.clientWidth && setOverflows(true));
        observer.observe(table);
        return () => observer.disconnect();
    };
    const { op, view } = changes[0]!;
    const fields = new Map(changes.flatMap((each) => each.view.fields.map((field) => [columnKey(field), field])));
    if (overflows || changes.length < ROWS_MIN || fields.size > COLUMNS_MAX || changes.some(isQuery)) {
        return changes.map((each) => <ChangeRow key={each.view.id} change={each} options={options} />);
    }
    // the first column stands for the property that names every node
    const naming = [...fields.keys()].find((key) =>
        changes.every(
            ({ view: row }) =>
                op !== "update" &&
                row!.nodes.length === 1 &&
                row!.fields.some(
                    (each) => columnKey(each) === key && (each.after ?? each.before) === row!.nodes[0]!.text,
                ),
        ),
    );
    const vectors = (key: string) => Number(fields.get(key)!.kind === "vector");
    const columns = [...new Set([...changes.flatMap((each) => [...properties(each).keys()]), ...fields.keys()])]
        .filter((key) => fields.has(key) && key !== naming)
        .sort((one, other) => vectors(one) - vectors(other));
    return (
        <div
            className="change-table"
            ref={isSummarized ? undefined : watchWidth}
            tabIndex={0}
            role="group"
            aria-label={`Rows of ${view!.label}`}
        >
            <table>
                <thead>
                    <tr>
                        <th scope="col">
                            <bdi>{view!.label}</bdi> {naming && <bdi>· {fields.get(naming)!.name}</bdi>}
                        </th>
                        {columns.map((key) => (
                            <th key={key} scope="col">
                                {key.startsWith("row") ? (
                                    <i>{fields.get(key)!.name}</i>
                                ) : (
                                    <bdi>{fields.get(key)!.name}</bdi>
                                )}
                            </th>
                        ))}
                        {hasActions(options) && <td className="row-action" />}
                    </tr>
                </thead>
                <tbody>
                    <Cut value={CELL}>
                        {changes.map((each) => (
                            <Row key={each.view.id} change={each} columns={columns} options={options} />
                        ))}
                    </Cut>
                </tbody>
            </table>
        </div>
    );
}
