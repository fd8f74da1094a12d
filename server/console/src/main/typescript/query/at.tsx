/** Chooses the branch, commit or time that a view reads. */
import { Clock, GitBranch, GitCommitHorizontal, GitCompareArrows } from "lucide-react";
import type { Commit } from "hedgerow-client/api";
import { useBranches, useCommits, useRelease } from "../base/data";
import { ago, moment as fullTime, short } from "../base/format";
import { type Choice, PickerButton } from "../base/picker";

interface AtOptions {
    graph: string;
    branch: string;
    /** A commit or time; undefined for the newest commit of the branch. */
    moment: string | undefined;
    /** Whether the view reads the newest commit although a release is pinned. */
    ignoresRelease?: boolean | undefined;
    onChange: (branch: string, moment: string | undefined) => void;
}

type Choose = (at: string) => void;

const branchChoices = (branches: { name: string }[], chosen: string | undefined, choose: Choose): Choice[] =>
    branches.map(({ name }) => ({
        id: name,
        text: name,
        icon: <GitBranch />,
        chosen: name === chosen,
        run: () => choose(name),
    }));

const commitChoices = (commits: Commit[], chosen: string | undefined, choose: Choose): Choice[] =>
    commits.map((each) => ({
        id: each.commit,
        text: `${each.summary ?? each.message} ${each.actor} ${each.commit}`,
        label: each.message || each.summary || short(each.commit),
        hint: `${each.actor}, ${ago(each.at)}`,
        icon: <GitCommitHorizontal />,
        chosen: each.commit === chosen,
        run: () => choose(each.commit),
    }));

export const revision = (at: string): string => (/^co_\w+$/.test(at) ? short(at) : at);

type BaseOptions = { graph: string; branch: string; base: string | undefined; onChange: (base?: string) => void };

/** Chooses the version that a drawing compares its result with. */
export function BasePicker({ graph, branch, base, onChange }: BaseOptions) {
    const branches = useBranches(graph).data?.branches ?? [];
    const commits = useCommits(graph, branch).data?.pages.flatMap((page) => page.commits) ?? [];
    const choices = [
        ...(base ? [{ id: "", text: "Stop comparing", run: () => onChange() }] : []),
        ...branchChoices(branches, base, onChange),
        ...commitChoices(commits, base, onChange),
    ];
    return (
        <PickerButton
            label="Compare with"
            placeholder="Find a branch or commit"
            className="button small"
            choices={choices}
        >
            <GitCompareArrows />
            <span className="ellipsis">{base ? `Compared with ${revision(base)}` : "Compare"}</span>
        </PickerButton>
    );
}

export function AtPicker({ graph, branch, moment, ignoresRelease, onChange }: AtOptions) {
    const isPinned = useRelease(graph, branch).data?.release !== undefined && !ignoresRelease;
    const present = isPinned ? "Release" : "Newest commit";
    const branches = useBranches(graph).data?.branches ?? [];
    const commits = useCommits(graph, branch).data?.pages.flatMap((page) => page.commits) ?? [];
    const newest: Choice = {
        id: "newest",
        text: present,
        icon: <Clock />,
        chosen: moment === undefined,
        run: () => onChange(branch, undefined),
    };
    const earlier = commitChoices(commits, moment, (commit) => onChange(branch, commit));
    const shown = commits.find((each) => each.commit === moment);
    return (
        <>
            <PickerButton
                label="Branch"
                placeholder="Find a branch"
                empty="No branch has this name."
                choices={branchChoices(branches, branch, (name) => onChange(name, undefined))}
            >
                <GitBranch />
                {/* a link names only a commit, which can be of any branch */}
                {moment?.startsWith("co_") && !shown ? "Branch" : branch}
            </PickerButton>
            <PickerButton
                label="Commit"
                placeholder="Find a commit"
                choices={[newest, ...earlier]}
                empty="No commit of this branch matches."
            >
                <Clock />
                {moment === undefined
                    ? present
                    : shown
                      ? ago(shown.at)
                      : moment.includes("~")
                        ? moment
                        : moment.startsWith("co_")
                          ? short(moment)
                          : fullTime(moment)}
            </PickerButton>
        </>
    );
}
