package dev.hedgerow.core.catalog;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.CellLink.Method;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Takes a repeated creation, rename or deletion to the cell that has its receipt. The name cannot
 * do that: by then it can belong to a graph in another cell, which the repetition would delete. So
 * the control cell remembers to which cells an idempotency key was sent, as long as keys last.
 */
final class Receipts {
    private static final int CELLS_MAX = 8;
    private static final String ACT = "route";
    private static final Method<Question, Answer> READ =
            new Method<>("receipt.read", Question.class, Answer.class);
    private static final Method<Pin, Integer> PIN =
            new Method<>("receipt.pin", Pin.class, Integer.class);
    private final CellLink link;

    private record Question(Principal principal, String key) {}

    private record Answer(Optional<String> result) {}

    private record Pin(Question route, int cell) {}

    Receipts(CellLink link, IdempotentExecutor once) {
        this.link = link;
        link.serve(
                READ, question -> new Answer(once.anyResult(question.principal(), question.key())));
        link.serve(
                PIN,
                pin ->
                        Integer.parseInt(
                                once.execute(
                                                pin.route().principal(),
                                                Optional.of(pin.route().key()),
                                                ACT,
                                                _ -> Integer.toString(pin.cell()))
                                        .text()));
    }

    /**
     * @param current the cell for a request that has had no effect yet
     */
    public GraphLocator.Addressee find(Principal principal, String key, IntSupplier current) {
        for (int attempt = 0; attempt < CELLS_MAX; attempt++) {
            // no key of a client has a space
            var route = new Question(principal, key + " " + attempt);
            Optional<Integer> earlier =
                    link.call(Cell.CONTROL, READ, route).result().map(Integer::parseInt);
            Optional<String> result =
                    earlier.flatMap(
                            cell -> link.call(cell, READ, new Question(principal, key)).result());
            if (result.isPresent()) {
                return new GraphLocator.Addressee(earlier.orElseThrow(), result);
            }
            int cell = current.getAsInt();
            if (earlier.isEmpty() || earlier.get() == cell) {
                return new GraphLocator.Addressee(
                        link.call(Cell.CONTROL, PIN, new Pin(route, cell)), Optional.empty());
            }
        }
        throw HedgerowException.of(
                Failure.TOKEN_REUSED,
                "Requests with this idempotency key have failed in %d cells, which is the limit: send the request with a new idempotency key"
                        .formatted(CELLS_MAX));
    }
}
