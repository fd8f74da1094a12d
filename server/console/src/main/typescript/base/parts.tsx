/** Small parts that all views use. */
import { type ButtonHTMLAttributes, type MouseEvent, type ReactNode, useEffect, useState } from "react";
import { Check, CircleAlert, Copy, EyeOff } from "lucide-react";
import { HedgerowError, NoAnswer } from "hedgerow-client/http";
import { ago, moment } from "./format";
import { type Place, address, go } from "./place";

/** A link to a place of the console. New tabs and copied addresses work as usual. */
export function Link({
    to,
    children,
    ...rest
}: {
    to: Place;
    children: ReactNode;
    className?: string;
    title?: string;
    "aria-current"?: "page" | undefined;
    "data-row"?: boolean;
    "aria-label"?: string;
}) {
    const follow = (event: MouseEvent) => {
        if (event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey) {
            event.preventDefault();
            go(to);
        }
    };
    return (
        <a href={address(to)} onClick={follow} {...rest}>
            {children}
        </a>
    );
}

type ButtonOptions = ButtonHTMLAttributes<HTMLButtonElement> & { primary?: boolean; small?: boolean };

export function Button({ primary, small, className, ...rest }: ButtonOptions) {
    const names = ["button", primary && "primary", small && "small", className].filter(Boolean).join(" ");
    return <button type="button" className={names} {...rest} />;
}

/** Discards the second half of a double click, which was aimed at what was there before. For the capture phase. */
export function dropSecondClick(event: MouseEvent): void {
    if (event.detail > 1) {
        event.preventDefault();
        event.stopPropagation();
    }
}

export type Tone = "good" | "bad" | "warn" | "info" | "plain";

export const Chip = ({ tone = "plain", children, title }: { tone?: Tone; children: ReactNode; title?: string }) => (
    <span className={`chip ${tone}`} title={title}>
        {children}
    </span>
);

/** A type of nodes with its colour. */
export const TypeName = ({ hue, children }: { hue: string; children: ReactNode }) => (
    <span className={`type ${hue}`}>{children}</span>
);

export function Time({ of }: { of: string }) {
    return (
        <time dateTime={of} title={moment(of)}>
            {ago(of)}
        </time>
    );
}

/** Copies a text, and confirms it at the same place. */
export function CopyButton({
    text,
    children,
    small = true,
}: {
    text: () => string;
    children: ReactNode;
    small?: boolean;
}) {
    const [copied, setCopied] = useState(false);
    useEffect(() => {
        const timer = copied ? setTimeout(() => setCopied(false), 1600) : undefined;
        return () => clearTimeout(timer);
    }, [copied]);
    return (
        <Button small={small} onClick={() => void navigator.clipboard.writeText(text()).then(() => setCopied(true))}>
            {copied ? <Check /> : <Copy />}
            <span aria-live="polite">{copied ? "Copied" : children}</span>
        </Button>
    );
}

/** A command for a terminal. */
export function Command({ children }: { children: string }) {
    return (
        <div className="command">
            <code>{children}</code>
            <CopyButton text={() => children}>Copy</CopyButton>
        </div>
    );
}

/** Shows the content only if it is still needed after a moment, so that fast answers cause no flicker. */
export function Later({ children }: { children: ReactNode }) {
    const [due, setDue] = useState(false);
    useEffect(() => {
        const timer = setTimeout(() => setDue(true), 150);
        return () => clearTimeout(timer);
    }, []);
    return due ? children : null;
}

/** Grey lines in place of data that is on its way. */
export const Placeholder = ({ lines = 4 }: { lines?: number }) => (
    <Later>
        <div className="placeholder" role="status" aria-label="Loading">
            {Array.from({ length: lines }, (_, line) => (
                <span key={line} />
            ))}
        </div>
    </Later>
);

/** The sentence of the server about a failure, and what can be done about it. */
type FailureOptions = { error: Error; place?: ReactNode; retry?: () => void; children?: ReactNode };

export function Failure({ error, retry, place, children }: FailureOptions) {
    const violations = error instanceof HedgerowError ? error.violations : [];
    const details = violations.filter((each) => !error.message.includes(each.problem));
    // a part that would show hidden properties is withheld, and nothing has gone wrong
    const isMasked = error instanceof HedgerowError && error.context.masked === true;
    return (
        <div className={isMasked ? "failure withheld" : "failure"} role="alert">
            {isMasked ? <EyeOff /> : <CircleAlert />}
            <div>
                <p>
                    {place}
                    {error.message}
                </p>
                {details.length > 0 && (
                    <ul>
                        {details.map((each, index) => (
                            <li key={index}>
                                <code>{each.place}</code> {each.problem}
                                {each.fix && ` (${each.fix})`}
                            </li>
                        ))}
                    </ul>
                )}
                {children}
                {retry && !isMasked && !(error instanceof NoAnswer) && (
                    <Button small onClick={retry}>
                        Try again
                    </Button>
                )}
            </div>
        </div>
    );
}

/** A sign-in or a wait ends these failures, so they say nothing about the data. */
const isTransient = (error: Error): boolean =>
    !(error instanceof HedgerowError) || [401, 408, 429].includes(error.status) || error.status > 501;

/** Shows the state of a request: its data, a placeholder, or the reason why there is none, or none any more. */
export function Loaded<T>({
    of,
    lines,
    children,
}: {
    of: { data: T | undefined; error: Error | null; refetch: () => unknown };
    lines?: number;
    children: (data: T) => ReactNode;
}) {
    if (of.data !== undefined && (!of.error || isTransient(of.error))) {
        return children(of.data);
    }
    return of.error ? <Failure error={of.error} retry={() => void of.refetch()} /> : <Placeholder lines={lines ?? 4} />;
}

/** The button for the next page of a list. */
export const More = ({
    of,
    children,
}: {
    of: { hasNextPage: boolean; isFetchingNextPage: boolean; fetchNextPage: () => unknown };
    children: ReactNode;
}) =>
    of.hasNextPage && (
        <Button disabled={of.isFetchingNextPage} onClick={() => void of.fetchNextPage()}>
            {children}
        </Button>
    );

/** One of a few exclusive options. */
export function Segments<T extends string>({
    label,
    value,
    options,
    onChange,
}: {
    label: string;
    value: T;
    options: { value: T; icon: ReactNode; text: string }[];
    onChange: (value: T) => void;
}) {
    return (
        <div className="segments" role="group" aria-label={label}>
            {options.map((each) => (
                <button
                    key={each.value}
                    type="button"
                    aria-pressed={each.value === value}
                    onClick={() => onChange(each.value)}
                >
                    {each.icon}
                    <span>{each.text}</span>
                </button>
            ))}
        </div>
    );
}
