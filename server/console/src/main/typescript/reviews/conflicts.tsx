/** Conflicts with the three sides of each. Keys choose: 1, 2 or 3, then Enter; N leads to the next one. */
import { type ReactNode, useEffect, useState } from "react";
import { CircleCheck, PenLine, Sigma } from "lucide-react";
import type { Conflict, ConflictSide, Json, ReviewConflict, Schema } from "hedgerow-client/api";
import { graphPath } from "../base/data";
import { ValueEditor } from "../base/editor";
import { plural } from "../base/format";
import { editable, problem } from "../base/input";
import { Button, Failure, Time } from "../base/parts";
import { differing, hue, text } from "../base/values";
import { write } from "../base/write";
import { brief } from "../query/vector";
import { isSingleKey } from "../overlays";
import type { Take } from "./data";
import { AuthorNote } from "./edit";
import { fieldOf, valueFor } from "./input";
import { Text, escaped } from "./text";

/** Of a whole row, a side lists all changed properties, and others up to this number. */
const PROPERTIES = 6;
const SIDES = ["base", "ours", "theirs"] as const;
const SUM = "the sum of both changes";

/** The type of the row, and the key of its node or the ends of its relationship. */
const entity = ({ type, keys: [first = "", target, own] }: Conflict): [string, string] => [
    type,
    target === undefined ? first : `${first} → ${target}${own ? ` (${own})` : ""}`,
];

/** The problem without the row that it begins with. */
const reason = ({ problem: said, caption, entity: row }: Conflict): string =>
    said.startsWith(`${caption ?? row}: `) ? said.slice(`${caption ?? row}: `.length) : said;

/** The value of a side. For a whole row it is the row, or that it was deleted. */
function shown(conflict: Conflict, value: Json): ReactNode {
    if (conflict.property && typeof value === "string") {
        return <Text of={escaped(value) || "“”"} />;
    }
    if (conflict.property) {
        return value === null ? <span className="null">null</span> : brief(value);
    }
    if (value === null) {
        return conflict.base.value === null ? "did not exist" : "deleted";
    }
    const row = value as Record<string, Json>;
    if (Object.keys(row).length === 0) {
        return "exists";
    }
    // without a base, the two new rows are compared
    const other = (conflict.base.value ??
        (value === conflict.ours.value ? conflict.theirs.value : conflict.ours.value)) as Record<string, Json> | null;
    const changed = differing(other ?? row, row);
    const anyChanged = [conflict.ours, conflict.theirs].flatMap((side) =>
        side.value === null ? [] : differing(other ?? row, side.value as Record<string, Json>),
    );
    const names = [...new Set([...changed, ...anyChanged, ...Object.keys(row)])];
    const listed = Math.max(PROPERTIES, new Set([...changed, ...anyChanged]).size);
    return (
        <span className="row-values">
            {names.slice(0, listed).map((name) => (
                <span key={name} className={changed.includes(name) ? "changed" : "muted"}>
                    <code>{name}</code>
                    <span className="ellipsis">{brief(row[name])}</span>
                </span>
            ))}
            {names.length > listed && <span className="faint">{names.length - listed} more</span>}
        </span>
    );
}

/** Two agents have replaced one fact of a memory, or one has replaced what the other has forgotten. */
const isRivalry = ({ label, kind, property }: Conflict): boolean =>
    label === "Fact" && (property === "text" || kind === "deleted-and-changed");

/** The whole text of a side of a rivalry. A whole fact also has its scope, time and pin. */
function rival(conflict: Conflict, value: Json): ReactNode {
    if (conflict.property) {
        return shown(conflict, value);
    }
    if (value === null) {
        return <i className="text removed">The fact is forgotten.</i>;
    }
    const { text: said = null, earlier: _, ...others } = value as Record<string, Json>;
    return (
        <>
            {shown({ ...conflict, property: "text" }, said)}
            {Object.keys(others).length > 0 && <code className="muted">{escaped(text(others))}</code>}
        </>
    );
}

const outcome = (conflict: Conflict, value: Json | undefined): string =>
    conflict.property ? brief(value) : value === null ? "the row is deleted" : "the row is kept";

function SideButton({
    children,
    side,
    number,
    name,
    chosen,
    offered,
    choose,
}: {
    children: ReactNode;
    side: ConflictSide;
    number: number;
    name: string;
    chosen: boolean;
    offered: boolean;
    choose: () => void;
}) {
    return (
        <button
            type="button"
            aria-pressed={chosen}
            disabled={!offered}
            title={offered ? undefined : "This version cannot be merged"}
            onClick={choose}
        >
            <span className="side-name">
                <kbd>{number}</kbd>
                {name}
                <span className="space" />
                {chosen && <CircleCheck className="link" />}
            </span>
            <span className="side-value">{children}</span>
            <span className="muted">
                {side.actor && (
                    <>
                        <b>{side.actor}</b>
                        {side.at && (
                            <>
                                , <Time of={side.at} />
                            </>
                        )}
                    </>
                )}
                {!side.actor && number === 1 && "last common version"}
            </span>
            {side.message && <span className="muted">“{side.message}”</span>}
        </button>
    );
}

