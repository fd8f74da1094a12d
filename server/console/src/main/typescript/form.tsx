/**
 * Forms and confirmations in dialogs. Each sends once at a time, keeps what was typed after a refusal, and begins anew
 * when it is opened again.
 */
import {
    type FormEvent,
    type InputHTMLAttributes,
    type ReactElement,
    type ReactNode,
    isValidElement,
    useId,
    useState,
} from "react";
import { STAY, useAction } from "./base/action";
import { Button, Later } from "./base/parts";
import { Dialog } from "./dialog";

export interface FormOptions {
    title: string;
    /** The text of the button that sends it. */
    submit: string;
    className?: string;
    disabled?: boolean;
    /** Whether submitting destroys something. The content must say what. */
    destructive?: boolean;
    /** Further buttons that send it. The name of the pressed one is in the data. */
    buttons?: ReactNode;
    /** The dialog closes after it, unless it returns `STAY`, or an element that takes the place of the form. */
    onSubmit: (form: FormData) => Promise<unknown>;
    children?: ReactNode;
}

export function FormDialog({
    title,
    submit,
    className = "",
    disabled = false,
    destructive = false,
    buttons,
    onSubmit,
    onClose,
    children,
}: FormOptions & { onClose: () => void }) {
    const { busy, status, run } = useAction();
    const [result, setResult] = useState<ReactElement>();
    const send = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget, (event.nativeEvent as SubmitEvent).submitter);
        let outcome: unknown;
        const isDone = await run(async () => {
            outcome = await onSubmit(form);
            setResult(isValidElement(outcome) ? outcome : undefined);
            return outcome;
        });
        if (isDone && outcome !== STAY && !isValidElement(outcome)) {
            onClose();
        }
    };
    return (
        <Dialog label={title} className={`form-dialog ${className}`} holds={busy || !!result} onClose={onClose}>
            {result ? (
                <form key="result" method="dialog">
                    {result}
                    <div className="row answers">
                        <Button primary type="submit">
                            Done
                        </Button>
                    </div>
                </form>
            ) : (
                <form onSubmit={(event) => void send(event)}>
                    <h2>{title}</h2>
                    {children}
                    {status}
                    <div className="row answers">
                        <Button
                            primary
                            type="submit"
                            className={destructive ? "danger" : ""}
                            disabled={busy || disabled}
                        >
                            {submit}
                        </Button>
                        {buttons}
                        <Button data-focus={destructive || undefined} onClick={onClose}>
                            {busy ? "Close" : "Cancel"}
                        </Button>
                        {busy && (
                            <Later>
                                <span className="muted" role="status">
                                    Working …
                                </span>
                            </Later>
                        )}
                    </div>
                </form>
            )}
        </Dialog>
    );
}

interface OpenerOptions {
    /** The content of the button. */
    label: ReactNode;
    /** Its accessible name, if the label does not say what it is for. */
    name?: string;
    small?: boolean;
}

/** A button that opens a dialog, whose state ends with it. */
export function DialogButton({
    label,
    name,
    small = false,
    children,
}: OpenerOptions & { children: (onClose: () => void) => ReactNode }) {
    const [open, setOpen] = useState(false);
    return (
        <>
            <Button small={small} aria-label={name} onClick={() => setOpen(true)}>
                {label}
            </Button>
            {open && children(() => setOpen(false))}
        </>
    );
}

export const FormButton = ({ label, name, small, ...form }: OpenerOptions & FormOptions) => (
    <DialogButton {...{ label, name, small }}>{(onClose) => <FormDialog {...form} onClose={onClose} />}</DialogButton>
);

/** A button that asks before it destroys something. Its content names what will be lost. */
export const Confirm = (options: OpenerOptions & FormOptions & { children: ReactNode }) => (
    <FormButton small destructive {...options} />
);

export function Field({ label, ...input }: InputHTMLAttributes<HTMLInputElement> & { label: ReactNode }) {
    const id = useId();
    return (
        <>
            <label htmlFor={id}>{label}</label>
            <input id={id} autoComplete="off" {...input} />
        </>
    );
}

/** Radio buttons, or checkboxes if `many` can be chosen. The first is chosen at the beginning. */
export const Choices = ({
    label,
    name,
    values,
    many = false,
}: {
    label: string;
    name: string;
    values: string[];
    many?: boolean;
}) => (
    <fieldset className="choices">
        <legend>{label}</legend>
        {values.map((value, index) => (
            <label key={value}>
                <input type={many ? "checkbox" : "radio"} name={name} value={value} defaultChecked={index === 0} />
                {value}
            </label>
        ))}
    </fieldset>
);

/** The text of a field without surrounding spaces; undefined if there is none. */
export const typed = (form: FormData, name: string): string | undefined =>
    String(form.get(name) ?? "").trim() || undefined;

/** The words of a field, which commas or spaces separate; undefined if there are none. */
export const typedList = (form: FormData, name: string): string[] | undefined =>
    typed(form, name)
        ?.split(/[\s,]+/)
        .filter(Boolean);
