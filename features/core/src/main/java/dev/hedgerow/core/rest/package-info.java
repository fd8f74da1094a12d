/**
 * The routes of the core, and the conversions to the records of the REST API that features share.
 */
@NullMarked
package dev.hedgerow.core.rest;

import org.jspecify.annotations.NullMarked;
