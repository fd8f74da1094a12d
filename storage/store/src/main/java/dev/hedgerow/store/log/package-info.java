/**
 * The commit log. Each entry is a group commit (DeWitt et al., SIGMOD 1984): a batch of
 * transactions whose rows are written with one fsync.
 */
@NullMarked
package dev.hedgerow.store.log;

import org.jspecify.annotations.NullMarked;
