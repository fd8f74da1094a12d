import { type MouseEvent, type ReactNode, useEffect, useRef } from "react";
import { dropSecondClick } from "./base/parts";

/**
 * A modal dialog that is open while it is rendered. A click beside it closes it, unless a form in it has been edited.
 *
 * @param holds whether it has something else that such a click must not discard
 */
export function Dialog({
    label,
    className,
    holds = false,
    onClose,
    children,
}: {
    label: string;
    className: string;
    holds?: boolean;
    onClose: () => void;
    children: ReactNode;
}) {
    const dialog = useRef<HTMLDialogElement>(null);
    const isEdited = useRef(false);
    useEffect(() => {
        const shown = dialog.current!;
        shown.showModal();
        shown.querySelector<HTMLElement>("[data-focus]")?.focus();
        return () => shown.close();
    }, []);
    const click = (event: MouseEvent) => {
        const target = event.target as Element;
        const isBeside = target === dialog.current;
        if (isBeside || target.closest("[type=submit], .answers button")) {
            dropSecondClick(event);
        }
        if (isBeside && !event.defaultPrevented && !holds && !isEdited.current) {
            onClose();
        }
    };
    return (
        <dialog
            ref={dialog}
            className={className}
            aria-label={label}
            onClose={(event) => event.target === dialog.current && onClose()}
            onInput={(event) => (isEdited.current ||= (event.target as Element).closest("form") !== null)}
            onClickCapture={click}
        >
            {children}
        </dialog>
    );
}
