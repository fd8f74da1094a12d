/** The commit graph beside a list of commits: one lane for each branch. */
import type { Commit } from "hedgerow-client/api";

const LANE = 14;
const ROW = 32;
const MIDDLE = ROW / 2;
const HUES = 10;

/** What one row draws. Lanes are numbers from the left. */
export interface Lanes {
    lane: number;
    /** Lanes that pass the row. */
    through: number[];
    /** Lanes from above that end at this commit. */
    children: number[];
    /** Lanes that leave this commit downwards. */
    parents: number[];
    /** Whether it merges a commit that is not listed. */
    isOpenMerge: boolean;
}

/**
 * @param logs the commits of each branch, newest first, with those that it inherits
 * @param commits the rows, newest first
 */
export function lanes(logs: Commit[][], commits: Commit[]): Lanes[] {
    const names = [...new Set(["main", ...commits.map((each) => each.branch)])];
    const places = new Map(commits.map((each, index) => [each.commit, index]));
    const before = new Map(logs.flatMap((log) => log.slice(1).map((each, index) => [log[index]!.commit, each.commit])));
    const rows = commits.map((each): Lanes => ({
        lane: names.indexOf(each.branch),
        through: [],
        children: [],
        parents: [],
        isOpenMerge: each.mergedFrom !== undefined && !places.has(each.mergedFrom),
    }));
    const connect = (from: number, to: number, lane: number) => {
        rows[from]!.parents.push(lane);
        rows.slice(from + 1, to).forEach((row) => row.through.includes(lane) || row.through.push(lane));
        rows[to]?.children.push(lane);
    };
    commits.forEach(({ commit, mergedFrom }, index) => {
        const parent = before.get(commit);
        const merged = mergedFrom === undefined ? undefined : places.get(mergedFrom);
        if (parent !== undefined) {
            connect(index, places.get(parent) ?? rows.length, rows[index]!.lane);
        }
        if (merged !== undefined) {
            connect(index, merged, rows[merged]!.lane);
        }
    });
    return rows;
}

const x = (lane: number): number => LANE * (lane + 1);
const tone = (lane: number): string => `hue-${(lane % HUES) + 1}`;

export const lanesWidth = (rows: Lanes[]): number =>
    x(Math.max(0, ...rows.map((each) => each.lane + Number(each.isOpenMerge))));

/** It is as high as its row, also when the row is open. */
export function LanePicture({ row, width }: { row: Lanes; width: number }) {
    const own = x(row.lane);
    return (
        <svg className="lanes" width={width + LANE} aria-hidden="true">
            {row.through.map((lane) => (
                <line key={lane} className={tone(lane)} x1={x(lane)} x2={x(lane)} y1="0" y2="100%" />
            ))}
            {row.children.map((lane, index) => (
                <path key={index} className={tone(lane)} d={`M${x(lane)} 0Q${x(lane)} ${MIDDLE} ${own} ${MIDDLE}`} />
            ))}
            {row.parents.map((lane, index) => (
                <g key={index} className={tone(lane)}>
                    <path d={`M${own} ${MIDDLE}Q${x(lane)} ${MIDDLE} ${x(lane)} ${ROW}`} />
                    <line x1={x(lane)} x2={x(lane)} y1={ROW} y2="100%" />
                </g>
            ))}
            {row.isOpenMerge && (
                <path className="hue-0 open" d={`M${own} ${MIDDLE}Q${own + LANE} ${MIDDLE} ${own + LANE} ${ROW}`} />
            )}
            <circle className={tone(row.lane)} cx={own} cy={MIDDLE} r="3.5" />
        </svg>
    );
}
