/** The groups of a review that change something besides rows. */
import type { ChangeGroup, ChangeStep } from "hedgerow-client/api";
import { Sign } from "./row";

const HEADINGS: Record<Exclude<ChangeGroup["kind"], "rows">, string> = {
    schema: "Schema",
    import: "Later imports",
    migration: "Migrations",
    resolution: "Resolved conflicts",
    unavailable: "Unavailable",
};

const Step = ({ summary, before, after, effect }: ChangeStep) => (
    <div>
        <div>
            <bdi>{summary}</bdi> {effect && <span className="muted">{effect}</span>}
        </div>
        {(before ?? after) && (
            <dl>
                {before && (
                    <>
                        <dt>before</dt>
                        <dd>
                            <code className="removed">{before}</code>
                        </dd>
                    </>
                )}
                {after && (
                    <>
                        <dt>after</dt>
                        <dd>
                            <code className="added">{after}</code>
                        </dd>
                    </>
                )}
            </dl>
        )}
    </div>
);

function StepGroup({ op, title, steps, kind }: ChangeGroup) {
    const all = steps.map((step, index) => <Step key={index} {...step} />);
    return (
        <div className="step-group">
            <Sign op={op} />
            {title ? (
                <details open={kind !== "schema"}>
                    <summary>{title}</summary>
                    {all}
                </details>
            ) : (
                all
            )}
        </div>
    );
}

export const StepGroups = ({ groups }: { groups: ChangeGroup[] }) =>
    Object.entries(HEADINGS).map(([kind, heading]) => {
        const alike = groups.filter((group) => group.kind === kind);
        return (
            alike.length > 0 && (
                <div key={kind} id={kind} className="change-group step-groups">
                    <h3>{heading}</h3>
                    {alike.map((group) => (
                        <StepGroup key={group.id} {...group} />
                    ))}
                </div>
            )
        );
    });
