/**
 * Turns texts into vectors, with the models that the operator of a server has configured. It knows
 * nothing of graphs.
 *
 * <p>{@code ModelSettings} describes a model, {@code Models} finds it by name, and {@code Model}
 * bounds the input and validates the output of its provider. A provider is either an HTTP endpoint
 * with the embeddings API of OpenAI ({@code EndpointProvider}), or a model that runs in this
 * process, which the optional module {@code onnx} provides through {@link java.util.ServiceLoader}.
 *
 * <p>Nothing is loaded and no connection is opened before the first use of a model. The only
 * connections are those to the configured endpoints and to the model hub.
 */
@NullMarked
package dev.hedgerow.embeddings;

import org.jspecify.annotations.NullMarked;
