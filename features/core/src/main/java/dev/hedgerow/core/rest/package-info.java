/** The routes of the core. */
@NullMarked
package dev.hedgerow.core.rest;

import org.jspecify.annotations.NullMarked;
