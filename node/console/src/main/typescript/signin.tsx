/** Asks for an access token and exchanges it for a session. */
import { type FormEvent, useEffect, useRef, useState } from "react";
import { KeyRound } from "lucide-react";
import { Button, Failure } from "./base/parts";
import { Logo } from "./logo";
import { linkFailure, signIn } from "./session";

/**
 * @param again whether a session has ended: the page below keeps its state
 */
export function SignIn({ again = false }: { again?: boolean }) {
    const [error, setError] = useState(again ? null : linkFailure);
    const [busy, setBusy] = useState(false);
    const dialog = useRef<HTMLDialogElement>(null);

    useEffect(() => {
        if (!dialog.current!.open) {
            dialog.current!.showModal();
        }
    }, []);

    const submit = (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        setBusy(true);
        signIn({ token: String(new FormData(event.currentTarget).get("token")).trim() })
            .catch(setError)
            .finally(() => setBusy(false));
    };
    return (
        <dialog ref={dialog} className="signin" aria-labelledby="signin" onCancel={(event) => event.preventDefault()}>
            <form onSubmit={submit}>
                <Logo />
                <h1 id="signin">{again ? "Your session has ended" : "Sign in to Hedgerow"}</h1>
                <p>
                    {again ? "Nothing on this page is lost. " : ""}
                    Open the link that <code>hedgerow up</code> prints, or enter an access token. The administrator's is
                    in the file <code>token</code> of the data directory.
                </p>
                <label htmlFor="token">Access token</label>
                <input
                    id="token"
                    name="token"
                    type="password"
                    required
                    autoComplete="off"
                    placeholder="hg_…"
                    autoFocus
                />
                {error && <Failure error={error} />}
                <Button primary type="submit" disabled={busy}>
                    <KeyRound /> Sign in
                </Button>
            </form>
        </dialog>
    );
}
