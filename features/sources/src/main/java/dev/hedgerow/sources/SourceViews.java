package dev.hedgerow.sources;

import dev.hedgerow.api.Source;
import dev.hedgerow.connectors.Mappings;
import dev.hedgerow.connectors.SourceSchema;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.sources.SourceLag.State;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Fault;
import dev.hedgerow.sources.SourceStore.Heartbeat;
import dev.hedgerow.sources.SourceStore.Period;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.sources.clone.Clones;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sources as the API shows them, without their passwords. */
record SourceViews(SourceContext context) {
    Source of(Reader now, CatalogEntry graph, boolean withMapping) {
        String id = graph.id().value();
        if (Clones.isClone(now, id)) {
            return Clones.view(now, context.core().graphs().peek(graph));
        }
        SourceStore.Latest latest = SourceStore.latest(now, id).orElseThrow(SourceStore::missing);
        Settings settings = latest.settings();
        Definition definition = latest.definition();
        Optional<SourceStore.Lost> lost = SourceStore.lost(now, id);
        if (lost.isEmpty()) {
            var _ = SourceStore.require(SourceStore.SETTINGS, now, id);
        }
        Optional<Source.Period> behind = behind(now, graph);
        Optional<String> slot = settings.slot().filter(_ -> lost.isEmpty());
        Optional<Heartbeat> beat = slot.flatMap(each -> SourceStore.HEARTBEAT.find(now, each));
        State state =
                lost.isPresent()
                        ? State.LOST
                        : behind.isPresent() ? SourceLag.state(now, id) : State.FRESH;
        return new Source(
                graph.name(),
                settings.address(),
                ResponseFormats.word(settings.mode()),
                ResponseFormats.word(state),
                behind,
                settings.tenant().map(each -> new Source.Filter(each.column(), each.value())),
                settings.quiet().toMillis(),
                settings.limit().toMillis(),
                settings.allowProtected(),
                slot.map(each -> log(now, id, settings, beat)),
                beat.filter(_ -> state == State.BEHIND)
                        .flatMap(SourceViews::problem)
                        .or(() -> SourceStore.FAULT.find(now, id))
                        .map(SourceViews::view),
                operation(now, id),
                List.copyOf(SourceSchema.parse(definition.schema()).names().keySet()),
                Stream.concat(definition.notes().stream(), latest.selection().note().stream())
                        .toList(),
                lost.isPresent() ? List.of() : warnings(now, latest),
                definition.tables().stream()
                        .flatMap(table ->
                                table.leftOut().stream().map(each -> table.table() + "." + each))
                        .toList(),
                SourceStore.skipped(now, id).stream().sorted().toList(),
                SourceStore.HISTORY.find(now, id).stream()
                        .flatMap(each -> each.periods().stream())
                        .map(SourceLag::view)
                        .toList(),
                SourceStore.VERIFIED.find(now, id).map(SourceViews::view),
                withMapping ? Optional.of(Mappings.toJson(definition.tables())) : Optional.empty());
    }

    /** Empty also for a graph without a source. */
    Optional<Source.Period> behind(Reader now, CatalogEntry graph) {
        String id = graph.id().value();
        if (Clones.isClone(now, id)) {
            return Clones.behind(now, id);
        }
        return SourceStore.lost(now, id)
                .map(it -> new Period(it.since(), Optional.empty(), LostSource.reason(it), true))
                .or(() ->
                        SourceStore.SETTINGS
                                .find(now, id)
                                .flatMap(each ->
                                        SourceLag.of(now, id, each, context.core().store().time())))
                .map(SourceLag::view);
    }

    private static Source.Log log(
            Reader now, String id, Settings settings, Optional<Heartbeat> beat) {
        return new Source.Log(
                settings.slot().orElseThrow(),
                Optional.of(SourceStore.require(SourceStore.CHECKPOINT, now, id).position())
                        .filter(each -> each > 0)
                        .map(each -> settings.position(each)),
                beat.map(Heartbeat::retainedBytes).orElse(0L));
    }

    private Optional<String> operation(Reader now, String id) {
        return context
                .core()
                .operations()
                .history(now, RefreshSource.target(id), Page.Request.first(1))
                .items()
                .stream()
                .findFirst()
                .map(each -> each.id().value());
    }

    /** The present cause of an outage can differ from the first, which each source has stored. */
    private static Optional<Fault> problem(Heartbeat beat) {
        return beat.problem()
                .map(each ->
                        new Fault(
                                beat.behindSince().orElse(beat.time()),
                                Failure.UNAVAILABLE,
                                each,
                                List.of()));
    }

    private List<String> warnings(Reader now, SourceStore.Latest source) {
        Settings settings = source.settings();
        var warnings = new ArrayList<String>();
        try {
            var _ = context.unseal(settings.address(), Passwords.of(now, settings));
        } catch (HedgerowException e) {
            warnings.add(String.valueOf(e.getMessage()));
        }
        List<String> unmarked = source.selection().unmarked();
        if (!unmarked.isEmpty()) {
            warnings.add(
                    "The graph gets the rows of all tenants from %s, which lack the column %s: replace the mapping with one that leaves them out, unless every tenant may read them"
                            .formatted(
                                    String.join(", ", unmarked),
                                    settings.tenant().orElseThrow().column()));
        }
        settings.slot()
                .flatMap(slot -> SourceStore.require(SourceStore.FEED, now, slot).warnings())
                .ifPresent(warnings::addAll);
        return warnings;
    }

    private static Source.Fault view(Fault fault) {
        return new Source.Fault(
                ResponseFormats.time(fault.time()),
                fault.code().code(),
                fault.message(),
                fault.rows());
    }

    private static Source.Verification view(SourceStore.Verified verified) {
        return new Source.Verification(
                ResponseFormats.time(verified.time()), GraphViews.counts(verified.differences()));
    }
}
