/** Colours of Cypher. Labels have the colour of their type, as in tables and drawings. */
import { HighlightStyle, StreamLanguage, type StringStream, syntaxHighlighting } from "@codemirror/language";
import { Tag, tags } from "@lezer/highlight";
import type { Schema } from "hedgerow-client/api";
import { HUES, hue } from "../base/values";

export const KEYWORDS = (
    "ALL AND ANY AS ASC ASCENDING BY CALL CASE CONTAINS CREATE DELETE DESC DESCENDING DETACH DISTINCT ELSE END " +
    "ENDS EXISTS EXPLAIN FALSE FOREACH IN IS LIMIT MATCH MERGE NONE NOT NULL ON OPTIONAL OR ORDER PROFILE " +
    "REMOVE RETURN SET SHORTEST SINGLE SKIP STARTS THEN TRUE UNION UNWIND WHEN WHERE WITH XOR YIELD"
).split(" ");

const known = new Set(KEYWORDS);

interface State {
    /** The character that ends the text or comment that the line before began. */
    open: string;
    /** The number of open braces: a colon in a map is followed by a value, not by a label. */
    braces: number;
    afterColon: boolean;
    /** Whether the next label is that of a relationship. */
    inBrackets: boolean;
}

const hueTags = Object.fromEntries(HUES.map((name) => [name, Tag.define()]));

function continued(stream: StringStream, state: State): string {
    const end = stream.string.indexOf(state.open, stream.pos);
    const kind = state.open === "*/" ? "comment" : "string";
    if (end < 0) {
        stream.skipToEnd();
    } else {
        stream.pos = end + state.open.length;
        state.open = "";
    }
    return kind;
}

function token(stream: StringStream, state: State, schema: Schema | undefined): string | null {
    if (state.open) {
        return continued(stream, state);
    }
    if (stream.eatSpace()) {
        return null;
    }
    if (stream.match("//")) {
        stream.skipToEnd();
        return "comment";
    }
    if (stream.match("/*")) {
        state.open = "*/";
        return continued(stream, state);
    }
    if (stream.match(/^'(\\.|[^'\\])*'?|^"(\\.|[^"\\])*"?/)) {
        return "string";
    }
    if (stream.match(/^\d[\w.]*(?<!\.)/)) {
        return "number";
    }
    if (stream.match(/^\$\w+/)) {
        return "variableName.special";
    }
    const word = stream.match(/^`[^`]*`?|^[A-Za-z_]\w*/) as RegExpMatchArray | null;
    if (word) {
        return wordToken(word[0]!, stream, state, schema);
    }
    const character = stream.next();
    state.afterColon = (character === ":" && state.braces === 0) || (state.afterColon && /[|&!]/.test(character ?? ""));
    if (character === "{" || character === "}") {
        state.braces = Math.max(0, state.braces + (character === "{" ? 1 : -1));
    } else if (character === "[" || character === "]") {
        state.inBrackets = character === "[";
    }
    return null;
}

function wordToken(word: string, stream: StringStream, state: State, schema: Schema | undefined): string | null {
    if (state.afterColon) {
        state.afterColon = false;
        return state.inBrackets ? "typeName" : hue(schema, word.replaceAll("`", ""));
    }
    const property = stream.string[stream.start - 1] === ".";
    if (!property && known.has(word.toUpperCase())) {
        return "keyword";
    }
    return !property && stream.peek() === "(" ? "function" : null;
}

export const cypher = (schema: Schema | undefined) =>
    StreamLanguage.define<State>({
        startState: () => ({ open: "", braces: 0, afterColon: false, inBrackets: false }),
        token: (stream, state) => token(stream, state, schema),
        tokenTable: { ...hueTags, function: tags.function(tags.variableName) },
        languageData: { commentTokens: { line: "//" }, closeBrackets: { brackets: ["(", "[", "{", "'", '"', "`"] } },
    });

export const colours = syntaxHighlighting(
    HighlightStyle.define([
        { tag: tags.keyword, class: "c-keyword" },
        { tag: [tags.string, tags.number], class: "c-value" },
        { tag: tags.comment, class: "c-comment" },
        { tag: tags.typeName, class: "c-edge" },
        { tag: tags.function(tags.variableName), class: "c-function" },
        { tag: tags.special(tags.variableName), class: "c-value" },
        ...HUES.map((name) => ({ tag: hueTags[name]!, class: `c-type ${name}` })),
    ]),
);
