/** Converts what the use cases return to the records of the API. */
@NullMarked
package dev.hedgerow.server.rest.view;

import org.jspecify.annotations.NullMarked;
