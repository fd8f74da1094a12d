/**
 * The REST API: its endpoints, and their requests and responses as records that server and Java
 * client share. {@link WordDiff} and {@link Excerpts} compute the texts of a {@link ChangeView}.
 *
 * <p>This is the only description of the API. All of {@code openapi.yaml} and the console's
 * TypeScript types are generated from it, with the Javadoc as descriptions
 * (docs/internals/server.md). After a change, {@code GeneratedFilesTest} names the command that
 * does it.
 *
 * <p>A component is required unless it is {@code Optional}, {@code Nullable} or {@code NON_EMPTY}.
 * Absent values are left out of the JSON. The client reads an absent string or list as empty.
 */
@NullMarked
package dev.hedgerow.api;

import org.jspecify.annotations.NullMarked;
