/**
 * {@code hedgerow demo}: a guided tour with real data, on a server that it starts as a child
 * process.
 */
@NullMarked
package dev.hedgerow.cli.demo;

import org.jspecify.annotations.NullMarked;
