package dev.hedgerow.service.cell;

import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.machines.Machines;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.archive.ArchiveSettings;
import dev.hedgerow.service.archive.Hibernation;
import dev.hedgerow.service.automation.EventType;
import dev.hedgerow.service.retention.Copies;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects the operations on machines to graphs, erasures and webhooks.
 *
 * @param operator the tenant that gets the alerts
 */
public record MachineLayers(ServiceDependencies parts, String operator) implements Machines.Layers {
    public Machines open(Provider provider) {
        return new Machines(
                provider,
                parts.store(),
                parts.cells(),
                parts.operations(),
                this,
                parts.environment());
    }

    @Override
    public Stream<GraphId> graphs(Reader reader) {
        return parts.graphs().all(reader);
    }

    @Override
    public void recordCopy(String place) {
        parts.store()
                .transact(tx -> {
                    Copies.recordBackup(tx, parts.store().lastCommitted(), place);
                    return place;
                });
    }

    @Override
    public void replaced(Transaction tx, Map<String, String> details) {
        parts.events().emit(tx, operator, Optional.empty(), EventType.INSTANCE_REPLACED, details);
    }

    @Override
    public boolean isHibernated(Reader reader, GraphId graph) {
        return Hibernation.outline(reader, graph).isPresent();
    }

    @Override
    public Machines.ArchiveCheck checkArchive() {
        Egress.Archive archive = parts.egress().archive();
        List<String> missing = ArchiveSettings.missing(parts.store(), archive);
        try {
            Hibernation.probe(parts.store(), archive);
            return new Machines.ArchiveCheck(missing, Optional.empty());
        } catch (HedgerowException e) {
            return new Machines.ArchiveCheck(missing, Optional.of(String.valueOf(e.getMessage())));
        }
    }
}
