/**
 * Authenticates the calls of REST, binds their records, and passes them to the routes of the
 * features.
 */
@NullMarked
package dev.hedgerow.server.rest;

import org.jspecify.annotations.NullMarked;
