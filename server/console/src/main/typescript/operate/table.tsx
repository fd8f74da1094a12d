/** A plain table of records. */
import type { ReactNode } from "react";

export interface Row {
    key: string;
    cells: ReactNode[];
    /** Shown below the cells. */
    details?: ReactNode;
}

/** Wide tables scroll inside their frame, so that the page fits a phone. */
export const DataTable = ({
    label,
    head,
    rows,
    numbers = [],
}: {
    label: string;
    head: ReactNode[];
    rows: Row[];
    /** Indexes of columns with numbers. */
    numbers?: number[];
}) => (
    <div className="data-table" role="region" aria-label={label} tabIndex={0}>
        <table>
            <thead>
                <tr>
                    {head.map((text, column) => (
                        <th key={column} scope="col" className={numbers.includes(column) ? "number" : undefined}>
                            {text || <span className="hidden">Actions</span>}
                        </th>
                    ))}
                </tr>
            </thead>
            {rows.map((row) => (
                <tbody key={row.key}>
                    <tr>
                        {row.cells.map((cell, column) => (
                            <td key={column} className={numbers.includes(column) ? "number" : undefined}>
                                {cell}
                            </td>
                        ))}
                    </tr>
                    {row.details && (
                        <tr>
                            <td colSpan={head.length}>{row.details}</td>
                        </tr>
                    )}
                </tbody>
            ))}
        </table>
    </div>
);

/** Says that a list lacks the rows of these cells. */
export const SilentCells = ({ of = [], children }: { of: Iterable<string> | undefined; children: string }) => {
    const names = [...new Set(of)];
    return (
        names.length > 0 && (
            <p role="status">
                {children} are missing here: no answer from the cells {names.join(", ")}.
            </p>
        )
    );
};
