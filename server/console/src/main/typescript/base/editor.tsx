/** The field for every value that the user types: in cells, corrections, conflicts and parameters. */
import { type ChangeEvent, type KeyboardEvent, useId, useState } from "react";
import { type Field, choices, isNumber, isStructure, problem } from "./input";

interface EditorOptions {
    label: string;
    field: Field;
    typed: string;
    onChange: (typed: string) => void;
    /** Gets all keys but Shift Enter, which begins a new line. */
    onKey?: (event: KeyboardEvent<HTMLInputElement | HTMLTextAreaElement>) => void;
    onBlur?: () => void;
    autoFocus?: boolean;
    placeholder?: string;
}

/** It says why the text is no value of its type. Whoever sends the value asks {@link problem} too. */
export function ValueEditor({ label, field, typed, onChange, onKey, onBlur, autoFocus, placeholder }: EditorOptions) {
    const id = useId();
    // a browser reports every line break as a line feed
    const [lineBreak] = useState(typed.includes("\r\n") ? "\r\n" : "\n");
    const wrong = problem(field, typed);
    const few = choices(field.type);
    // an input would drop line breaks, also pasted ones
    const hasLines = isStructure(field.type) || field.type === "String" || field.type === "Any";
    const options = {
        "aria-label": label,
        "aria-invalid": wrong !== undefined,
        "aria-describedby": wrong && `${id}problem`,
        title: field.type + (hasLines ? "; Shift Enter begins a new line" : ""),
        value: typed,
        autoFocus,
        placeholder,
        spellCheck: false,
        autoComplete: "off",
        onBlur,
        onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) =>
            onChange(target.value.replaceAll("\n", lineBreak)),
        onKeyDown: (event: KeyboardEvent<HTMLInputElement | HTMLTextAreaElement>) => {
            const isEnter = event.key === "Enter";
            if (event.nativeEvent.isComposing || (isEnter && event.shiftKey && hasLines)) {
                return;
            }
            if (isEnter) {
                event.preventDefault();
            }
            onKey?.(event);
        },
    };
    return (
        <span className="value-editor">
            {hasLines ? (
                <textarea
                    {...options}
                    rows={typed.split("\n").length}
                    // unlike an input, it would put the caret before its text
                    onFocus={({ target }) => autoFocus && target.setSelectionRange(typed.length, typed.length)}
                />
            ) : (
                <input {...options} list={few && id} inputMode={isNumber(field.type) ? "decimal" : "text"} />
            )}
            {few && (
                <datalist id={id}>
                    {few.map((each) => (
                        <option key={each}>{each}</option>
                    ))}
                </datalist>
            )}
            {wrong && <small id={`${id}problem`}>{wrong}</small>}
        </span>
    );
}
