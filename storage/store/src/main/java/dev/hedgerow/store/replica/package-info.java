/** The state of the store on one node, which the entries of the log change. */
@NullMarked
package dev.hedgerow.store.replica;

import org.jspecify.annotations.NullMarked;
