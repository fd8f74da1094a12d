/**
 * Black-box fixtures around the distribution. {@link PackagedServer} starts, stops and kills a
 * server process, {@link PackagedCommand} runs the CLI, and {@link PageExamples} runs the examples
 * of a Markdown page.
 */
@NullMarked
package dev.hedgerow.packagedserver;

import org.jspecify.annotations.NullMarked;