interface ConflictOptions {
    graph: string;
    /** `from` only names their side if there is no `onCommitted`. */
    branches: { from: string; into: string };
    schema: Schema | undefined;
    isMemory?: boolean;
    /** Why the caller cannot decide. */
    refusal?: string | undefined;
    /** Stores a resolution. */
    decide: (item: ReviewConflict, chosen: { take: Take } | { value: Json }) => Promise<void> | void;
    /** The reviewer has committed to the branch. An import has none. */
    onCommitted?: () => void;
}

/** @param next only for the one conflict that the keys are for */
function OpenConflict({
    item,
    next,
    ...options
}: ConflictOptions & { item: ReviewConflict; next: (() => void) | undefined }) {
    const { branches, schema, decide } = options;
    const { conflict, resolution } = item;
    const [take, setTake] = useState<Take | "value" | null>(resolution?.take ?? null);
    const present = conflict.ours.value ?? conflict.theirs.value;
    const field = schema && fieldOf(schema, conflict.type, conflict.property, present);
    const [typed, setTyped] = useState(
        resolution?.take === "value" ? editable(field?.type ?? "", resolution.value) : "",
    );
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const [type, key] = entity(conflict);
    const rivals = options.isMemory && isRivalry(conflict);

    const isReady =
        take !== null && !busy && !options.refusal && (take !== "value" || (field && !problem(field, typed)));
    const resolve = async () => {
        if (!isReady) {
            return;
        }
        setBusy(true);
        setError(null);
        try {
            await decide(item, take === "value" ? { value: valueFor(schema!, field!, typed) } : { take });
            next?.();
        } catch (failure) {
            setError(failure as Error);
        } finally {
            setBusy(false);
        }
    };
    useEffect(() => {
        const press = (event: KeyboardEvent) => {
            if (!next || !isSingleKey(event)) {
                return;
            }
            const side = SIDES[Number(event.key) - 1];
            const onButton = event.target instanceof HTMLElement && event.target.closest("button, a");
            // a click leaves the focus on the side that it has chosen
            const onChoice = onButton && onButton.matches(".conflict [aria-pressed=true]");
            if (side && conflict.choices.includes(side)) {
                setTake(side);
            } else if (event.key === "n") {
                next();
            } else if (event.key === "Enter" && (!onButton || onChoice)) {
                void resolve();
            }
        };
        window.addEventListener("keydown", press);
        return () => window.removeEventListener("keydown", press);
    });
    const result = take === "value" ? typed : take === "sum" ? SUM : take && outcome(conflict, conflict[take].value);
    return (
        <div className={next ? "conflict" : "conflict waiting"} aria-label={`Conflict ${conflict.id}`} role="group">
            {rivals ? (
                <header>
                    <b>
                        {conflict.property
                            ? "This fact was replaced twice."
                            : "This fact was both changed and forgotten."}
                    </b>{" "}
                    Which version holds?
                </header>
            ) : (
                <header>
                    <span className={`type ${hue(schema, type)}`}>
                        <b>{conflict.caption ?? `${type} ${key}`}</b>
                    </span>
                    {conflict.caption && !conflict.label && (
                        <span className="faint">
                            {type} {key}
                        </span>
                    )}
                    {conflict.property && <code className="faint">{conflict.property}</code>}
                    {(!conflict.property || text(conflict.ours.value) === text(conflict.theirs.value)) && (
                        <span className="faint">{reason(conflict)}</span>
                    )}
                </header>
            )}
            <div className="sides">
                {SIDES.map((side, index) => (
                    <SideButton
                        key={side}
                        side={rivals ? { ...conflict[side], message: "" } : conflict[side]}
                        number={index + 1}
                        chosen={take === side}
                        offered={conflict.choices.includes(side)}
                        name={
                            (rivals
                                ? ["Before", `Now in ${branches.into}`, "In this review"]
                                : ["Before", branches.into, branches.from])[index]!
                        }
                        choose={() => setTake(side)}
                    >
                        {field?.type === "Json"
                            ? editable("Json", conflict[side].value) || "null"
                            : (rivals ? rival : shown)(conflict, conflict[side].value)}
                    </SideButton>
                ))}
            </div>
            <footer>
                {take === "value" && field ? (
                    <span className="correction">
                        <ValueEditor
                            label="Other value"
                            field={field}
                            typed={typed}
                            autoFocus
                            onChange={setTyped}
                            onKey={(event) => event.key === "Enter" && void resolve()}
                        />
                        {options.onCommitted && <AuthorNote />}
                    </span>
                ) : (
                    <span className="muted ellipsis">
                        {rivals ? (
                            "Choose one before the merge."
                        ) : take ? (
                            <>
                                Result: <code>{result}</code>
                            </>
                        ) : (
                            options.onCommitted && `Until you choose, the merge has the value of ${branches.into}.`
                        )}
                    </span>
                )}
                <span className="space" />
                {conflict.choices.includes("sum") && (
                    <Button small aria-pressed={take === "sum"} onClick={() => setTake("sum")}>
                        <Sigma /> Sum
                    </Button>
                )}
                {conflict.choices.includes("value") && field && (
                    <Button small onClick={() => setTake("value")}>
                        <PenLine /> Other value
                    </Button>
                )}
                {conflict.kind === "id-collision" && <Unify {...options} label="Keep both" />}
                <Button small primary title={options.refusal} disabled={!isReady} onClick={() => void resolve()}>
                    Resolve <kbd>↵</kbd>
                </Button>
            </footer>
            {error && <Failure error={error} />}
        </div>
    );
}

