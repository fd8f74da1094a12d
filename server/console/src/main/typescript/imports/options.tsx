/** The options of an import that apply to all its files. An empty one is not sent, so the dataset's choice applies. */
import type { Choices } from "./run";

const items = (text: string): string[] => text.split(",").map((each) => each.trim());

export function Options({
    choices,
    takesKeys,
    hasTables,
    onChange,
}: {
    choices: Choices;
    takesKeys: boolean;
    hasTables: boolean;
    onChange: (choices: Choices) => void;
}) {
    const set = (name: keyof Choices, value: unknown) =>
        JSON.stringify(value) !== JSON.stringify(choices[name]) && onChange({ ...choices, [name]: value });
    const field = (name: keyof Choices, label: string, example: string, parse: (text: string) => unknown) => (
        <label key={name === "dataset" ? choices.dataset : name}>
            {" "}
            {label}{" "}
            <input
                {...(name === "dataset" && { defaultValue: choices.dataset })}
                placeholder={example}
                spellCheck={false}
                onBlur={({ target: { value } }) => set(name, value.trim() ? parse(value.trim()) : undefined)}
                onKeyDown={(event) => event.key === "Enter" && event.currentTarget.blur()}
            />
        </label>
    );
    const keys = (text: string) => Object.fromEntries(items(text).map((each) => [...each.split(/=(.*)/), ""]));
    return (
        <p>
            {field("dataset", "Dataset", "default", String)}
            {takesKeys && field("by", "Keys", "Label=property, …", keys)}
            {hasTables && field("nulls", "Words for null", "word, …", items)}
            {hasTables && (
                <select
                    aria-label="Decimal mark"
                    onChange={(event) => set("decimalMark", event.target.value || undefined)}
                >
                    <option value="">Detect the decimal mark</option>
                    <option value="POINT">Decimal point</option>
                    <option value="COMMA">Decimal comma</option>
                </select>
            )}
        </p>
    );
}
