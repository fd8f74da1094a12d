/** The rows of a type as a grid, in which each value can be changed. Keys do everything. */
import { type KeyboardEvent, useRef, useState } from "react";
import { ArrowDown, ArrowUp, SquareArrowOutUpRight, Trash2, Undo2 } from "lucide-react";
import type { EdgeType, Json, Property, Schema } from "hedgerow-client/api";
import { isNumber, isTypable, problem } from "../base/input";
import { Link, dropSecondClick } from "../base/parts";
import { type NodeCell, caption, keyText, own } from "../base/values";
import { Choice, Editor, Shown, type Step } from "./cell";
import { type Edit, propertyIn } from "./edits";
import { RELATED, type Selection } from "./rows";

/** A row of the server, a new one, or a changed one of another page. */
export interface ShownRow {
    id: string;
    values: Record<string, Json>;
    related?: NodeCell[][] | undefined;
    types?: Record<string, string> | undefined;
    edit: Edit | undefined;
    /** Whether its edit is being committed. */
    isLocked: boolean;
}

export interface GridActions {
    /** @param first the key that begins a new value */
    open: (row: ShownRow, property: Property, first?: string) => void;
    /** Returns whether the value was staged. */
    change: (row: ShownRow, property: Property, typed: string | null) => boolean;
    remove: (row: ShownRow) => void;
    undo: (row: ShownRow) => void;
    settle: (row: ShownRow, property: string, isMine: boolean) => void;
}

interface Place {
    row: number;
    column: number;
}

/** A cell by its row and property. Its position changes with the commits of others. */
export interface Editing {
    row: string;
    property: string;
    /** The text of the stored value, and the text with which the editor opens. */
    stored: string;
    first: string;
}

const STEPS: Record<string, [number, number]> = {
    ArrowUp: [-1, 0],
    ArrowDown: [1, 0],
    ArrowLeft: [0, -1],
    ArrowRight: [0, 1],
};
const AFTER: Record<Step, [number, number]> = { down: [1, 0], right: [0, 1], left: [0, -1], stay: [0, 0] };

function Head({
    property,
    isKey,
    selection,
    wrong,
    select,
}: {
    property: Property;
    isKey: boolean;
    selection: Selection;
    wrong: string | undefined;
    select: (selection: Selection) => void;
}) {
    const { name, type } = property;
    const { where, sort } = selection;
    const order = sort === name ? "ascending" : sort === `-${name}` ? "descending" : "none";
    const next = order === "none" ? name : order === "ascending" ? `-${name}` : undefined;
    return (
        <th scope="col" aria-sort={order} className={isNumber(type) ? "number" : ""}>
            <button type="button" title="Sort" onClick={() => select({ where, sort: next })}>
                {name}
                {order === "ascending" && <ArrowUp />}
                {order === "descending" && <ArrowDown />}
            </button>
            <code className="column-type">
                {type}
                {property.nullable ? "?" : ""}
                {isKey ? ", key" : ""}
            </code>
            <input
                aria-label={`Filter ${name}`}
                aria-invalid={wrong !== undefined}
                title={wrong ?? "Such as Bonn, =Bonn, >= 7, null or !null"}
                placeholder="Filter"
                spellCheck={false}
                value={own(where, name) ?? ""}
                onChange={(event) => select({ sort, where: { ...where, [name]: event.target.value } })}
            />
            {wrong && <small role="status">Not applied. {wrong}</small>}
        </th>
    );
}

const rowProblem = (edit: Edit | undefined): string | undefined =>
    edit?.isGone ? "Others have deleted this row. Undo your change." : edit?.problems?.[""];

/** About so many characters fit into a cell. */
const VISIBLE = 40;

const longText = (value: Json | undefined): string | undefined =>
    typeof value === "string" && value.length > VISIBLE ? value : undefined;

const stateOf = (edit: Edit | undefined): string =>
    edit ? { insert: "added", update: "", delete: "removed" }[edit.op] : "";

