/** Branches with their trees and lifetimes, tags, and the commits of a history. */
@NullMarked
package dev.hedgerow.core.branch;

import org.jspecify.annotations.NullMarked;
