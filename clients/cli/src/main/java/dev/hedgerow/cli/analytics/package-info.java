/**
 * The command {@code analyze}: an engine computes a value for each node of one commit, and a new
 * branch of that commit gets them as a property.
 */
@NullMarked
package dev.hedgerow.cli.analytics;

import org.jspecify.annotations.NullMarked;
