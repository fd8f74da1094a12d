/**
 * Liveness and readiness probes, the version, Prometheus metrics, the OpenAPI document and the
 * console's static files. None needs a token; the console gets its data from {@code /v1}.
 */
@NullMarked
package dev.hedgerow.server.status;

import org.jspecify.annotations.NullMarked;
