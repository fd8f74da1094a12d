/** The steps that follow paths of any length. */
@NullMarked
package dev.hedgerow.cypher.path;

import org.jspecify.annotations.NullMarked;
