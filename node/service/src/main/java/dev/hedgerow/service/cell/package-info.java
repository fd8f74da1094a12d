/** What the use cases do across the cells of a fleet. */
@NullMarked
package dev.hedgerow.service.cell;

import org.jspecify.annotations.NullMarked;
