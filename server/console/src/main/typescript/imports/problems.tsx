/** Rows that cannot be loaded as they are, and the decision that changes what happens to them. */
import { CircleAlert } from "lucide-react";
import type { RowProblem } from "hedgerow-client/api";
import { plural } from "../base/format";
import { Button } from "../base/parts";
import type { Choices } from "./run";

interface Decision {
    text: string;
    choice: Partial<Choices>;
}

/** What is wrong, what happens, and the other thing that can happen. */
function described({ kind, column, type, rows, created, examples }: RowProblem): [string, string, Decision?] {
    const some = `such as ${examples.join(", ")}`;
    switch (kind) {
        case "REPEATED_KEY":
            return [
                `${plural(rows, "row")} with the ${column} of another row, ${some}`,
                "If they differ, choose which one counts.",
            ];
        case "CREATED_NODE":
            return [
                `${plural(rows, "row")} with a ${column} that no ${type} has, ${some}`,
                created === 0
                    ? "The graph keeps the nodes that it has for them."
                    : `The import creates ${plural(created, `${type} node`)} with only a key.`,
                { text: "Leave these relationships out", choice: { missing: "SKIP" } },
            ];
        case "NO_NODE":
            return [
                `${plural(rows, "row")} with a ${column} that no ${type} has, ${some}`,
                "These relationships are left out.",
                { text: "Create the nodes", choice: { missing: "CREATE" } },
            ];
        case "NO_END":
        case "NO_KEY":
            return [`${plural(rows, "row")} without a usable value in ${column}, ${some}`, "They are left out."];
        case "NUMBERED_ROWS":
            return [
                "no columns identify the rows, so their numbers do",
                "A later release can only append rows, unless you choose a key.",
            ];
        case "NOT_FINITE":
            return [
                `${plural(rows, "row")} without a finite number in ${column}, ${some}`,
                "These values become null.",
            ];
        case "TRIMMED_KEY":
            return [`${plural(rows, "row")} with spaces around the key in ${column}, ${some}`, "They are removed."];
        case "POSSIBLE_REFERENCE":
            return [
                `${column} may refer to ${examples.join(" or ")}`,
                "It stays a property, unless you choose a reference below.",
            ];
        case "POSSIBLE_NODES":
            return [`the values of ${column.replace(",", " and ")} could be nodes`, "They stay properties."];
        case "DROPPED_EDGE":
            return [
                `the other reference deletes all ${plural(rows, `${type} relationship`)}`,
                "Rows that these files lack get no new one.",
            ];
        case "SHORT_ROW":
            return [`${plural(rows, "row")} with too few fields, ${some}`, "The missing ones are null."];
        case "UNCLEAR_DATE":
            return [
                `${column} has dates that can begin with the day or the month`,
                "It stays text, unless an import option decides.",
            ];
        case "ODD_NUMBER":
        case "ODD_DATE":
            return [
                `${column} looks like ${kind === "ODD_DATE" ? "dates" : "numbers"}, but has the value ${examples.join("")}`,
                "It stays text, unless you correct such values or read them as null.",
            ];
        case "NO_HEADER":
            return ["the first line looks like the others", "It is read as a row, unless an import option decides."];
        case "UNCLEAR_HEADER":
            return ["the first line can be a row", "It is read as the header, unless an import option decides."];
        case "BAD_ROW":
            return [`${plural(rows, "row")} cannot be read, ${some}`, "They are left out."];
        case "SEVERAL_LABELS":
            return [`${plural(rows, "node")} with several labels`, "The first is the type, and a property has all."];
        case "UNDIRECTED":
            return [
                `${plural(rows, "relationship")} without a direction`,
                "Each is stored once, from source to target.",
            ];
        case "MARKUP":
            return [`${plural(rows, "element")} with nested XML, ${some}`, "That XML is left out."];
        case "UNCLEAR_NUMBER":
            return [
                `${column} has values ${some}, whose decimal mark is unclear`,
                type === "String" ? "It stays text, unless you choose another type." : `The type ${type} decides.`,
            ];
        case "MIXED_CURRENCIES":
            return [
                `${column} has different currencies, or only some values have one, ${some}`,
                `Its type is ${type}.`,
            ];
    }
}

/** Makes the values of the offered columns nodes, in all files of their table. */
function accepted({ table, column, type }: RowProblem, { files }: Choices): Decision {
    const chosen = table.split(", ").map((file) => {
        const columns = { ...files[file]?.columns };
        column.split(",").forEach((each) => (columns[each] = { ...columns[each], refersTo: type }));
        return [file, { ...files[file], columns }] as const;
    });
    return {
        text: `Make ${type.replace(/[[\]]/g, "")} nodes`,
        choice: { files: { ...files, ...Object.fromEntries(chosen) } },
    };
}

export function Problems({
    problems,
    choices,
    choose,
}: {
    problems: RowProblem[];
    choices: Choices;
    choose: (choice: Partial<Choices>) => void;
}) {
    const { repeated } = choices;
    return (
        <div className="list import-problems">
            {problems.map((problem) => {
                const [what, result, other] = described(problem);
                const repeats = problem.kind === "REPEATED_KEY";
                const decision: Decision | undefined = repeats
                    ? repeated === "LAST"
                        ? { text: "Load the first row", choice: { repeated: "FIRST" } }
                        : { text: "Load the last row", choice: { repeated: "LAST" } }
                    : problem.kind === "POSSIBLE_NODES"
                      ? accepted(problem, choices)
                      : other;
                return (
                    <div key={`${problem.kind} ${problem.table} ${problem.column}`}>
                        <CircleAlert className="changed" />
                        <p>
                            <b>{problem.table}</b>: {what}.{" "}
                            <span className="muted">
                                {repeats && repeated ? `Of these, the ${repeated.toLowerCase()} row counts.` : result}
                            </span>
                        </p>
                        {decision && (
                            <Button small onClick={() => choose(decision.choice)}>
                                {decision.text}
                            </Button>
                        )}
                    </div>
                );
            })}
        </div>
    );
}

/** `1,060 rows of 3 files` */
export const size = (rows: number, files: number): string => `${plural(rows, "row")} of ${plural(files, "file")}`;
