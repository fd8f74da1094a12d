/** The table catalog: key schemas, indexes, settings, statistics and backups. */
@NullMarked
package dev.hedgerow.dynamodb.schema;

import org.jspecify.annotations.NullMarked;
