/** Maps the results of use cases to the records of the REST API. */
@NullMarked
package dev.hedgerow.server.rest.view;

import org.jspecify.annotations.NullMarked;
