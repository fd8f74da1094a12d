/**
 * The web console, a React single-page application. The build bundles {@code src/main/typescript}
 * with the packages of {@code package-lock.json}; a node serves the result.
 *
 * <p>The interface uses the public REST API and nothing else. Its files have names without a hash.
 * Their directory in the URL is a content hash of the bundle, so that browsers can cache them
 * permanently.
 */
@NullMarked
package dev.hedgerow.console;

import org.jspecify.annotations.NullMarked;
