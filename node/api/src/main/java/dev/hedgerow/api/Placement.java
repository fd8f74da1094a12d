package dev.hedgerow.api;

import java.util.Optional;

/** The volume and the instance of a graph's projection. */
public record Placement(
        String graph,
        String name,
        String owner,
        String tenant,
        String volume,
        Optional<String> instance,
        Optional<String> parent,
        boolean subgraph,
        String state,
        long epoch,
        Optional<String> route) {}
