/** Requests to the server that served the page. They have its session, and update the state of the connection. */
import { HedgerowError, NoAnswer, received } from "hedgerow-client/http";
import * as http from "hedgerow-client/http";
import { lost, noteAnswer, setSignedOut } from "./connection";
import { parse } from "./json";
import { sessionHeader } from "./secret";

export { parse };

type RequestOptions = Omit<http.RequestOptions, "parse">;

function failed(path: string, error: unknown): never {
    if (error instanceof NoAnswer) {
        lost();
    } else if (error instanceof HedgerowError) {
        noteAnswer();
        if (error.status === 401 && path !== "/v1/session") {
            setSignedOut(true);
        }
    }
    throw error;
}

/** Sends a request and returns the response if its status is good. */
export async function send(method: string, path: string, options: RequestOptions = {}): Promise<Response> {
    const response = await http
        .send(method, path, { ...options, parse, headers: sessionHeader() })
        .catch((error: unknown) => failed(path, error));
    noteAnswer();
    return response;
}

/** The JSON of the response. */
export async function request<T>(method: string, path: string, options: RequestOptions = {}): Promise<T> {
    const response = await send(method, path, options);
    return received(response.text().then(parse<T>), options.signal).catch((error: unknown) => failed(path, error));
}
