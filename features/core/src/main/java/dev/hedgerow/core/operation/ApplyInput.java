package dev.hedgerow.core.operation;

import dev.hedgerow.api.Schema.ChangeGraphs;
import dev.hedgerow.core.access.Principal;

/**
 * The stored input of an operation that changes many graphs.
 *
 * @param caller whose rights each commit needs. Its credential is checked again each time.
 */
public record ApplyInput(Principal caller, ChangeGraphs change) {}
