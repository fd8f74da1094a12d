package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Optional;

/**
 * The properties of a graph that only callers with the right {@code unmask} can read. Their names
 * are not secret.
 *
 * @param properties those of {@code main}, with their present names, and with all that is computed
 *     from them. {@code *.name} stands for all nodes and relationships.
 * @param marks as they were set, or came with a copy. They cover all branches and commits.
 * @param losing who could read the graph's properties before the request, and cannot read these.
 *     Present if an administrator of the tenant hides something.
 * @param warnings about marks that match nothing yet
 */
public record HiddenProperties(
        String graph,
        List<String> properties,
        List<String> marks,
        Optional<AffectedReaders> losing,
        Optional<List<String>> warnings) {
    /**
     * A request to change which properties are hidden. Each is {@code Type.property}, or {@code
     * property} for all types. In an open graph, a mark always holds for all labels and types.
     *
     * @param dryRun only report what would change
     */
    @SchemaName("ChangeHiddenProperties")
    public record Change(
            @Constraint(max = 1000) Optional<List<String>> hide,
            @Constraint(max = 1000) Optional<List<String>> unhide,
            Optional<Boolean> dryRun) {}

    /**
     * Those who read a graph without the right {@code unmask}.
     *
     * @param tokens each as its name and id
     * @param users those whom the policy gives access by name or by a group of their last sign-in
     * @param replicas the readers of the graph's feed on this server in the last hour, each as its
     *     token and address. They stop.
     */
    public record AffectedReaders(List<String> tokens, List<String> users, List<String> replicas) {}
}
