/** Finds the graphs and rows that a change applies to. */
@NullMarked
package dev.hedgerow.service.search;

import org.jspecify.annotations.NullMarked;
