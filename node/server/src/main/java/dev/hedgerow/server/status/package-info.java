/**
 * Health, readiness, version, metrics, the OpenAPI document and the console. They need no token,
 * except for the data that the console gets from {@code /v1}.
 */
@NullMarked
package dev.hedgerow.server.status;

import org.jspecify.annotations.NullMarked;
