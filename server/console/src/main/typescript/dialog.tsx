import { type ReactNode, useEffect, useRef } from "react";

/** A modal dialog that is open while it is rendered. */
export function Dialog({
    label,
    className,
    onClose,
    children,
}: {
    label: string;
    className: string;
    onClose: () => void;
    children: ReactNode;
}) {
    const dialog = useRef<HTMLDialogElement>(null);
    useEffect(() => {
        const shown = dialog.current!;
        shown.showModal();
        return () => shown.close();
    }, []);
    return (
        <dialog
            ref={dialog}
            className={className}
            aria-label={label}
            onClose={onClose}
            onClick={(event) => event.target === dialog.current && onClose()}
        >
            {children}
        </dialog>
    );
}
