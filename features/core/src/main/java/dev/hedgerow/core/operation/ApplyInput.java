package dev.hedgerow.core.operation;

import dev.hedgerow.api.Schema.ChangeGraphs;
import dev.hedgerow.api.Schema.SourceParameters;
import dev.hedgerow.core.access.Principal;
import java.util.function.UnaryOperator;

/**
 * The stored input of an operation that changes many graphs.
 *
 * @param caller whose rights each commit needs. Its credential is checked again each time.
 */
public record ApplyInput(Principal caller, ChangeGraphs change) {
    /** The password of a source is stored sealed, with the secret of one cell. */
    public ApplyInput withPassword(UnaryOperator<String> conversion) {
        return new ApplyInput(
                caller,
                change.with(
                        change.upstream()
                                .map(each ->
                                        new SourceParameters(
                                                each.address(),
                                                each.password().map(conversion),
                                                each.where(),
                                                each.allRows(),
                                                each.confirm()))));
    }
}
