/** The command {@code export}, and analytics on Apache Spark over its files. */
@NullMarked
package dev.hedgerow.cli.export;

import org.jspecify.annotations.NullMarked;
