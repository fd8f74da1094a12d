package dev.hedgerow.cli.session;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Paged;
import dev.hedgerow.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * A command that only calls one endpoint. {@link RequestArguments} derives its arguments from the
 * request record.
 */
public record PlainCommand(String name, Endpoint<?, ?> endpoint, Action action) {

    /** A class of commands that has plain ones besides its annotated methods. */
    public interface Group {
        List<PlainCommand> plainCommands();
    }

    /** Returns the exit code. */
    @FunctionalInterface
    public interface Action {
        int run(Session session, RequestArguments arguments);
    }

    public static <Q, R> Builder<Q, R> of(String name, Endpoint<Q, R> endpoint) {
        return new Builder<>(name, endpoint);
    }

    /**
     * Each method completes the command with its output. {@code -o json} prints the response
     * instead.
     */
    public record Builder<Q, R>(String name, Endpoint<Q, R> endpoint) {

        /** Prints a sentence. */
        public PlainCommand saying(Function<R, String> sentence) {
            return with((session, arguments) ->
                    session.answer(
                            call(session, arguments),
                            response -> session.print(sentence.apply(response))));
        }

        /** Prints several lines. */
        public PlainCommand showing(Function<R, List<String>> lines) {
            return with((session, arguments) ->
                    session.answer(
                            call(session, arguments),
                            response -> lines.apply(response).forEach(session::print)));
        }

        public PlainCommand printing(Consumer<R> printer) {
            return with((session, arguments) -> session.answer(call(session, arguments), printer));
        }

        /**
         * Prints the items of all pages as a table, or as a JSON array.
         *
         * @param nothing the sentence for an empty list
         */
        public <T> PlainCommand listing(
                Function<R, List<T>> items, Function<List<T>, Table> table, String nothing) {
            return with((session, arguments) -> {
                List<T> all = all(session, arguments, items);
                return session.answer(all, _ -> session.table(table.apply(all), nothing));
            });
        }

        /**
         * Prints the items of all pages as one page.
         *
         * @param page creates a last page from items and its empty {@code next}
         */
        public <T> PlainCommand joining(
                Function<R, List<T>> items,
                BiFunction<List<T>, Optional<String>, R> page,
                Consumer<R> printer) {
            return with((session, arguments) ->
                    session.answer(
                            page.apply(all(session, arguments, items), Optional.empty()), printer));
        }

        private <T> List<T> all(
                Session session, RequestArguments arguments, Function<R, List<T>> items) {
            var all = new ArrayList<T>();
            Optional<String> after = Optional.empty();
            do {
                R response = session.server().call(endpoint, arguments.request(endpoint, after));
                all.addAll(items.apply(response));
                after = response instanceof Paged page ? page.next() : Optional.empty();
            } while (after.isPresent());
            return all;
        }

        /** Passes the response to code that prints in either format, and returns the exit code. */
        public PlainCommand then(ToIntFunction<R> rest) {
            return with((session, arguments) -> rest.applyAsInt(call(session, arguments)));
        }

        private R call(Session session, RequestArguments arguments) {
            return session.server().call(endpoint, arguments.request(endpoint, Optional.empty()));
        }

        private PlainCommand with(Action action) {
            return new PlainCommand(name, endpoint, action);
        }
    }
}
