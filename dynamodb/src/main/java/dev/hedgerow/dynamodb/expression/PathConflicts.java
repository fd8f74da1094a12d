package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import java.util.List;
import java.util.Optional;

/** Finds paths of one expression that overlap, or that need different types at one position. */
final class PathConflicts {
    private PathConflicts() {}

    /** The first problem of the paths. Overlaps are reported before conflicts. */
    static Optional<String> find(List<Path> paths) {
        String conflict = null;
        for (int second = 1; second < paths.size(); second++) {
            for (int first = 0; first < second; first++) {
                Path one = paths.get(first);
                Path two = paths.get(second);
                switch (relation(one, two)) {
                    case APART -> {}
                    case OVERLAP -> {
                        return Optional.of(ErrorMessage.PATHS_OVERLAP.text(one, two));
                    }
                    case CONFLICT ->
                            conflict =
                                    conflict == null
                                            ? ErrorMessage.PATHS_CONFLICT.text(one, two)
                                            : conflict;
                }
            }
        }
        return Optional.ofNullable(conflict);
    }

    private enum Relation {
        APART,
        OVERLAP,
        CONFLICT
    }

    private static Relation relation(Path one, Path two) {
        int shared = Math.min(one.steps().size(), two.steps().size());
        for (int i = 0; i < shared; i++) {
            Path.Step x = one.steps().get(i);
            Path.Step y = two.steps().get(i);
            if (x instanceof Path.Step.Index != y instanceof Path.Step.Index) {
                return Relation.CONFLICT;
            }
            if (!x.equals(y)) {
                return Relation.APART;
            }
        }
        return Relation.OVERLAP;
    }
}
