/** The editor for Cypher. It loads after the page. */
import { useEffect, useRef } from "react";
import {
    acceptCompletion,
    autocompletion,
    closeBrackets,
    closeBracketsKeymap,
    closeCompletion,
    completionKeymap,
    moveCompletionSelection,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { bracketMatching } from "@codemirror/language";
import { type Diagnostic, linter } from "@codemirror/lint";
import { Compartment, EditorState, Prec } from "@codemirror/state";
import {
    EditorView,
    drawSelection,
    highlightActiveLine,
    highlightActiveLineGutter,
    keymap,
    lineNumbers,
    placeholder,
} from "@codemirror/view";
import type { QueryCheck, Schema } from "hedgerow-client/api";
import { completion } from "./completion";
import { colours, cypher } from "./cypher";

const CHECK_MS = 250;

export interface EditorOptions {
    text: string;
    schema: Schema | undefined;
    onChange: (text: string) => void;
    onRun: () => void;
    /** Asks the server for problems in the text. */
    check: (text: string) => Promise<QueryCheck | null>;
}

const diagnostics = (length: number, found: QueryCheck | null): Diagnostic[] =>
    (found?.problems ?? []).map(({ start, end, message }) => ({
        from: Math.min(start, length),
        to: Math.min(Math.max(end, start), length),
        severity: "error",
        message,
    }));

/** Accepts the selected completion, or else the first. */
const complete = (view: EditorView): boolean =>
    acceptCompletion(view) || (moveCompletionSelection(true)(view) && acceptCompletion(view));

/** The nonce of the page, with which the policy accepts the styles of the editor. */
const nonce = () => document.querySelector<HTMLMetaElement>("meta[property=csp-nonce]")?.content ?? "";

export default function Editor(options: EditorOptions) {
    const parent = useRef<HTMLDivElement>(null);
    const view = useRef<EditorView>(null);
    const language = useRef(new Compartment());
    const latest = useRef(options);
    latest.current = options;

    useEffect(() => {
        const run = {
            key: "Mod-Enter",
            run: (own: EditorView) => (closeCompletion(own), latest.current.onRun(), true),
        };
        const created = new EditorView({
            parent: parent.current!,
            state: EditorState.create({
                doc: latest.current.text,
                extensions: [
                    EditorView.cspNonce.of(nonce()),
                    Prec.highest(keymap.of([run])),
                    // Tab accepts a completion, and else moves the focus as everywhere
                    keymap.of([{ key: "Tab", run: complete }]),
                    keymap.of([...closeBracketsKeymap, ...completionKeymap, ...historyKeymap, ...defaultKeymap]),
                    lineNumbers(),
                    highlightActiveLine(),
                    highlightActiveLineGutter(),
                    drawSelection(),
                    history(),
                    bracketMatching(),
                    closeBrackets(),
                    EditorView.lineWrapping,
                    colours,
                    placeholder("MATCH (n) RETURN n LIMIT 25"),
                    // Enter must end the line, unless an arrow key has selected a completion
                    autocompletion({
                        selectOnOpen: false,
                        override: [completion(() => latest.current.schema)],
                        icons: false,
                    }),
                    language.current.of(cypher(latest.current.schema)),
                    linter(
                        async ({ state }) =>
                            diagnostics(state.doc.length, await latest.current.check(state.doc.toString())),
                        { delay: CHECK_MS },
                    ),
                    EditorView.contentAttributes.of({ "aria-label": "Query", spellcheck: "false" }),
                    EditorView.updateListener.of((update) => {
                        if (update.docChanged) {
                            latest.current.onChange(update.state.doc.toString());
                        }
                    }),
                ],
            }),
        });
        created.focus();
        view.current = created;
        return () => created.destroy();
    }, []);

    useEffect(() => {
        view.current?.dispatch({ effects: language.current.reconfigure(cypher(options.schema)) });
    }, [options.schema]);

    useEffect(() => {
        const shown = view.current!;
        if (shown.state.doc.toString() !== options.text) {
            shown.dispatch({ changes: { from: 0, to: shown.state.doc.length, insert: options.text } });
        }
    }, [options.text]);

    return <div ref={parent} className="editor" />;
}
