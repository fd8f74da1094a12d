/** One table of the files: what its rows and columns become, above its first rows. */
import { useState } from "react";
import { ArrowRight, KeyRound } from "lucide-react";
import type { ColumnChoice, FileChoice, Json, NodeType, ProposedTable } from "hedgerow-client/api";
import { count, plural } from "../base/format";
import { Segments, TypeName } from "../base/parts";
import { text as textOf } from "../base/values";

const TYPES = [
    "String",
    "I64",
    "F64",
    "Decimal(18,2)",
    "Decimal(18,4)",
    "Decimal(38,9)",
    "Decimal(38,18)",
    "Bool",
    "Date",
    "DateTime",
];
const NAME = /^\P{Cc}{1,64}$/u;

/** A field for a name. It reports a name when the user leaves it, and marks what is not one. */
function Name({
    of,
    label,
    value,
    onChange,
}: {
    of: "type" | "property";
    label: string;
    value: string;
    onChange: (name: string) => void;
}) {
    const [typed, setTyped] = useState<string | null>(null);
    const text = typed ?? value;
    const isValid = NAME.test(text);
    const finish = () => {
        if (isValid && text !== value) {
            onChange(text);
        }
        if (isValid) {
            setTyped(null);
        }
    };
    return (
        <input
            className="name"
            aria-label={label}
            aria-invalid={!isValid}
            title={isValid ? label : `The name of a ${of} has 1 to 64 characters`}
            value={text}
            maxLength={100}
            size={Math.max(6, text.length)}
            spellCheck={false}
            onChange={(event) => setTyped(event.target.value)}
            onBlur={finish}
            onKeyDown={(event) => event.key === "Enter" && finish()}
        />
    );
}

/** The name for a type of a column's values: `HomeTeam` for home_team. */
const typeFor = (column: string): string =>
    column
        .split(/[^\p{L}\p{Nd}]+/u)
        .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
        .join("")
        .replace(/^(?!\p{Lu})/u, "Value")
        .slice(0, 56);

function Column({
    table,
    targets,
    values,
    column,
    known,
    choice,
    choose,
    rename,
    chooseKey,
}: {
    table: ProposedTable;
    column: string;
    /** What a column can refer to: node types, and their columns. */
    targets: string[];
    /** The types that other columns make of their values. */
    values: string[];
    /** The type of the rows, if a graph has it. Its types and keys stay. */
    known: NodeType | undefined;
    choice: ColumnChoice;
    choose: (choice: ColumnChoice) => void;
    /** Renames a type without a file, in all columns that refer to it. */
    rename: (type: string, name: string) => void;
    chooseKey: () => void;
}) {
    const property = table.columns.find((each) => each.name === column);
    const reference = table.references.find((each) => each.column === column);
    const isFixed = known?.properties.some((each) => each.name === property?.property) ?? false;
    const isKey = property !== undefined && table.key.includes(property.property);
    const target = choice.refersTo ?? reference?.target ?? "";
    // The dataset remembers a column that was left out.
    const isRead =
        property || table.references.some((each) => each === reference || each.column.split("+").includes(column));
    const wasLeftOut = !isRead && !table.declared && !table.leftOut.includes(column);
    const isLeftOut = choice.leftOut ?? wasLeftOut;
    const isNew = (type: string) => type !== "" && !targets.includes(type);
    return (
        <th scope="col" className={isLeftOut ? "left-out" : ""}>
            <fieldset disabled={table.declared}>
                <label className="column">
                    <input
                        type="checkbox"
                        checked={!isLeftOut}
                        aria-label={`Load the column ${column}`}
                        onChange={() => choose({ ...choice, leftOut: !isLeftOut })}
                    />
                    {column}
                </label>
                {isLeftOut && <p className="faint">left out</p>}
                {!isLeftOut && !property && !reference && <p className="faint">no values</p>}
                {!isLeftOut && reference && (
                    <p
                        className="reference"
                        title={`${count(reference.matches)} of ${count(reference.rows)} values match`}
                    >
                        {table.ends.length === 0 ? (
                            <Name
                                of="type"
                                label={`Relationship of ${column}`}
                                value={reference.edge}
                                onChange={(edge) => choose({ ...choice, edge })}
                            />
                        ) : (
                            <span className="muted">{reference === table.references[0] ? "from" : "to"}</span>
                        )}{" "}
                        <ArrowRight aria-label="to" />{" "}
                        {isNew(reference.target) && !table.declared ? (
                            <Name
                                of="type"
                                label={`Node type of ${column}`}
                                value={reference.target}
                                onChange={(type) => rename(reference.target, typeFor(type))}
                            />
                        ) : (
                            <b>{reference.target}</b>
                        )}
                    </p>
                )}
                {!isLeftOut && property && (
                    <p>
                        <Name
                            of="property"
                            label={`Property of ${column}`}
                            value={property.property}
                            onChange={(name) => choose({ ...choice, name })}
                        />
                        <span className="row">
                            <select
                                aria-label={`Type of ${column}`}
                                disabled={isFixed}
                                value={property.type}
                                onChange={(event) => choose({ ...choice, type: event.target.value })}
                            >
                                {[...new Set([...TYPES, property.type])].map((type) => (
                                    <option key={type}>{type}</option>
                                ))}
                            </select>
                            <button
                                type="button"
                                className="icon key"
                                aria-pressed={isKey}
                                disabled={known !== undefined}
                                aria-label={`${column} is the key`}
                                title={isKey ? "Identifies a row" : "Use as the key"}
                                onClick={chooseKey}
                            >
                                <KeyRound />
                            </button>
                        </span>
                    </p>
                )}
                {!isLeftOut && !table.declared && !(known && table.ends.length > 0) && (
                    <p>
                        <select
                            className="refers"
                            aria-label={`Reference of ${column}`}
                            value={target}
                            onChange={(event) => choose({ ...choice, refersTo: event.target.value })}
                        >
                            {[
                                ...new Set([
                                    "",
                                    target,
                                    ...targets,
                                    ...values,
                                    typeFor(column),
                                    `[${typeFor(column)}]`,
                                ]),
                            ].map((each) => (
                                <option key={each} value={each}>
                                    {isNew(each)
                                        ? each.startsWith("[")
                                            ? `lists of ${each.slice(1, -1)} nodes`
                                            : `values are ${each} nodes`
                                        : each
                                          ? `refers to ${each}`
                                          : "no reference"}
                                </option>
                            ))}
                        </select>
                    </p>
                )}
            </fieldset>
        </th>
    );
}

