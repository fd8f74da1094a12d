/**
 * Black-box fixtures around the distribution. {@link PackagedNode} starts, stops and kills a node
 * process, {@link PackagedCommand} runs the CLI, and {@link PageExamples} runs the examples of a
 * Markdown page.
 */
@NullMarked
package dev.hedgerow.packagednode;

import org.jspecify.annotations.NullMarked;
