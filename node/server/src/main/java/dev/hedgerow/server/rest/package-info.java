/**
 * REST as the OpenAPI document describes it. Each resource has a class of routes. Classes named
 * {@code …Views} create the JSON.
 */
@NullMarked
package dev.hedgerow.server.rest;

import org.jspecify.annotations.NullMarked;
