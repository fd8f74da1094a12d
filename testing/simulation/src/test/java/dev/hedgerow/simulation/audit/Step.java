package dev.hedgerow.simulation.audit;

import static dev.hedgerow.api.AccessEndpoints.CREATE_TENANT;
import static dev.hedgerow.api.AccessEndpoints.CREATE_TENANT_TOKEN;
import static dev.hedgerow.api.AccessEndpoints.CREATE_TOKEN;
import static dev.hedgerow.api.AccessEndpoints.HIDE_PROPERTIES;
import static dev.hedgerow.api.AccessEndpoints.REVOKE_TOKEN;
import static dev.hedgerow.api.BranchEndpoints.CHANGE_BRANCH;
import static dev.hedgerow.api.BranchEndpoints.CREATE_BRANCH;
import static dev.hedgerow.api.BranchEndpoints.DELETE_BRANCH;
import static dev.hedgerow.api.GraphEndpoints.CREATE_GRAPH;
import static dev.hedgerow.api.GraphEndpoints.DELETE_GRAPH;
import static dev.hedgerow.api.GraphEndpoints.RENAME_GRAPH;
import static dev.hedgerow.api.ReviewEndpoints.APPROVE_REVIEW;
import static dev.hedgerow.api.ReviewEndpoints.CHANGE_RULES;
import static dev.hedgerow.api.ReviewEndpoints.COMMENT_ON_REVIEW;
import static dev.hedgerow.api.ReviewEndpoints.MERGE_REVIEW;
import static dev.hedgerow.api.ReviewEndpoints.OPEN_REVIEW;
import static dev.hedgerow.api.ReviewEndpoints.REDACT_COMMENT;
import static dev.hedgerow.api.RowEndpoints.MUTATE;
import static dev.hedgerow.api.StorageEndpoints.ERASE_NODE;
import static dev.hedgerow.api.StorageEndpoints.UNDELETE_GRAPH;
import static dev.hedgerow.api.UserEndpoints.APPLY_POLICY;
import static dev.hedgerow.api.UserEndpoints.CHANGE_USER;
import static dev.hedgerow.api.UserEndpoints.CREATE_USER;
import static dev.hedgerow.api.UserEndpoints.DELETE_USER;

import dev.hedgerow.api.Endpoint;
import java.util.List;
import java.util.stream.Stream;

/**
 * A request of a client, and the actions of the entries that it must leave.
 *
 * @param request JSON with single quotes. {@code #} is the number of the client, and {@code $} the
 *     last id in a response.
 */
record Step(Endpoint<?, ?> endpoint, String request, List<String> actions) {
    /** It is in every password, row, key and free text. */
    static final String PLANTED = "planted";

    private static Step of(Endpoint<?, ?> endpoint, String request, String... actions) {
        return new Step(endpoint, request, List.of(actions));
    }

    /**
     * @param createsUser whether the step creates a user
     */
    static List<Step> story(boolean createsUser) {
        return Stream.of(
                        createsUser ? USER : List.<Step>of(),
                        ACCESS,
                        GRAPH,
                        proposal("a"),
                        APPROVAL,
                        proposal("b"),
                        END)
                .flatMap(List::stream)
                .toList();
    }

    private static final List<Step> USER =
            List.of(
                    of(
                            CREATE_USER,
                            "{'name': 'noor', 'password': 'planted-horse'}",
                            "create a user"),
                    of(
                            CHANGE_USER,
                            "{'user': 'noor', 'body': {'disabled': true}}",
                            "disable a user"),
                    of(
                            CHANGE_USER,
                            "{'user': 'noor', 'body': {'disabled': false}}",
                            "enable a user"),
                    of(DELETE_USER, "{'user': 'noor'}", "delete a user"));

    private static final List<Step> ACCESS =
            List.of(
                    of(CREATE_TOKEN, "{'name': 't#'}", "create a token"),
                    of(REVOKE_TOKEN, "{'token': '$'}", "revoke a token"),
                    of(CREATE_TENANT, "{'name': 'acme#'}", "admit an administrator"),
                    of(CREATE_TENANT_TOKEN, "{'tenant': 'acme#'}", "admit an administrator"),
                    of(
                            APPLY_POLICY,
                            "{'text': 'groups: {all: [mia0, mia1, mia2]}\\nrules: [{id: r#, group: all, graphs: [g0, g1, g2], actions: [approve]}]'}",
                            "apply a policy"));

    private static final List<Step> GRAPH =
            List.of(
                    of(
                            CREATE_GRAPH,
                            "{'name': 'g#', 'schema': 'node P { k: String @key  v: String }'}",
                            "create a graph"),
                    of(
                            HIDE_PROPERTIES,
                            "{'graph': 'g#', 'body': {'hide': ['P.v']}}",
                            "change hidden properties"),
                    of(
                            HIDE_PROPERTIES,
                            "{'graph': 'g#', 'body': {'unhide': ['P.v']}}",
                            "change hidden properties"),
                    of(
                            CHANGE_RULES,
                            "{'graph': 'g#', 'body': {'captions': {'P': 'v'}}}",
                            "change the rules"),
                    of(
                            CHANGE_BRANCH,
                            "{'graph': 'g#', 'branch': 'main', 'body': {'protected': true, 'approvals': 1}}",
                            "protect a branch"));

    private static List<Step> proposal(String branch) {
        return List.of(
                of(CREATE_BRANCH, "{'graph': 'g#', 'body': {'name': '%s'}}".formatted(branch)),
                of(
                        MUTATE,
                        "{'graph': 'g#', 'body': {'on': '%1$s', 'message': 'planted', 'ops': [{'type': 'P', 'data': {'k': 'planted-%1$s', 'v': 'planted'}}]}}"
                                .formatted(branch)),
                of(
                        OPEN_REVIEW,
                        "{'graph': 'g#', 'body': {'from': '%s', 'title': 'planted', 'message': 'planted'}}"
                                .formatted(branch),
                        "open a review"));
    }

    private static final List<Step> APPROVAL =
            List.of(
                    of(
                            COMMENT_ON_REVIEW,
                            "{'graph': 'g#', 'review': '$', 'body': {'message': 'planted'}}",
                            "comment on a review"),
                    of(
                            REDACT_COMMENT,
                            "{'graph': 'g#', 'review': '$', 'body': {'comment': 2}}",
                            "redact a comment"),
                    of(
                            APPROVE_REVIEW,
                            "{'graph': 'g#', 'review': '$', 'body': {}}",
                            "approve a review"),
                    of(
                            MERGE_REVIEW,
                            "{'graph': 'g#', 'review': '$', 'body': {'message': 'planted'}}",
                            "merge a review"),
                    of(DELETE_BRANCH, "{'graph': 'g#', 'branch': 'a'}", "delete a branch"));

    private static final List<Step> END =
            List.of(
                    of(
                            MERGE_REVIEW,
                            "{'graph': 'g#', 'review': '$', 'body': {'reason': 'planted'}}",
                            "override approvals",
                            "merge a review"),
                    of(
                            ERASE_NODE,
                            "{'graph': 'g#', 'body': {'type': 'P', 'key': ['planted-a']}}",
                            "erase a node"),
                    of(RENAME_GRAPH, "{'graph': 'g#', 'body': {'name': 'h#'}}", "rename a graph"),
                    of(DELETE_GRAPH, "{'graph': 'h#', 'purge': false}", "delete a graph"),
                    of(UNDELETE_GRAPH, "{'graph': 'h#', 'body': {}}", "undelete a graph"),
                    of(DELETE_GRAPH, "{'graph': 'h#', 'purge': true}", "purge a graph"));
}
