/** What the readers of a branch see: its newest commit, or a pinned release. */
import { useState } from "react";
import { Pin, PinOff, Rocket, Undo2 } from "lucide-react";
import type { ChangeRelease, Release } from "hedgerow-client/api";
import { graphPath, releasePath, useMay, useRelease } from "../base/data";
import { plural, short } from "../base/format";
import { Loaded, Time } from "../base/parts";
import { go } from "../base/place";
import { requireUnchanged, write } from "../base/write";
import { Confirm, DialogButton, Field, FormDialog, typed } from "../form";
import { Page } from "../frame";
import { CommitLink } from "../views/commits";
import { BranchPicker } from "./branch-picker";
import { Difference } from "./difference";
import { useOverride } from "./override";

/** The server counts no further. */
const COUNTED = 1000;

const unseen = ({ freshness: { commits } }: Release): string =>
    `${commits < COUNTED ? "" : "at least "}${plural(commits, "newer commit")}`;

async function change(shown: Release, body: ChangeRelease): Promise<void> {
    const { graph, branch } = shown;
    await requireUnchanged("the release", releasePath(graph, branch), shown, (of) => [of.release?.commit]);
    await write("POST", `${graphPath(graph)}/release`, { branch, ...body });
}

/** The field names a commit, so one that arrives later is not released unseen. */
function Promotion({ of, onClose }: { of: Release; onClose: () => void }) {
    const [head] = useState(of.freshness.head);
    // the release that the user saw, until a refusal has reported another one
    const [seen, setSeen] = useState<Release | null>(of);
    const override = useOverride("release it");
    return (
        <FormDialog
            title={of.release ? `Promote a commit of ${of.branch}` : `Pin the readers of ${of.branch}`}
            submit={of.release ? "Promote" : "Pin"}
            onSubmit={(form) =>
                override.send(form, (reason) =>
                    change(seen ?? of, { action: "promote", commit: typed(form, "commit"), reason }).finally(() =>
                        setSeen(null),
                    ),
                )
            }
            onClose={onClose}
        >
            <p className="muted">
                Readers see this commit until the next promotion. It must pass the checks of the branch.
            </p>
            <Field label="Commit or tag" name="commit" required defaultValue={head} />
            {override.field}
        </FormDialog>
    );
}

function Actions({ of }: { of: Release }) {
    const { release, freshness } = of;
    return (
        <div className="row">
            <DialogButton
                label={
                    release ? (
                        <>
                            <Rocket /> Promote
                        </>
                    ) : (
                        <>
                            <Pin /> Pin a release
                        </>
                    )
                }
            >
                {(onClose) => <Promotion of={of} onClose={onClose} />}
            </DialogButton>
            {release?.previous && (
                <Confirm
                    small={false}
                    label={
                        <>
                            <Undo2 /> Roll back
                        </>
                    }
                    title="Roll the release back?"
                    submit="Roll back"
                    onSubmit={() => change(of, { action: "rollback" })}
                >
                    <p>
                        Readers see <code>{short(release.previous)}</code> instead of{" "}
                        <code>{short(release.commit)}</code>.{" "}
                        {release.previous > release.commit && <b>That is a later commit, so this undoes a rollback.</b>}{" "}
                        The branch keeps all commits.
                    </p>
                </Confirm>
            )}
            {release && (
                <Confirm
                    small={false}
                    label={
                        <>
                            <PinOff /> Unpin
                        </>
                    }
                    title="Let readers see every commit?"
                    submit="Unpin"
                    onSubmit={() => change(of, { action: "follow" })}
                >
                    <p>
                        The release <code>{short(release.commit)}</code> ends, and there is no rollback to it. Readers
                        see {freshness.commits > 0 && `${unseen(of)} at once, and `}each later commit when it is made.
                    </p>
                </Confirm>
            )}
        </div>
    );
}

function State({ of }: { of: Release }) {
    const { graph, branch, release, freshness } = of;
    if (!release) {
        return <p className="lead">No release is pinned, so readers see each commit of {branch} when it is made.</p>;
    }
    return (
        <p className="lead">
            Readers of {branch} see <CommitLink graph={graph} id={release.commit} />, which {release.actor} released{" "}
            <Time of={release.since} />
            {release.reason && (
                <>
                    {" "}
                    although a check fails: “<bdi>{release.reason}</bdi>”
                </>
            )}
            . {freshness.commits > 0 ? `They do not see ${unseen(of)}.` : "It is the newest commit."}
        </p>
    );
}

export default function ReleasesView({ graph, branch }: { graph: string; branch: string }) {
    const status = useRelease(graph, branch);
    const mayRelease = useMay(graph, branch, "release");
    return (
        <Page
            title="Releases"
            crumbs={
                <BranchPicker graph={graph} branch={branch} onChange={(at) => go({ view: "releases", graph, at })} />
            }
        >
            <Loaded of={status} lines={2}>
                {(found) => (
                    <div className="release">
                        <State of={found} />
                        {mayRelease && <Actions of={found} />}
                        {found.freshness.commits > 0 && (
                            <div className="version-details">
                                <p className="muted">What readers get with the newest commit:</p>
                                <Difference graph={graph} from={found.freshness.visible} to={found.freshness.head} />
                            </div>
                        )}
                    </div>
                )}
            </Loaded>
        </Page>
    );
}
