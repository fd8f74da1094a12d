/** One changed row, as the server presents it. */
import { type KeyboardEvent, createContext, use, useState } from "react";
import { ArrowRight, CircleMinus, MessageSquare } from "lucide-react";
import type { Caption, Change, ChangedField, Json, ReviewEvent, Schema } from "hedgerow-client/api";
import { Button, Failure, Link, Time, TypeName } from "../base/parts";
import { hue, keyText } from "../base/values";
import { isSingleKey } from "../overlays";
import { AllValues } from "../query/vector";
import { EditableValue } from "./edit";
import { isTypable } from "./input";
import { Text, beginning, escaped, hasLines } from "./text";

const SIGNS = {
    insert: { sign: "+", tone: "added", word: "new" },
    update: { sign: "~", tone: "changed", word: "changed" },
    delete: { sign: "−", tone: "removed", word: "deleted" },
};

/** Characters and lines of a value that are shown at once. */
const SHOWN = 500;
const LINES = 12;

export interface RowOptions {
    graph: string;
    from: string;
    /** The view that still has the deleted rows. Default: main. */
    removedAt?: string;
    schema: Schema;
    mayWrite: boolean;
    onCommitted: () => void;
    /** Reads a row with its vectors, if the rows come without them. */
    whole?: (change: Change) => Promise<Change>;
    /** Asks to leave a row or a group out. */
    leaveOut?: ((id: string, what: string, isHalfOfMove?: boolean) => void) | undefined;
    /** Why `leaveOut` is absent, for a caller who may otherwise decide the review. */
    leaveOutRefusal?: string | undefined;
    comment?: ((id: string, what: string) => void) | undefined;
    /** The comments that refer to a row or a group. */
    comments?: RowComment[];
    draw?: ((change: Change) => void) | undefined;
}

export function Sign({ op }: { op: Change["op"] }) {
    const { sign, tone, word } = SIGNS[op];
    return (
        <span className={`sign ${tone}`} role="img" aria-label={word}>
            {sign}
        </span>
    );
}

export const hasActions = (options: RowOptions): boolean =>
    !!(options.comment ?? options.leaveOut ?? options.leaveOutRefusal);

/** The buttons of a row or a group. */
export function RowActions({ id, what, options }: { id: string; what: string; options: RowOptions }) {
    const { comment, leaveOut, leaveOutRefusal } = options;
    return (
        <span className="change-actions">
            {comment && (
                <Button small title="Comment" aria-label={`Comment on ${what}`} onClick={() => comment(id, what)}>
                    <MessageSquare />
                </Button>
            )}
            {(leaveOut || leaveOutRefusal) && (
                <Button
                    small
                    className="leave-out"
                    disabled={!leaveOut}
                    title={leaveOutRefusal ?? "Leave out"}
                    aria-label={`Leave out ${what}`}
                    onClick={() => leaveOut!(id, what)}
                >
                    <CircleMinus /> Leave out
                </Button>
            )}
        </span>
    );
}

/** The row can have had another value when an earlier comment was written. */
type RowComment = ReviewEvent & { isEarlier: boolean };

export const commentsOn = ({ comments = [] }: RowOptions, ...ids: (string | undefined)[]): RowComment[] =>
    comments.filter(({ change }) => ids.includes(change));

export const Comments = ({ of }: { of: RowComment[] }) =>
    of.map(({ id, actor, at, text, isEarlier }) => (
        <div key={id} className="change-comment">
            <span className="muted">
                <b>{actor}</b> · <Time of={at} />
                {isEarlier && " (on an earlier version)"}:
            </span>{" "}
            <Text of={escaped(text!)} />
        </div>
    ));

const Name = ({ of }: { of: Caption }) => (
    <>
        <Text of={of.text} inline /> {of.key && <code className="chip warn">{of.key}</code>}
        {of.warning && <bdi className="chip warn">{of.warning}</bdi>}
    </>
);

