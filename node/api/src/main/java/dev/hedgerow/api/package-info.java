/**
 * Records of the REST API. The server writes them as JSON, and the client reads them. {@code
 * openapi.yaml} describes the same fields.
 *
 * <p>Absent values are left out of the JSON. The client reads an absent text or list as empty.
 */
@NullMarked
package dev.hedgerow.api;

import org.jspecify.annotations.NullMarked;
