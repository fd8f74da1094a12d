/**
 * The schema of a typed property graph, its language and its typed values.
 *
 * <p>{@code Schemas} compiles a text to a {@code Schema}, prints it, stores it and plans the steps
 * to another version. A {@code Schema} has node and edge types. Each has a {@code RowDefinition}:
 * properties with a {@code ValueType}, the key and the constraints.
 *
 * <p>{@code Values} parses single values, and {@code RowCheck} whole rows. {@code RowCodec} and
 * {@code KeyCodec} have the stored form, and {@code RowProjector} passes stored rows to a sink.
 */
@NullMarked
package dev.hedgerow.schema;

import org.jspecify.annotations.NullMarked;
