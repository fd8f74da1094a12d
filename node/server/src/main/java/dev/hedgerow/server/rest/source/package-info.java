/** The routes and metrics of sources. */
@NullMarked
package dev.hedgerow.server.rest.source;

import org.jspecify.annotations.NullMarked;
