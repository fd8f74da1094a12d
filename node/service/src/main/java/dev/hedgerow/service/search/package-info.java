/** Selects the graphs and rows that a bulk change applies to. */
@NullMarked
package dev.hedgerow.service.search;

import org.jspecify.annotations.NullMarked;
