/** The instances and volumes of the provider, with spares and snapshots. A fleet without one shows nothing. */
import type { Provider } from "hedgerow-client/api";
import { Chip } from "../base/parts";
import { last, useList } from "./automation";
import { DataTable } from "./table";

export function ProviderView() {
    const provider = useList<Provider>("/v1/provider");
    if (!provider || provider.name === "none") {
        return null;
    }
    return (
        <>
            <h2>Provider {provider.name}</h2>
            {provider.problems.map((text) => (
                <p key={text}>
                    <Chip tone="bad">problem</Chip> {text}
                </p>
            ))}
            <DataTable
                label="Instances of the provider"
                head={["Instance", "State", "Zone", "Last operation"]}
                rows={provider.instances.map((each) => ({
                    key: each.id,
                    cells: [
                        <code title={each.handle}>{each.id}</code>,
                        each.state,
                        each.zone,
                        last(each.lastOperation),
                    ],
                }))}
            />
            <DataTable
                label="Volumes of the provider"
                head={["Volume", "Cell", "Size", "Instance", "Snapshots", "Last operation"]}
                rows={provider.volumes.map((each) => ({
                    key: each.id,
                    cells: [
                        <code title={each.handle}>{each.id}</code>,
                        each.cell,
                        `${each.gibibytes} GiB`,
                        <code>{each.instance}</code>,
                        each.snapshots.map(({ name }) => name).join(", "),
                        last(each.lastOperation),
                    ],
                }))}
            />
        </>
    );
}
