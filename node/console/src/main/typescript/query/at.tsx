/** Chooses the branch, commit or time that a view reads. */
import { Clock, GitBranch, GitCommitHorizontal } from "lucide-react";
import { useBranches, useCommits } from "../base/data";
import { ago, moment as fullTime, short } from "../base/format";
import { type Choice, PickerButton } from "../base/picker";

interface AtOptions {
    graph: string;
    branch: string;
    /** A commit or time; undefined for the newest commit of the branch. */
    moment: string | undefined;
    onChange: (branch: string, moment: string | undefined) => void;
}

export function AtPicker({ graph, branch, moment, onChange }: AtOptions) {
    const branches = useBranches(graph).data?.branches ?? [];
    const commits = useCommits(graph, branch).data?.pages.flatMap((page) => page.commits) ?? [];
    const newest: Choice = {
        id: "newest",
        text: "Newest commit",
        icon: <Clock />,
        chosen: moment === undefined,
        run: () => onChange(branch, undefined),
    };
    const earlier = commits.map((each): Choice => ({
        id: each.commit,
        text: `${each.message ?? ""} ${each.actor} ${each.commit}`,
        label: each.message || short(each.commit),
        hint: `${each.actor}, ${ago(each.at)}`,
        icon: <GitCommitHorizontal />,
        chosen: each.commit === moment,
        run: () => onChange(branch, each.commit),
    }));
    const shown = commits.find((each) => each.commit === moment);
    return (
        <>
            <PickerButton
                label="Branch"
                placeholder="Find a branch"
                empty="No branch has this name."
                choices={branches.map((each) => ({
                    id: each.name,
                    text: each.name,
                    icon: <GitBranch />,
                    chosen: each.name === branch,
                    run: () => onChange(each.name, undefined),
                }))}
            >
                <GitBranch />
                {branch}
            </PickerButton>
            <PickerButton
                label="Commit"
                placeholder="Find a commit"
                choices={[newest, ...earlier]}
                empty="No commit of this branch matches."
            >
                <Clock />
                {moment === undefined
                    ? "Newest commit"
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
