package dev.hedgerow.tables;

import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.api.TableEndpoints.OfAction;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.dynamodb.Permission;
import dev.hedgerow.dynamodb.TableRanges;
import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Target;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The DynamoDB API for holders of an access token. Tables have no tenant, as DynamoDB has one
 * account, so a token for some graphs has no access to them.
 */
record TableResource(Core core, Tables tables) {

    /** The maximum length of a stored response for repeated requests. */
    private static final int KEPT_MAX = 64 << 10;

    private static final String REFUSED = "refused ";

    List<Route> routes() {
        return List.of(
                Route.replying(TableEndpoints.USE_TABLES, this::run)
                        .needs(Privilege.READ, "use tables")
                        .auditedByItself());
    }

    /** The right is checked before the body is read, and again after it. */
    private Reply run(Call call, OfAction request) {
        checkRight(call.principal(), request.action());
        byte[] body = call.bytes();
        byte[] answer = run(call.reauthenticate(), request.action(), body, call.key());
        return new Reply.Bytes(200, answer, "application/json", Map.of());
    }

    /**
     * Executes an operation of the DynamoDB API. Reads need the right to read, writes of items the
     * right to write, and everything else the right to administer. A repeated write with an
     * idempotency key gets the first response.
     *
     * @param body the JSON of the request @return the JSON of the response
     * @throws HedgerowException FORBIDDEN, or the error of the operation; OUTCOME_UNKNOWN for a
     *     repeated request if the outcome of the first is unknown
     */
    private byte[] run(Principal principal, String operation, byte[] body, Optional<String> key) {
        checkRight(principal, operation);
        Privilege needed = TableActions.needed(operation);
        if (needed == Privilege.ADMINISTER) {
            core.audit().announce(principal, "change a table", "", table(body), operation);
        }
        if (needed == Privilege.READ || key.isEmpty()) {
            return answer(operation, body);
        }
        String act =
                "table %s %s"
                        .formatted(
                                operation,
                                HexFormat.of()
                                        .formatHex(
                                                Digests.sha256(
                                                        new String(body, StandardCharsets.UTF_8))));
        Optional<String> answerKey = key.map(text -> text + "/answer");
        if (core.once().execute(principal, key, act, _ -> "begun").replayed()) {
            return repeated(core.once().previousResult(principal, answerKey, act), operation);
        }
        try {
            byte[] answer = answer(operation, body);
            keep(principal, answerKey, act, new String(answer, StandardCharsets.UTF_8));
            return answer;
        } catch (HedgerowException e) {
            if (!e.failure().kind().ours()) {
                keep(
                        principal,
                        answerKey,
                        act,
                        REFUSED + e.failure().name() + " " + e.getMessage());
            }
            throw e;
        }
    }

    private void checkRight(Principal principal, String operation) {
        core.authorizer()
                .checkOperator(principal, TableActions.needed(operation), "use " + operation);
    }

    /** The table that a request names. The operation reports a malformed one. */
    private static String table(byte[] body) {
        try {
            JsonNode request = JsonMapper.shared().readTree(body);
            return request.path("TableName").asString(request.path("ResourceArn").asString(""));
        } catch (JacksonException _) {
            return "";
        }
    }

    private void keep(Principal principal, Optional<String> key, String act, String answer) {
        if (answer.length() <= KEPT_MAX) {
            var _ = core.once().execute(principal, key, act, _ -> answer);
        }
    }

    private static byte[] repeated(Optional<String> answer, String operation) {
        String text =
                answer.orElseThrow(() ->
                        HedgerowException.of(
                                Failure.OUTCOME_UNKNOWN,
                                "The outcome of the first %s with this idempotency key is unknown: read the table to find out"
                                        .formatted(operation)));
        if (text.startsWith(REFUSED)) {
            String[] parts = text.split(" ", 3);
            throw HedgerowException.of(Failure.valueOf(parts[1]), parts[2]);
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private byte[] answer(String operation, byte[] body) {
        ApiResponse apiResponse = tables.answer(operation, body, Permission.ALL);
        if (apiResponse.error().isEmpty()) {
            return apiResponse.body();
        }
        throw HedgerowException.of(
                failure(apiResponse.error()),
                sentence(operation, apiResponse),
                Map.of("error", apiResponse.error()));
    }

    private static Failure failure(String error) {
        return switch (error) {
            case "ResourceNotFoundException", "TableNotFoundException", "BackupNotFoundException" ->
                    Failure.NOT_FOUND;
            case "ConditionalCheckFailedException", "TransactionCanceledException" ->
                    Failure.PRECONDITION_FAILED;
            case "TransactionConflictException" -> Failure.TRANSACTION_CONFLICT;
            case "TableAlreadyExistsException" -> Failure.ALREADY_EXISTS;
            case "ResourceInUseException", "TableInUseException" -> Failure.WRONG_STATE;
            case "IdempotentParameterMismatchException" -> Failure.TOKEN_REUSED;
            case "LimitExceededException" -> Failure.LIMIT_EXCEEDED;
            case "AccessDeniedException" -> Failure.FORBIDDEN;
            case "ServiceUnavailableException" -> Failure.UNAVAILABLE;
            case "InternalServerError" -> Failure.INTERNAL;
            default -> Failure.INVALID_REQUEST;
        };
    }

    private static String sentence(String operation, ApiResponse apiResponse) {
        return apiResponse.sentence().isEmpty()
                ? "%s was rejected with %s".formatted(operation, apiResponse.error())
                : "%s was rejected: %s".formatted(operation, apiResponse.sentence());
    }

    /** The target of a table's operations. */
    Target target(Principal principal, String table) {
        checkRight(principal, "DescribeTable");
        try (var now = core.store().snapshot()) {
            return TableRanges.of(now, table).target();
        }
    }
}
