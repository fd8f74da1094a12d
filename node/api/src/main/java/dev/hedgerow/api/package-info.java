/**
 * The requests and responses of the REST API, as records that server and Java client share.
 *
 * <p>These records are the only description of the JSON bodies. The schemas in {@code openapi.yaml}
 * and the console's TypeScript types are generated from them, with their Javadoc as descriptions
 * (decision 0017). After a change, {@code GeneratedFilesTest} names the command that does it.
 *
 * <p>A component is required unless it is {@code Optional}, {@code Nullable} or {@code NON_EMPTY}.
 * Absent values are left out of the JSON. The client reads an absent string or list as empty.
 */
@NullMarked
package dev.hedgerow.api;

import org.jspecify.annotations.NullMarked;
