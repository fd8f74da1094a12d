/**
 * An import of files. The server keeps what it has received for a while; this page keeps the files, and sends them again
 * to a server that does not have them.
 */
import type { FileChoice, ImportChoices, ImportProposal, LoadImport, LoadedImport, Problem } from "hedgerow-client/api";
import { HedgerowError, NoAnswer, newKey } from "hedgerow-client/http";
import { lineGroups } from "hedgerow-client/lines";
import { count } from "../base/format";
import { lost, noteAnswer, setSignedOut } from "../base/connection";
import { parse } from "../base/json";
import { request, send } from "../base/request";
import { sessionHeader } from "../base/secret";

/** What the user decides instead of the server. */
export type Choices = ImportChoices & { files: Record<string, FileChoice> };

export interface Progress {
    text: string;
    done: number;
    /** 0 if it is not known. */
    total: number;
    /** What the numbers belong to, if the text does not say that. */
    step?: string;
    detail?: string;
}

type OnProgress = (progress: Progress) => void;

/** Sends a file. Only this kind of request reports how much has arrived. */
function upload(path: string, file: File, onProgress: (bytes: number) => void, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
        const call = new XMLHttpRequest();
        signal.addEventListener("abort", () => call.abort(), { once: true });
        call.upload.onprogress = (event) => onProgress(event.loaded);
        call.onabort = () => reject(signal.reason as Error);
        call.onerror = () => {
            lost();
            reject(new NoAnswer());
        };
        call.onload = () => {
            noteAnswer();
            if (call.status === 200) {
                resolve();
                return;
            }
            setSignedOut(call.status === 401);
            reject(new HedgerowError(call.status, (call.response ?? {}) as Record<string, unknown>));
        };
        call.open("PUT", path);
        call.responseType = "json";
        call.setRequestHeader("Content-Type", "application/octet-stream");
        Object.entries(sessionHeader()).forEach(([name, value]) => call.setRequestHeader(name, value));
        call.send(file);
    });
}

/** The last event of a stream with progress. */
async function result<T>(
    response: Response,
    signal: AbortSignal,
    onProgress: (event: Progress & { unit: string }) => void,
): Promise<T> {
    let name = "";
    for await (const lines of lineGroups(response, signal)) {
        for (const line of lines) {
            name = /^event: (.*)/.exec(line)?.[1] ?? name;
            if (!line.startsWith("data: ")) {
                continue;
            }
            const data = parse<Problem & Progress & { unit: string }>(line.slice(6));
            if (name === "problem") {
                throw new HedgerowError(Number(data.status), data);
            }
            if (name === "progress") {
                onProgress(data);
            } else if (name) {
                return data as T;
            }
        }
    }
    throw new NoAnswer();
}

export class ImportRun {
    private readonly path = `/v1/imports/${newKey()}`;
    private isBegun = false;
    private isSent = false;

    private readonly query: string;

    /** The files of an import into an existing graph must go to its cell. */
    constructor(
        readonly files: File[],
        graph: string | undefined,
    ) {
        this.query = graph ? `?graph=${encodeURIComponent(graph)}` : "";
    }

    private async sendFiles(onProgress: OnProgress, signal: AbortSignal): Promise<void> {
        this.isBegun = true;
        const total = this.files.reduce((sum, file) => sum + file.size, 0);
        let before = 0;
        for (const file of this.files) {
            const text = `Sending ${file.name}`;
            onProgress({ text, done: before, total });
            await upload(
                `${this.path}/files/${encodeURIComponent(file.name)}${this.query}`,
                file,
                (bytes) => onProgress({ text, done: before + bytes, total }),
                signal,
            );
            before += file.size;
        }
        this.isSent = true;
    }

    /** Asks again after the files were sent, if the server does not have them. */
    private async withFiles<T>(work: () => Promise<T>, onProgress: OnProgress, signal: AbortSignal): Promise<T> {
        if (this.isSent) {
            try {
                return await work();
            } catch (error) {
                if (!(error instanceof HedgerowError && error.code === "not_found")) {
                    throw error;
                }
            }
        }
        await this.sendFiles(onProgress, signal);
        return work();
    }

    propose(choices: Choices, onProgress: OnProgress, signal: AbortSignal): Promise<ImportProposal> {
        return this.withFiles(
            async () => {
                onProgress({ text: "Reading the rows", done: 0, total: 0 });
                const response = await send("POST", `${this.path}/proposal${this.query}`, {
                    body: choices,
                    accept: "text/event-stream",
                    signal,
                });
                return result<ImportProposal>(response, signal, ({ unit, done, total }) =>
                    onProgress({ text: `Reading ${unit}`, done, total }),
                );
            },
            onProgress,
            signal,
        );
    }

    /** Loads or previews what the last proposal showed. A server without it makes it again first. */
    async load(
        choices: Choices,
        target: LoadImport,
        rows: number,
        onProgress: OnProgress,
        signal: AbortSignal,
    ): Promise<LoadedImport> {
        const names = this.files.map((file) => file.name).join(", ");
        const body = { ...target, message: `Import ${names}`.slice(0, 200) };
        const action = target.dryRun ? "Comparing" : "Loading";
        const load = async () => {
            onProgress({ text: `${action} the rows`, done: 0, total: rows });
            const response = await send("POST", `${this.path}/load${this.query}`, {
                body,
                accept: "text/event-stream",
                signal,
            });
            return result<LoadedImport>(response, signal, ({ done, total, unit, text }) =>
                onProgress({ text: action, done, total, step: unit, detail: `${count(done)} ${unit}, ${text}` }),
            );
        };
        try {
            return await load();
        } catch (error) {
            if (!(error instanceof HedgerowError && error.code === "not_found")) {
                throw error;
            }
        }
        await this.propose(choices, onProgress, signal);
        return load();
    }

    /** Cancels what the server does for the import, and deletes the files there. */
    async end(): Promise<void> {
        if (this.isBegun) {
            this.isBegun = false;
            this.isSent = false;
            await request("DELETE", this.path + this.query);
        }
    }
}