const End = ({ of }: { of: Caption }) => (
    <>
        <bdi className="end-label">{of.label}</bdi> <Name of={of} />
    </>
);

/** A node, or the source and the target of a relationship. */
export const Ends = ({ of: [first, second] }: { of: Caption[] }) => (
    <>
        <End of={first!} />{" "}
        {second && (
            <>
                <ArrowRight aria-label="to" /> <End of={second} />
            </>
        )}
    </>
);

/** The properties that a caption stands for. Any other one is listed, so that its name is seen. */
const NAMING = ["name", "title", "label", "id"];

/** The characters after which a value is cut until a click. */
export const Cut = createContext(SHOWN);

export function Value({ kind, text }: { kind: ChangedField["kind"]; text: string }) {
    const [isWhole, setWhole] = useState(use(Cut) === Infinity);
    const first = beginning(text, use(Cut), kind === "text" ? LINES : Infinity);
    const isCut = !isWhole && first !== text;
    const shown = isCut ? `${first}… ` : text;
    return (
        <>
            {kind === "text" ? <Text of={shown || "“”"} /> : <code>{shown}</code>}
            {isCut && (
                <Button small onClick={() => setWhole(true)}>
                    Show all
                </Button>
            )}
        </>
    );
}

function Vector({ change, field, whole }: { change: Change; field: ChangedField; whole: RowOptions["whole"] }) {
    const [values, setValues] = useState<Json | undefined>();
    const [error, setError] = useState<Error | null>(null);
    const open = ({ before, data }: Change) => {
        const [old, now] = [before?.[field.name] ?? null, data?.[field.name] ?? null];
        // a name with escapes is not that of the property
        setValues(old && now ? { before: old, after: now } : (old ?? now ?? data ?? before));
    };
    const changed = field.before && !field.kept && field.similarity === undefined && change.op === "update";
    return (
        <>
            <button
                type="button"
                className="vector"
                title="Show all values"
                onClick={() => void (whole?.(change) ?? Promise.resolve(change)).then(open, setError)}
            >
                {changed ? `${field.before} → ${field.after ?? "null"}` : (field.after ?? field.before)}
            </button>
            {field.similarity !== undefined && <span className="muted"> similarity {field.similarity.toFixed(2)}</span>}
            {values !== undefined && <AllValues value={values} onClose={() => setValues(undefined)} />}
            {error && <Failure error={error} />}
        </>
    );
}

export function Field({ change, field, options }: { change: Change; field: ChangedField; options: RowOptions }) {
    const { name, kind, before, after, words } = field;
    const { graph, from, schema, mayWrite, onCommitted } = options;
    const cut = use(Cut);
    if (kind === "vector") {
        return <Vector change={change} field={field} whole={options.whole} />;
    }
    if (change.op !== "update" || field.kept) {
        return <Value kind={kind} text={after ?? before!} />;
    }
    const isEditable =
        mayWrite &&
        kind !== "row" &&
        (Object.hasOwn(change.data!, name) || Object.hasOwn(change.before!, name)) &&
        (!schema.open || isTypable(change.data?.[name] ?? null));
    const now = <Value kind={after === undefined ? "value" : kind} text={after ?? "null"} />;
    const isShort = !words && (after?.length ?? 0) <= Math.min(cut, SHOWN) && !hasLines(after ?? "");
    return (
        <>
            {words?.map(({ op, text }, index) => {
                const Part = op === "keep" ? "span" : op === "insert" ? "ins" : "del";
                return (
                    <Part key={index}>
                        <Value kind={kind} text={text} />
                    </Part>
                );
            })}
            {!words && (
                <span className="faint">
                    <Value kind={before === undefined ? "value" : kind} text={before ?? "null"} /> →{" "}
                </span>
            )}
            {!words && !(isEditable && isShort) && now}
            {isEditable && (
                <EditableValue {...{ graph, schema, change, onCommitted }} branch={from} property={name}>
                    {isShort && now}
                </EditableValue>
            )}
        </>
    );
}

