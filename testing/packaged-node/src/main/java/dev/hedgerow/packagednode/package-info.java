/**
 * The packaged node for tests. {@link PackagedNode} starts, stops and kills a node as a process,
 * and {@link PackagedCommand} runs one command of the packaged {@code hedgerow}. {@link
 * PageExamples} runs the examples of a Markdown page.
 */
@NullMarked
package dev.hedgerow.packagednode;

import org.jspecify.annotations.NullMarked;
