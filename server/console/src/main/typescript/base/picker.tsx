/** A list of choices with a field that filters them. Menus and the search of the console are pickers. */
import { Fragment, type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { Check, ChevronDown, Search } from "lucide-react";
import { count } from "./format";

export interface Choice {
    id: string;
    /** What the filter compares. */
    text: string;
    label?: ReactNode;
    hint?: ReactNode;
    icon?: ReactNode;
    group?: string;
    chosen?: boolean;
    run: () => void;
}

const SHOWN_MAX = 100;

interface PickerOptions {
    label: string;
    placeholder: string;
    choices: Choice[];
    /** Called before a choice runs. */
    onDone: () => void;
    /** Called with the text of the field, for choices that depend on it. */
    onText?: (text: string) => void;
    empty?: ReactNode;
    /** Why the choices can be incomplete. */
    note?: string | undefined;
}

/** Words in any order; choices that begin with the text come first. */
function matching(choices: Choice[], text: string): Choice[] {
    const words = text.toLowerCase().split(/\s+/).filter(Boolean);
    const found = choices.filter((each) => words.every((word) => each.text.toLowerCase().includes(word)));
    const begins = (each: Choice) => (each.text.toLowerCase().startsWith(words[0] ?? "") ? 0 : 1);
    return words.length ? found.toSorted((a, b) => begins(a) - begins(b)) : found;
}

export function Picker({ label, placeholder, choices, onDone, onText, empty, note }: PickerOptions) {
    const [text, setText] = useState("");
    const [active, setActive] = useState(0);
    const list = useRef<HTMLDivElement>(null);
    const id = useId();
    const found = matching(choices, text);
    const shown = grouped(found);
    const status =
        found.length > shown.length
            ? `Type to find ${count(found.length - shown.length)} more.`
            : (note ?? (found.length === 0 && (empty ?? "Nothing has this name.")));
    const current = Math.min(active, shown.length - 1);

    useEffect(() => {
        list.current?.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
    }, [current, text]);

    const choose = (choice: Choice | undefined) => {
        if (choice) {
            onDone();
            choice.run();
        }
    };
    const press = (event: KeyboardEvent) => {
        const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
        if (step !== undefined) {
            event.preventDefault();
            setActive((current + step + shown.length) % Math.max(1, shown.length));
        } else if (event.key === "Enter") {
            event.preventDefault();
            choose(shown[current]);
        }
    };
    return (
        <div className="picker">
            <div className="picker-field">
                <Search />
                <input
                    role="combobox"
                    aria-expanded="true"
                    aria-controls={`${id}list`}
                    aria-label={label}
                    aria-activedescendant={shown[current] ? `${id}${current}` : undefined}
                    aria-autocomplete="list"
                    autoFocus
                    autoComplete="off"
                    spellCheck={false}
                    placeholder={placeholder}
                    value={text}
                    onKeyDown={press}
                    onChange={(event) => {
                        setText(event.target.value);
                        setActive(0);
                        onText?.(event.target.value);
                    }}
                />
            </div>
            <div ref={list} id={`${id}list`} role="listbox" aria-label={label} className="picker-list" tabIndex={-1}>
                {shown.map((choice, index) => (
                    <Fragment key={choice.id}>
                        {choice.group && choice.group !== shown[index - 1]?.group && (
                            <p aria-hidden="true">{choice.group}</p>
                        )}
                        <div
                            id={`${id}${index}`}
                            role="option"
                            aria-selected={index === current}
                            onPointerMove={() => setActive(index)}
                            onClick={() => choose(choice)}
                        >
                            {choice.icon}
                            <span className="picker-text">{choice.label ?? choice.text}</span>
                            {choice.hint && <span className="picker-hint">{choice.hint}</span>}
                            {choice.chosen && <Check aria-label="chosen" />}
                        </div>
                    </Fragment>
                ))}
            </div>
            {status && (
                <p className="picker-empty" role="status">
                    {status}
                </p>
            )}
        </div>
    );
}

/** The first choices of each group next to each other, groups in the order of their first choice. */
const grouped = (choices: Choice[]): Choice[] =>
    [...Map.groupBy(choices, (each) => each.group).values()].flatMap((group) => group.slice(0, SHOWN_MAX));

/** A button that opens a picker below itself. */
export function PickerButton({
    children,
    className = "button",
    ...options
}: Omit<PickerOptions, "onDone"> & {
    children: ReactNode;
    className?: string;
}) {
    const [open, setOpen] = useState(false);
    const button = useRef<HTMLButtonElement>(null);
    const popup = useRef<HTMLDivElement>(null);
    const id = useId();
    return (
        <>
            <button
                ref={button}
                type="button"
                className={className}
                popoverTarget={id}
                aria-haspopup="listbox"
                aria-expanded={open}
                title={options.label}
            >
                {children}
                <ChevronDown className="faint" />
            </button>
            <div
                ref={popup}
                id={id}
                popover="auto"
                className="popup"
                onToggle={(event) => {
                    const opened = event.newState === "open";
                    if (opened) {
                        place(popup.current!, button.current!);
                    }
                    setOpen(opened);
                }}
            >
                {open && <Picker {...options} onDone={() => popup.current?.hidePopover()} />}
            </div>
        </>
    );
}

/** Puts the popup below the button, inside the window. */
function place(popup: HTMLElement, button: HTMLElement): void {
    const { left, bottom } = button.getBoundingClientRect();
    const width = popup.offsetWidth;
    popup.style.left = `${Math.max(8, Math.min(left, window.innerWidth - width - 8))}px`;
    popup.style.top = `${bottom + 4}px`;
}
