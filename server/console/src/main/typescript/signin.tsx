/** Offers the ways to sign in that the tenant has: its identity provider, a password, an access token. */
import { type FormEvent, useEffect, useRef, useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { KeyRound, LogIn } from "lucide-react";
import type { SignInOptions } from "hedgerow-client/api";
import { get } from "./base/data";
import { Button, Failure } from "./base/parts";
import { Logo } from "./logo";
import { leaveFor, linkFailure, signIn } from "./session";

/**
 * @param again whether a session has ended: the page below keeps its state
 */
export function SignIn({ again = false }: { again?: boolean }) {
    const [error, setError] = useState(again ? null : linkFailure);
    const [busy, setBusy] = useState(false);
    const dialog = useRef<HTMLDialogElement>(null);

    const tenant = new URLSearchParams(location.search).get("tenant");
    const query = tenant ? `?tenant=${encodeURIComponent(tenant)}` : "";
    const options = useQuery({
        queryKey: ["sign-in"],
        queryFn: ({ signal }) => get<SignInOptions>(`/v1/sign-in${query}`, signal),
    }).data;
    const [user, setUser] = useState("");

    useEffect(() => {
        if (!dialog.current!.open) {
            dialog.current!.showModal();
        }
    }, []);

    const userField = useRef<HTMLInputElement>(null);
    const hasPasswords = options?.passwords === true;
    useEffect(() => {
        // the field arrives after the dialog has opened, and must not take the focus from someone who types
        if (hasPasswords && !dialog.current!.querySelector<HTMLInputElement>("#token")!.value) {
            userField.current!.focus();
        }
    }, [hasPasswords]);
    /** After an ended session the provider gets its own tab, because leaving this page would lose its state. */
    const visit = (url: string) => (again ? void window.open(url, "_blank", "noopener") : leaveFor(url));

    const submit = (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        setBusy(true);
        const secret = String(new FormData(event.currentTarget).get("token"));
        signIn(user ? { user: (tenant ? `${tenant}/` : "") + user.trim(), password: secret } : { token: secret.trim() })
            .catch(setError)
            .finally(() => setBusy(false));
    };
    return (
        <dialog ref={dialog} className="signin" aria-labelledby="signin" onCancel={(event) => event.preventDefault()}>
            <form onSubmit={submit}>
                <Logo />
                <h1 id="signin">{again ? "Your session has ended" : "Sign in to Hedgerow"}</h1>
                {options?.provider && (
                    <Button primary onClick={() => visit(`${options.provider!.publicUrl}/sign-in/oidc${query}`)}>
                        <LogIn /> Continue with {new URL(options.provider.issuer).hostname}
                    </Button>
                )}
                <p>
                    {again ? "Nothing on this page is lost if the same user signs in. " : ""}
                    {hasPasswords ? (
                        "Enter your user name and password, or only an access token."
                    ) : (
                        <>
                            Open the link that <code>hedgerow up</code> prints, or enter an access token. The
                            administrator's is in the file <code>token</code> of the data directory.
                        </>
                    )}
                </p>
                {options?.passwords && (
                    <>
                        <label htmlFor="user">User name</label>
                        <input
                            ref={userField}
                            id="user"
                            autoComplete="username"
                            value={user}
                            onChange={(event) => setUser(event.target.value)}
                        />
                    </>
                )}
                <label htmlFor="token">{options?.passwords ? "Password, or an access token" : "Access token"}</label>
                <input
                    id="token"
                    name="token"
                    type="password"
                    required
                    autoComplete={user ? "current-password" : "off"}
                    placeholder={options?.passwords ? "" : "hg_…"}
                    autoFocus
                />
                {error && <Failure error={error} />}
                <Button primary={!options?.provider} type="submit" disabled={busy}>
                    <KeyRound /> Sign in
                </Button>
            </form>
        </dialog>
    );
}