/** Commits to the branch the ids that make duplicates one node, and keep colliding entities apart. */
function Unify({ graph, branches, onCommitted, label }: ConflictOptions & { label: string }) {
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const unify = () => {
        setBusy(true);
        write("POST", `${graphPath(graph)}/merge/unify`, { from: branches.from, into: branches.into })
            .then(onCommitted, setError)
            .finally(() => setBusy(false));
    };
    return (
        onCommitted && (
            <>
                {error && <Failure error={error} />}
                <Button small primary disabled={busy} onClick={unify}>
                    {label}
                </Button>
            </>
        )
    );
}

/** Two nodes with the same unique values. No side can be chosen. */
function Duplicate({ item: { conflict }, ...options }: ConflictOptions & { item: ReviewConflict }) {
    const { branches } = options;
    return (
        <div className="conflict" aria-label={`Conflict ${conflict.id}`} role="group">
            <header>
                <b>{conflict.caption}</b>
                <span className="faint">duplicate</span>
            </header>
            <div className="sides">
                {(["ours", "theirs"] as const).map((side) => (
                    <button key={side} type="button" disabled>
                        <span className="side-name">{side === "ours" ? branches.into : branches.from}</span>
                        <span className="side-value">{shown(conflict, conflict[side].value)}</span>
                    </button>
                ))}
            </div>
            <footer>
                <span className="muted ellipsis" title={conflict.problem}>
                    Each branch has its own node with the same unique values.
                </span>
                <span className="space" />
                <Unify {...options} label="Unify all duplicates" />
            </footer>
        </div>
    );
}

function DecidedConflict({ item, open }: { item: ReviewConflict; open: () => void }) {
    const { conflict, resolution } = item;
    const result =
        resolution &&
        (resolution.take === "sum"
            ? SUM
            : outcome(conflict, resolution.take === "value" ? resolution.value : conflict[resolution.take].value));
    return (
        <button type="button" className="decided" data-row onClick={open}>
            {resolution ? <CircleCheck className="added" aria-label="resolved" /> : <span className="dot" />}
            <span className="ellipsis">
                {conflict.caption ?? entity(conflict).join(" ")} <code className="faint">{conflict.property}</code>
            </span>
            <span className="space" />
            {resolution ? <code className="ellipsis">{result}</code> : <span className="changed">open</span>}
        </button>
    );
}

export function ConflictSection({
    conflicts,
    total,
    more,
    ...options
}: ConflictOptions & {
    conflicts: ReviewConflict[];
    total: number;
    more: ReactNode;
}) {
    const [chosen, setChosen] = useState<string | null>(null);
    const firstOpen = conflicts.find((each) => !each.resolution);
    const current = conflicts.find((each) => each.conflict.id === chosen) ?? firstOpen;
    const resolved = conflicts.filter((each) => each.resolution).length;
    /** The next conflict without a resolution, after the current one. */
    const next = () => {
        const index = conflicts.findIndex((each) => each === current);
        const following = [...conflicts.slice(index + 1), ...conflicts.slice(0, index)].find(
            (each) => !each.resolution,
        );
        setChosen(following?.conflict.id ?? null);
    };
    if (total === 0) {
        return null;
    }
    return (
        <section id="conflicts">
            <h2>
                Conflicts{" "}
                <span className="muted">
                    {resolved} of {plural(total, "conflict")} resolved
                </span>
                <span className="space" />
                {current && (
                    <span className="muted">
                        choose with <kbd>1</kbd> <kbd>2</kbd> <kbd>3</kbd>, next with <kbd>N</kbd>
                    </span>
                )}
            </h2>
            {conflicts.map((each) =>
                each === current && each.conflict.kind === "duplicate" ? (
                    <Duplicate key={each.conflict.id} item={each} {...options} />
                ) : each === current || (options.isMemory && !each.resolution && isRivalry(each.conflict)) ? (
                    <OpenConflict
                        key={`${each.conflict.id} ${each.conflict.digest}`}
                        item={each}
                        next={each === current ? next : undefined}
                        {...options}
                    />
                ) : (
                    <DecidedConflict key={each.conflict.id} item={each} open={() => setChosen(each.conflict.id)} />
                ),
            )}
            {more}
        </section>
    );
}