export function Grid({
    graph,
    type,
    isNode,
    schema,
    at,
    relationships,
    properties,
    keys,
    rows,
    readOnly,
    selection,
    problems,
    select,
    actions,
    editing,
    setEditing,
}: {
    graph: string;
    type: string;
    isNode: boolean;
    schema: Schema;
    at: string;
    relationships: EdgeType[];
    properties: Property[];
    keys: string[];
    rows: ShownRow[];
    readOnly: boolean;
    selection: Selection;
    problems: Record<string, string>;
    select: (selection: Selection) => void;
    actions: GridActions;
    editing: Editing | null;
    setEditing: (editing: Editing | null) => void;
}) {
    const body = useRef<HTMLTableSectionElement>(null);
    const [focus, setFocus] = useState<Place>({ row: 0, column: 0 });

    const move = (from: Place, [down, right]: [number, number]) => {
        const row = Math.max(0, Math.min(rows.length - 1, from.row + down));
        const column = Math.max(0, Math.min(properties.length - 1, from.column + right));
        body.current?.querySelector<HTMLElement>(`[data-cell="${row} ${column}"]`)?.focus();
    };
    const isEnd = ({ name }: Property) => !isNode && (name === "from" || name === "to");
    const mayEdit = (row: ShownRow, property: Property) =>
        !readOnly &&
        !row.isLocked &&
        row.edit?.op !== "delete" &&
        own(row.edit?.theirs, property.name) === undefined &&
        (!schema.open || isTypable(propertyIn(row, property).type)) &&
        (row.edit?.op === "insert" || !(keys.includes(property.name) || isEnd(property)));
    const press = (event: KeyboardEvent, place: Place) => {
        const step = STEPS[event.key];
        const row = rows[place.row]!;
        if (step) {
            event.preventDefault();
            move(place, step);
        } else if (event.ctrlKey || event.metaKey || event.altKey) {
            return;
        } else if (event.key === "Delete" && !readOnly) {
            actions.remove(row);
        } else if (mayEdit(row, properties[place.column]!)) {
            const isText = event.key.length === 1;
            if (isText || event.key === "Enter" || event.key === "F2") {
                event.preventDefault();
                event.stopPropagation();
                actions.open(row, propertyIn(row, properties[place.column]!), isText ? event.key : undefined);
            }
        }
    };

    const cell = (row: ShownRow, property: Property, place: Place) => {
        const { edit } = row;
        const { name } = property;
        const typed = own(edit?.typed, name);
        const theirs = own(edit?.theirs, name);
        const ofRow = place.column === 0 ? rowProblem(edit) : undefined;
        const wrong =
            ofRow ?? own(edit?.problems, name) ?? (typed === undefined ? undefined : problem(property, typed));
        const isEdited = editing?.row === row.id && editing.property === name;
        const states = [
            isNumber(property.type) && "number",
            typed !== undefined && edit?.op === "update" && "changed",
            wrong && "wrong",
            isEdited && "editing",
        ];
        return (
            <td
                key={name}
                data-cell={`${place.row} ${place.column}`}
                tabIndex={focus.row === place.row && focus.column === place.column ? 0 : -1}
                aria-readonly={!mayEdit(row, property)}
                aria-invalid={wrong !== undefined}
                title={wrong ?? longText(typed ?? own(row.values, name))}
                className={states.filter(Boolean).join(" ")}
                onFocus={() => setFocus(place)}
                onKeyDown={(event) => event.target === event.currentTarget && press(event, place)}
                onDoubleClick={() => !isEdited && mayEdit(row, property) && actions.open(row, property)}
            >
                {isEdited ? (
                    <Editor
                        property={property}
                        first={editing.first}
                        onDone={(result, step) => {
                            const isOld = edit?.op !== "insert" && result === editing.stored;
                            if (result !== null && !actions.change(row, property, isOld ? null : result)) {
                                return false;
                            }
                            setEditing(null);
                            if (step) {
                                move(place, AFTER[step]);
                            }
                            return true;
                        }}
                    />
                ) : theirs !== undefined ? (
                    <Choice
                        mine={edit?.op === "delete" ? "delete" : (typed ?? "")}
                        theirs={theirs}
                        choose={(isMine) => actions.settle(row, name, isMine)}
                    />
                ) : (
                    <Shown value={own(row.values, name)} typed={typed} />
                )}
                {wrong && !isEdited && <small>{wrong}</small>}
            </td>
        );
    };

    return (
        <div className="grid-scroller">
            <table role="grid" aria-label={`Rows of ${type}`} aria-readonly={readOnly}>
                <thead>
                    <tr>
                        <td />
                        {properties.map((property) => (
                            <Head
                                key={property.name}
                                property={property}
                                isKey={keys.includes(property.name)}
                                selection={selection}
                                wrong={own(problems, property.name)}
                                select={select}
                            />
                        ))}
                        {relationships.map((each) => (
                            <th key={each.name} scope="col" className="related">
                                <span className="edge">{each.relationshipType}</span>
                                <code className="column-type">→ {each.to}</code>
                            </th>
                        ))}
                        <td />
                    </tr>
                </thead>
                <tbody ref={body}>
                    {rows.map((row, index) => (
                        <tr key={row.id} className={stateOf(row.edit)} aria-busy={row.isLocked}>
                            <td className="tools">
                                {isNode && row.edit?.op !== "insert" && keys.length > 0 && (
                                    <Link
                                        to={{
                                            view: "node",
                                            graph,
                                            type,
                                            at,
                                            key: keyText(
                                                keys.length === 1
                                                    ? (row.values[keys[0]!] ?? null)
                                                    : keys.map((each) => row.values[each] ?? null),
                                            ),
                                        }}
                                        className="icon"
                                        aria-label={`Open row ${index + 1}`}
                                    >
                                        <SquareArrowOutUpRight />
                                    </Link>
                                )}
                            </td>
                            {properties.map((property, column) =>
                                cell(row, propertyIn(row, property), { row: index, column }),
                            )}
                            {relationships.map((each, column) => (
                                <td key={each.name} className="related">
                                    {row.related?.[column]?.slice(0, RELATED).map((node, place) => (
                                        <Link
                                            key={place}
                                            to={{ view: "node", graph, type: node.type, key: keyText(node.key), at }}
                                        >
                                            {caption(node)}
                                        </Link>
                                    ))}
                                    {(row.related?.[column]?.length ?? 0) > RELATED && "…"}
                                </td>
                            ))}
                            <td className="tools" onClickCapture={dropSecondClick}>
                                {row.edit ? (
                                    <button
                                        type="button"
                                        className="icon"
                                        aria-label={`Undo the changes of row ${index + 1}`}
                                        disabled={row.isLocked}
                                        title={row.edit.problems?.[""] ?? "Undo the changes of this row"}
                                        onClick={() => actions.undo(row)}
                                    >
                                        <Undo2 />
                                    </button>
                                ) : (
                                    !readOnly && (
                                        <button
                                            type="button"
                                            className="icon"
                                            aria-label={`Delete row ${index + 1}`}
                                            title="Delete this row"
                                            onClick={() => actions.remove(row)}
                                        >
                                            <Trash2 />
                                        </button>
                                    )
                                )}
                            </td>
                        </tr>
                    ))}
                </tbody>
            </table>
        </div>
    );
}
