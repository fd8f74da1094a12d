/** The steps of {@code hedgerow demo}, with a node that the demo starts as a separate process. */
@NullMarked
package dev.hedgerow.cli.demo;

import org.jspecify.annotations.NullMarked;
