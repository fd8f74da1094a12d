package dev.hedgerow.archives;

import dev.hedgerow.core.Core;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import java.util.List;

/**
 * Operation that takes data out of a publication, and never adds any.
 *
 * @param removes whether it removes the whole publication, or only what an erasure has erased
 */
record CleanPublication(Core core, ExportGraph export, boolean removes)
        implements OperationType<CleanPublication.Request> {
    static final String REMOVE = "remove-publication";
    static final String ERASE = "erase-publication";

    /** The stored request. */
    record Request(String graph, String to) {}

    @Override
    public String kind() {
        return removes ? REMOVE : ERASE;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.shared("graph", request.graph()), ExportGraph.target(request.to()));
    }

    @Override
    public void run(Request request, Steps steps) {
        var publisher = new Publisher(core, export, request.graph(), request.to(), steps);
        steps.output(
                steps.run(
                        "clean",
                        Publisher.Cleaned.class,
                        removes ? publisher::remove : publisher::erase));
    }
}
