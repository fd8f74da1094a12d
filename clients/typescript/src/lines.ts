import { received } from "./http.js";

/** The complete lines of a response, in groups as they arrive. Leaving the loop closes the response. */
export async function* lineGroups(response: Response, signal?: AbortSignal): AsyncGenerator<string[]> {
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    try {
        for (let next; !(next = await received(reader.read(), signal)).done;) {
            const lines = next.value.split("\n");
            lines[0] = rest + lines[0];
            rest = lines.pop()!;
            if (lines.length > 0) {
                yield lines;
            }
        }
    } finally {
        await reader.cancel().catch(() => undefined);
    }
}
