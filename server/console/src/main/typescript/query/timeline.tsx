/** The commits of a branch on a line. The view shows the graph as it was after the chosen one. */
import { type KeyboardEvent, type MouseEvent, useEffect, useRef } from "react";
import { ChevronLeft, ChevronRight, History } from "lucide-react";
import type { Commit } from "hedgerow-client/api";
import { useCommits } from "../base/data";
import { ago, dayAndTime, totals } from "../base/format";
import { singleKeysAreOn } from "../overlays";

const HEIGHT = 22;
const STEP = 10;
const LOWEST = 7;
/** Of 50 commits each. The history has all. */
const PAGES_MAX = 10;

/** Large commits are higher, on a logarithmic scale. */
function height(commit: Commit): number {
    const { inserted, updated, deleted } = totals(commit.counts);
    return Math.min(HEIGHT, LOWEST + 5 * Math.log10(1 + inserted + updated + deleted));
}

const described = (commit: Commit): string =>
    `${commit.message || commit.summary || "No message"}, ${commit.actor}, ${ago(commit.at)}`;

interface TimelineOptions {
    graph: string;
    branch: string;
    /** A commit or a time; undefined for the newest commit. */
    moment: string | undefined;
    onChange: (commit: string | undefined) => void;
}

export function Timeline({ graph, branch, moment, onChange }: TimelineOptions) {
    const { data, hasNextPage, isFetchingNextPage, fetchNextPage } = useCommits(graph, branch);
    const commits = (data?.pages.flatMap((page) => page.commits) ?? []).toReversed();
    const pages = data?.pages.length ?? 0;
    const last = commits.length - 1;
    // a time means the last commit before it
    const isTime = moment !== undefined && !/^co_|~/.test(moment);
    const found = commits.findIndex((each) => each.commit === moment || (isTime && each.at > moment));
    const current = moment === undefined || found < 0 ? last : isTime ? Math.max(0, found - 1) : found;
    const isKnown = moment === undefined || found >= 0 || isTime;

    useEffect(() => {
        if ((current === 0 || !isKnown) && pages < PAGES_MAX && hasNextPage && !isFetchingNextPage) {
            void fetchNextPage();
        }
    }, [current, isKnown, pages, hasNextPage, isFetchingNextPage, fetchNextPage]);

    const choose = (index: number) => {
        const next = Math.max(0, Math.min(last, index));
        if (next !== current) {
            onChange(next === last ? undefined : commits[next]!.commit);
        }
    };
    const chooser = useRef(choose);
    chooser.current = choose;
    const position = useRef(current);
    position.current = current;
    useEffect(() => {
        const press = (event: globalThis.KeyboardEvent) => {
            const step = { "[": -1, "]": 1 }[event.key];
            const isTyping =
                event.target instanceof HTMLElement &&
                (event.target.isContentEditable || event.target.matches("input, select, textarea"));
            if (step && !isTyping && singleKeysAreOn() && !document.querySelector("dialog[open]")) {
                chooser.current(position.current + step);
            }
        };
        window.addEventListener("keydown", press);
        return () => window.removeEventListener("keydown", press);
    }, []);

    if (commits.length < 2) {
        return null;
    }
    const press = (event: KeyboardEvent) => {
        const next = {
            ArrowLeft: current - 1,
            ArrowDown: current - 1,
            ArrowRight: current + 1,
            ArrowUp: current + 1,
            Home: 0,
            End: last,
        }[event.key];
        if (next !== undefined) {
            event.preventDefault();
            choose(next);
        }
    };
    const click = (event: MouseEvent<HTMLElement>) => {
        const { left, width } = event.currentTarget.getBoundingClientRect();
        choose(Math.floor(((event.clientX - left) / width) * commits.length));
    };
    const shown = commits[current]!;
    return (
        <div className="timeline">
            <History className="faint" />
            <time className="faint" dateTime={commits[0]!.at}>
                {dayAndTime(commits[0]!.at)}
            </time>
            <div
                role="slider"
                tabIndex={0}
                aria-label="Commit"
                aria-valuemin={0}
                aria-valuemax={last}
                aria-valuenow={current}
                aria-valuetext={described(shown)}
                onKeyDown={press}
                onClick={click}
            >
                <svg viewBox={`0 0 ${commits.length * STEP} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
                    {commits.map((each, index) => (
                        <line
                            key={each.commit}
                            className={index === current && isKnown ? "current" : each.mergedFrom ? "merge" : ""}
                            x1={(index + 0.5) * STEP}
                            x2={(index + 0.5) * STEP}
                            y1={HEIGHT}
                            y2={index === current && isKnown ? 0 : HEIGHT - height(each)}
                        >
                            <title>{described(each)}</title>
                        </line>
                    ))}
                </svg>
            </div>
            <time className="faint" dateTime={commits[last]!.at}>
                {dayAndTime(commits[last]!.at)}
            </time>
            <span className="muted ellipsis">
                {moment === undefined ? "now" : isKnown ? described(shown) : "earlier"}
            </span>
            <button
                type="button"
                className="icon"
                aria-label="Earlier commit"
                title="Earlier commit ["
                disabled={current === 0}
                onClick={() => choose(current - 1)}
            >
                <ChevronLeft />
            </button>
            <button
                type="button"
                className="icon"
                aria-label="Later commit"
                title="Later commit ]"
                disabled={current === last}
                onClick={() => choose(current + 1)}
            >
                <ChevronRight />
            </button>
        </div>
    );
}
