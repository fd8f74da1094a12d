/** Export of traces with the OpenTelemetry SDK, which no other package knows. */
@NullMarked
package dev.hedgerow.server.trace;

import org.jspecify.annotations.NullMarked;
