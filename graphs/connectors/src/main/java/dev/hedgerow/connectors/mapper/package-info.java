/** From the catalog of a database to a mapping, and from a mapping to a schema. */
@NullMarked
package dev.hedgerow.connectors.mapper;

import org.jspecify.annotations.NullMarked;
