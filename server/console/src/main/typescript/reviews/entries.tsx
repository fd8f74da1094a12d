/** The facts, links and entities of a memory's review, each with its whole text. */
import { Fragment } from "react";
import { CalendarDays, FolderGit2, Pin, TriangleAlert } from "lucide-react";
import type { ChangeGroup, ReviewEntry } from "hedgerow-client/api";
import { isSingleKey } from "../overlays";
import { Comments, RowActions, type RowOptions, Sign, commentsOn } from "./row";
import { Text, beginning } from "./text";

/** Characters of a text in the name of its button. */
const NAMED = 80;

/** What an entry replaces or forgets, and what it says afterwards. */
export const EntryTexts = ({ of: { kind, text, before } }: { of: ReviewEntry }) => (
    <>
        {before.map((old, index) => (
            <p key={index} className="entry-text before">
                <span className="removed">{text === undefined ? "forgets" : "replaces"}</span>
                {kind === "link" ? <Quoting of={old} /> : <Text of={old} />}
            </p>
        ))}
        {text !== undefined && (
            <p className="entry-text">
                {before.length > 0 && (
                    <span className="added" role="img" aria-label="with">
                        →
                    </span>
                )}
                {kind === "link" ? <Quoting of={text} /> : <Text of={text || "“”"} />}
            </p>
        )}
    </>
);

/** A link or a note. Each quoted name is isolated, so that a right-to-left one cannot turn an arrow. */
const Quoting = ({ of }: { of: string }) => (
    <span>
        {of.split(/("(?:[^"\\]|\\.)*")/).map((part, index) => (index % 2 ? <bdi key={index}>{part}</bdi> : part))}
    </span>
);

function Entry({ group, options }: { group: ChangeGroup; options: RowOptions }) {
    const { leaveOut } = options;
    const entry = group.entry!;
    const { kind, heading, text, before, about, scope, when, pinned, notes, warnings } = entry;
    const what = beginning(text ?? before[0] ?? "", NAMED, 1);
    const others = about.filter((name) => name !== heading || warnings.length > 0);
    return (
        <div
            className={warnings.length > 0 ? "change-row entry marked" : "change-row entry"}
            tabIndex={-1}
            data-row
            onKeyDown={(event) => {
                if (leaveOut && event.key === "x" && isSingleKey(event.nativeEvent)) {
                    event.preventDefault();
                    leaveOut(group.id, what);
                }
            }}
        >
            <Sign op={group.op} />
            <div>
                <EntryTexts of={entry} />
                <p className="entry-details">
                    {warnings.map((warning) => (
                        <b key={warning} className="removed">
                            <TriangleAlert /> {warning}
                        </b>
                    ))}
                    {kind === "entity" && <span>entity</span>}
                    {pinned && (
                        <b className="link">
                            <Pin /> pinned
                        </b>
                    )}
                    {scope !== undefined && (
                        <span>
                            <FolderGit2 /> only in <Text of={scope} inline />
                        </span>
                    )}
                    {when !== undefined && (
                        <span>
                            <CalendarDays aria-label="when" /> <Text of={when} inline />
                        </span>
                    )}
                    {others.length > 0 && (
                        <span>
                            {others.length < about.length ? "also about" : "about"}
                            {others.map((name, index) => (
                                <span key={index} className="chip">
                                    <Text of={name} inline />
                                </span>
                            ))}
                        </span>
                    )}
                </p>
                {notes.map((note) => (
                    <p key={note} className="entry-note changed">
                        <Quoting of={note} />
                    </p>
                ))}
            </div>
            <RowActions id={group.id} what={what} options={options} />
            <Comments of={commentsOn(options, group.id)} />
        </div>
    );
}

/** @param groups only those with an entry */
export const Entries = ({ groups, options }: { groups: ChangeGroup[]; options: RowOptions }) =>
    groups.map((group, index) => {
        const [entry, previous] = [group.entry!, groups[index - 1]?.entry];
        // an entity can have the name of the heading of marked entries
        const isMarked = entry.warnings.length > 0;
        const isFirst = entry.heading !== previous?.heading || isMarked !== previous.warnings.length > 0;
        return (
            <Fragment key={group.id}>
                {isFirst && (
                    <h3 className={isMarked ? "entry-heading removed" : "entry-heading"}>
                        <Text of={entry.heading} inline />
                    </h3>
                )}
                <Entry group={group} options={options} />
            </Fragment>
        );
    });
