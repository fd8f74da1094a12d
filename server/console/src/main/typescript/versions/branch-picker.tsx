import { GitBranch } from "lucide-react";
import { useBranches } from "../base/data";
import { PickerButton } from "../base/picker";

/** Chooses the branch that a page is about. */
export function BranchPicker({
    graph,
    branch,
    onChange,
}: {
    graph: string;
    branch: string;
    onChange: (branch: string) => void;
}) {
    const branches = useBranches(graph).data?.branches ?? [];
    return (
        <PickerButton
            label="Branch"
            placeholder="Find a branch"
            choices={branches.map(({ name }) => ({
                id: name,
                text: name,
                icon: <GitBranch />,
                chosen: name === branch,
                run: () => onChange(name),
            }))}
        >
            <GitBranch />
            {branch}
        </PickerButton>
    );
}
