package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.MergeRequest;

/** How the problem of a conflict says where something happened, as in "it was deleted on main". */
record SideNames(String ours, String theirs) {
    static SideNames of(MergeRequest request) {
        return new SideNames(
                "on " + request.into(),
                switch (request.source()) {
                    // an import has no branch
                    case BRANCH ->
                            request.from().isEmpty() ? "in the files" : "on " + request.from();
                    case CHERRY_PICK -> "in the picked commit";
                    case REVERT, EARLIER_STATE -> "by the revert";
                });
    }
}
