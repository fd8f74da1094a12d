package dev.hedgerow.graph;

import java.util.List;

/** The nodes of an open graph that have ever had one of the labels together with this value. */
public record NodeSelection(List<String> labels, String property, String value) {}
