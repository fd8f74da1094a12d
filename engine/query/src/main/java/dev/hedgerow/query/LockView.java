package dev.hedgerow.query;

import dev.hedgerow.kernel.GraphId;
import java.time.Instant;

/** A held lock without its token. */
public record LockView(GraphId graph, String holder, long fence, Instant since, Instant until) {}
