/**
 * The schema of a typed property graph, its language and its typed values.
 *
 * <p>{@code Schemas} compiles source text to a {@code Schema}, prints it, encodes it and plans the
 * migration to another version. A {@code Schema} has node and relationship types. Each has a {@code
 * RowDefinition}: properties with a {@code ValueType}, the primary key and the constraints.
 *
 * <p>{@code Values} parses single values, and {@code RowCheck} whole rows. {@code RowCodec} and
 * {@code KeyCodec} define the stored form, and {@code RowProjector} decodes stored rows into a
 * sink.
 */
@NullMarked
package dev.hedgerow.schema;

import org.jspecify.annotations.NullMarked;
