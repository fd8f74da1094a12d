/** Texts that other people and their agents have written, with their line breaks and no hidden characters. */
import { Fragment } from "react";

/** The escapes of a `ChangeView`. A backslash is doubled there, so `\\n` is a backslash and an n. */
const ESCAPE = /(\\u\{D\}\\n|\\[\\nt]|\\u\{[0-9A-F]+\})/;
const INVISIBLE = /[\\\p{C}\p{Zl}\p{Zp}]/gu;
const SHORT: Record<string, string> = { "\\": "\\\\", "\n": "\\n", "\t": "\\t" };

const isBreak = (part: string): boolean => part === "\\n" || part === "\\u{D}\\n";

/** Plain pieces at even positions, and one escape at each odd one. */
const pieces = (escapedText: string): string[] => escapedText.split(ESCAPE);

/** A value with the escapes that the server gives the texts of a change. */
export const escaped = (text: string): string =>
    text.replace(INVISIBLE, (found) => SHORT[found] ?? `\\u{${found.codePointAt(0)!.toString(16).toUpperCase()}}`);

export const hasLines = (escapedText: string): boolean => pieces(escapedText).some(isBreak);

/** The beginning of a text, with whole escapes. The limit of lines keeps empty ones from filling the page. */
export function beginning(escapedText: string, characters: number, lines: number): string {
    let kept = "";
    let breaks = 0;
    for (const [index, piece] of pieces(escapedText).entries()) {
        breaks += Number(isBreak(piece));
        if (breaks >= lines || kept.length + piece.length > characters) {
            return index % 2 === 0 ? kept + piece.slice(0, characters - kept.length) : kept;
        }
        kept += piece;
    }
    return kept;
}

const RIGHT_TO_LEFT = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}\p{sc=Adlam}]/gu;

/** By most of its letters. A browser goes by the first, and turns an English sentence that begins with an Arabic name. */
const direction = (text: string): "ltr" | "rtl" =>
    2 * (text.match(RIGHT_TO_LEFT)?.length ?? 0) > (text.match(/\p{L}/gu)?.length ?? 0) ? "rtl" : "ltr";

/**
 * @param of with the escapes of the server
 * @param inline whether it stays on one line, as a caption does
 */
export function Text({ of, inline = false }: { of: string; inline?: boolean }) {
    const all = pieces(of);
    return (
        <bdi className={inline ? undefined : "text"} dir={direction(of)}>
            {all.map((piece, index) =>
                index % 2 === 0 || piece === "\\\\" ? (
                    <Fragment key={index}>{index % 2 === 0 ? piece : "\\"}</Fragment>
                ) : !isBreak(piece) ? (
                    <span key={index} className="escape">
                        {piece === "\\t" && !inline ? "\t" : piece}
                    </span>
                ) : inline ? (
                    <span key={index} className="escape">
                        ↵
                    </span>
                ) : (
                    <span key={index} className={index === all.length - 2 && !all.at(-1) ? "break last" : "break"}>
                        {"\n"}
                    </span>
                ),
            )}
        </bdi>
    );
}