/** Checks and stored queries are never cut. */
export const isQuery = (change: Change): boolean => change.type === "_Query";

/** The node of a row, or the ends of its relationship. */
export function Subject({
    change,
    options: { graph, from, removedAt = "main", schema, draw },
}: {
    change: Change;
    options: RowOptions;
}) {
    const [first, second] = change.view.nodes as [Caption, Caption?];
    if (!second) {
        const at = change.op === "delete" ? removedAt : from;
        return (
            <Link data-row to={{ view: "node", graph, type: change.type!, key: keyText(change.key ?? null), at }}>
                <TypeName hue={hue(schema, change.type!)}>
                    <span>
                        <Name of={first} />
                    </span>
                </TypeName>
            </Link>
        );
    }
    const ends = <Ends of={change.view.nodes} />;
    return draw ? (
        <button type="button" data-row title="Draw this relationship" onClick={() => draw(change)}>
            {ends}
        </button>
    ) : (
        <span>{ends}</span>
    );
}

/** `G` draws a row, and `X` leaves it out, or the group with this id. */
export const rowKeys =
    (change: Change, { draw, leaveOut }: RowOptions, id = change.view.id) =>
    (event: KeyboardEvent) => {
        const act = {
            g: draw && (() => draw(change)),
            x: leaveOut && (() => leaveOut(id, change.view.subject)),
        };
        const pressed = event.key === "g" || event.key === "x" ? act[event.key] : undefined;
        if (pressed && isSingleKey(event.nativeEvent)) {
            event.stopPropagation();
            event.preventDefault();
            pressed();
        }
    };

/**
 * @param group that begins with this row, and is left out with it
 */
export function ChangeRow({
    change,
    options,
    group,
}: {
    change: Change;
    options: RowOptions;
    group?: { id: string; title: string } | undefined;
}) {
    const { id, label, nodes, fields, subject } = change.view;
    const [first, second] = [nodes[0]!, nodes[1]];
    const isUpdate = change.op === "update";
    const naming =
        isUpdate || second
            ? undefined
            : fields.find((each) => NAMING.includes(each.name) && (each.after ?? each.before) === first.text);
    const shown = fields.filter((each) => each !== naming);
    const isMinor = ({ kind, before, after }: ChangedField) =>
        !isUpdate && (kind !== "text" || ((after ?? before)!.length < 24 && !hasLines((after ?? before)!)));
    const isFolded = ({ kind }: ChangedField) => !isUpdate && kind === "identifier";
    const folded = shown.filter(isFolded);
    const list = (some: ChangedField[]) =>
        some.length > 0 && (
            <dl className="fields">
                {some.map((field) => (
                    <div key={`${field.kind} ${field.name}`} className={isMinor(field) ? "minor" : undefined}>
                        <dt>{field.kind === "row" ? <i>{field.name}</i> : <bdi>{field.name}</bdi>}</dt>
                        <dd>
                            <Cut value={isQuery(change) ? Infinity : SHOWN}>
                                <Field change={change} field={field} options={options} />
                            </Cut>
                        </dd>
                    </div>
                ))}
            </dl>
        );
    return (
        <div className="change-row" onKeyDown={rowKeys(change, options, group?.id)}>
            <Sign op={change.op} />
            <div className="change-head">
                <Subject change={change} options={options} />
                <span className="muted">
                    <bdi>{label}</bdi> {group?.title}
                </span>
            </div>
            <RowActions id={group?.id ?? id} what={subject} options={options} />
            {list(shown.filter((each) => !isFolded(each)))}
            {folded.length > 0 && (
                <details>
                    <summary>{folded.map((each) => each.name).join(", ")}</summary>
                    {list(folded)}
                </details>
            )}
            <Comments of={commentsOn(options, id, group?.id)} />
        </div>
    );
}
