/** The views of the server and its cluster. They load together, after the first page. */
import type { Place } from "../base/place";
import { AccessView } from "./access";
import { AuditView } from "./audit";
import { BackupsView } from "./backups";
import { FleetView } from "./fleet";
import { OperationsView } from "./operations";
import { QueriesView } from "./queries";
import { TableView, TablesView } from "./tables";

type OperatePlace = Extract<
    Place,
    { view: "operations" | "fleet" | "queries" | "tables" | "table" | "access" | "audit" | "backups" }
>;

export default function OperateView({ place }: { place: OperatePlace }) {
    switch (place.view) {
        case "operations":
            return <OperationsView id={place.id} />;
        case "fleet":
            return <FleetView />;
        case "queries":
            return <QueriesView />;
        case "tables":
            return <TablesView />;
        case "table":
            return <TableView key={place.name} name={place.name} />;
        case "backups":
            return <BackupsView of={place.of} />;
        case "audit":
            return <AuditView />;
        case "access":
            return <AccessView />;
    }
}
