/** Completes labels, relationship types, properties, variables, functions and keywords. */
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import type { EdgeType, NodeType, Schema } from "hedgerow-client/api";
import { count } from "../base/format";
import { KEYWORDS } from "./cypher";
import { name } from "./names";

/** `QueryCheckTest` compares this list with the functions of the server. */
export const FUNCTIONS = (
    "abs avg ceil coalesce collect count date datetime duration elementId endNode exp floor head keys labels " +
    "last left length log max min nodes percentileCont properties rand range relationships replace reverse " +
    "right round sign size split sqrt startNode stDev substring sum tail toBoolean toFloat toInteger toLower " +
    "toString toUpper trim type valueType"
).split(" ");

const cypherName = (type: NodeType | EdgeType): string => ("from" in type ? type.relationshipType : type.name);

/** The types that the variables of the query have, as far as its patterns name them. */
function typesOf(schema: Schema, text: string, variable: string): (NodeType | EdgeType)[] {
    const found: (NodeType | EdgeType)[] = [];
    for (const [, bracket, named, types] of text.matchAll(/([([])\s*(\w+)\s*:\s*([\w`|&:]+)/g)) {
        if (named === variable) {
            const names = types!.replaceAll("`", "").split(/[|&:]/);
            const all: (NodeType | EdgeType)[] = bracket === "(" ? schema.nodes : schema.edges;
            found.push(...all.filter((each) => names.includes(cypherName(each))));
        }
    }
    return found;
}

function propertyOptions(schema: Schema, types: (NodeType | EdgeType)[]): Completion[] {
    const options = new Map<string, Completion>();
    for (const type of types.length > 0 ? types : [...schema.nodes, ...schema.edges]) {
        for (const each of type.properties) {
            options.set(each.name, {
                label: each.name,
                apply: name(each.name),
                detail: each.type + (each.nullable ? "?" : ""),
                info: each.description ?? `${type.name}.${each.name}`,
                type: "property",
                boost: types.length > 0 ? 2 : 0,
            });
        }
    }
    return [...options.values()];
}

function typeOptions(schema: Schema, types: (NodeType | EdgeType)[]): Completion[] {
    const pairs = new Map<string, (NodeType | EdgeType)[]>();
    types.forEach((type) => pairs.set(cypherName(type), [...(pairs.get(cypherName(type)) ?? []), type]));
    return [...pairs].map(([label, all]) => {
        const type = all[0]!;
        const { counts } = schema;
        return {
            label,
            apply: name(label),
            detail: counts ? count(all.reduce((sum, each) => sum + (counts[each.name] ?? 0), 0)) : "",
            type: "class",
            ...(type.description ? { info: type.description } : {}),
        };
    });
}

const keywords: Completion[] = KEYWORDS.map((label) => ({ label, type: "keyword" }));
const functions: Completion[] = FUNCTIONS.map((label) => ({ label, apply: `${label}(`, type: "function" }));

export const completion =
    (schema: () => Schema | undefined) =>
    (context: CompletionContext): CompletionResult | null => {
        const known = schema();
        const before = context.state.sliceDoc(0, context.pos);
        const text = context.state.doc.toString();
        const result = (typed: string, options: Completion[]): CompletionResult => ({
            from: context.pos - typed.length,
            options,
            validFor: /^\w*$/,
        });
        const property = /(\w+)\.(\w*)$/.exec(before);
        if (known && property && !/^\d/.test(property[1]!)) {
            return result(property[2]!, propertyOptions(known, typesOf(known, text, property[1]!)));
        }
        const label = /([([])[^()[\]{}]*[:|&]\s*(\w*)$/.exec(before);
        if (known && label) {
            return result(label[2]!, typeOptions(known, label[1] === "(" ? known.nodes : known.edges));
        }
        const inMap = /[([]\s*(\w*)\s*:\s*([\w`|&]+)\s*\{(?:[^{}]*,)?\s*(\w*)$/.exec(before);
        if (known && inMap) {
            const names = inMap[2]!.split(/[|&]/);
            const types = [...known.nodes, ...known.edges].filter((each) => names.includes(cypherName(each)));
            return result(inMap[3]!, propertyOptions(known, types));
        }
        const word = /[A-Za-z_]\w*$/.exec(before)?.[0] ?? "";
        if (word === "" && !context.explicit) {
            return null;
        }
        const variables = new Set(
            [...text.matchAll(/[([]\s*([a-z_]\w*)|\bAS\s+(\w+)/gi)].map((each) => each[1] ?? each[2]!),
        );
        variables.delete(word);
        return result(word, [
            ...[...variables].map((each): Completion => ({ label: each, type: "variable", boost: 1 })),
            ...keywords,
            ...functions,
        ]);
    };