export function TableCard({
    table,
    targets,
    hue,
    known,
    rows,
    choice,
    choose,
    caption,
    chooseCaption,
}: {
    table: ProposedTable;
    caption: string | undefined;
    chooseCaption: (property: string) => void;
    targets: string[];
    hue: string;
    known: NodeType | undefined;
    rows: Record<string, Json>[];
    choice: FileChoice;
    choose: (choice: FileChoice) => void;
}) {
    const columns = Object.keys(rows[0] ?? {});
    const isEdge = table.ends.length > 0;
    const key = table.columns.filter((each) => table.key.includes(each.property)).map((each) => each.name);
    const ends = [...new Set([...table.references.map((each) => each.column), ...columns])].slice(0, 2);
    const rename = (type: string, name: string) => {
        const renamed = table.references
            .filter((each) => each.target === type)
            .map(({ column }) => {
                const own = choice.columns?.[column];
                return [column, { ...own, refersTo: own?.refersTo?.replace(type, name) ?? name }] as const;
            });
        choose({ ...choice, columns: { ...choice.columns, ...Object.fromEntries(renamed) } });
    };
    /** A relationship refers to nothing but its ends. */
    const connect = (chosen: string[]) =>
        choose({
            ...choice,
            node: false,
            ends: chosen,
            columns: Object.fromEntries(
                Object.entries(choice.columns ?? {}).map(([name, { refersTo, ...rest }]) => [
                    name,
                    refersTo && chosen.includes(name) ? { ...rest, refersTo } : rest,
                ]),
            ),
        });
    return (
        <section className="card import-table" aria-label={table.type}>
            <header>
                <TypeName hue={isEdge ? "hue-0" : hue}>
                    {table.declared ? (
                        table.type
                    ) : (
                        <Name
                            of="type"
                            label="Type of the rows"
                            value={table.type}
                            onChange={(type) => choose({ ...choice, type })}
                        />
                    )}
                </TypeName>
                {columns.length > 1 && !known && !table.declared && (
                    <Segments
                        label="Rows are"
                        value={isEdge ? "edge" : "node"}
                        onChange={(value) =>
                            value === "node" ? choose({ ...choice, node: true, ends: [] }) : connect(ends)
                        }
                        options={[
                            { value: "edge", icon: null, text: "Relationships" },
                            { value: "node", icon: null, text: "Nodes" },
                        ]}
                    />
                )}
                {isEdge &&
                    !known &&
                    !table.declared &&
                    ends.map((end, index) => (
                        <label key={index} className="muted">
                            {index === 0 ? "from" : "to"}{" "}
                            <select
                                aria-label={index === 0 ? "Source column" : "Target column"}
                                value={end}
                                onChange={({ target: { value } }) =>
                                    connect(
                                        ends.map((each, at) => (at === index ? value : each === value ? end : each)),
                                    )
                                }
                            >
                                {columns.map((column) => (
                                    <option key={column}>{column}</option>
                                ))}
                            </select>
                        </label>
                    ))}
                {isEdge && <span className="muted">{table.ends.join(" → ")}</span>}
                {!known && table.columns.length > 0 && (
                    <label className="muted">
                        Caption{" "}
                        <select value={caption ?? ""} onChange={(event) => chooseCaption(event.target.value)}>
                            <option value="">automatic</option>
                            {table.columns.map(({ property }) => (
                                <option key={property}>{property}</option>
                            ))}
                        </select>
                    </label>
                )}
                <span className="space" />
                <span className="muted">
                    {plural(table.rows, "row")} of {table.files.join(", ")}
                </span>
            </header>
            <div className="import-rows" tabIndex={0} role="region" aria-label={`First rows of ${table.type}`}>
                <table>
                    <thead>
                        <tr>
                            {columns.map((column) => (
                                <Column
                                    key={column}
                                    table={table}
                                    column={column}
                                    targets={targets}
                                    values={table.references.map((each) => each.target)}
                                    known={known}
                                    choice={choice.columns?.[column] ?? {}}
                                    choose={(next) =>
                                        choose({ ...choice, columns: { ...choice.columns, [column]: next } })
                                    }
                                    rename={rename}
                                    chooseKey={() =>
                                        choose({
                                            ...choice,
                                            key: key.includes(column)
                                                ? key.filter((each) => each !== column)
                                                : [...key, column],
                                        })
                                    }
                                />
                            ))}
                        </tr>
                    </thead>
                    <tbody>
                        {rows.map((row, index) => (
                            <tr key={index}>
                                {columns.map((column) => (
                                    <td key={column} className={choice.columns?.[column]?.leftOut ? "left-out" : ""}>
                                        {textOf(row[column] ?? "")}
                                    </td>
                                ))}
                            </tr>
                        ))}
                    </tbody>
                </table>
            </div>
        </section>
    );
}
