package dev.hedgerow.http;

import dev.hedgerow.core.route.Reply;

/**
 * Code that handles the requests to one route. It may block. An exception becomes a problem
 * document.
 */
@FunctionalInterface
public interface Handler {
    Reply handle(HttpCall call);
}
