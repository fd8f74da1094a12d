package dev.hedgerow.dynamodb.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.dynamodb.reference.TableModel.Backup;
import dev.hedgerow.dynamodb.reference.TableRequest.ExpectedResponse;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares random requests about tables with a model, valid and invalid: tables are created,
 * changed, deleted, tagged, backed up and restored. {@code -Dseed=N} selects one seed, {@code
 * -Dscale=X} scales the number of requests; more follow until each kind of response has occurred.
 */
@Timeout(600)
final class TablesReferenceTest {
    /**
     * Operations with successful responses, those that also have errors, and those with several
     * pages.
     */
    private static final int KINDS = 45;

    /** The number of requests between two times to which tables are restored later. */
    private static final int MARK = 30;

    private final long seed = Seeds.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final TableModel model = new TableModel();
    private final TableRequests tables = new TableRequests(random, model);
    private final TableFeatureRequests keeping = new TableFeatureRequests(random, model, tables);
    private final Map<String, Integer> seen = new TreeMap<>();

    @Test
    void productRespondsLikeTheModel() {
        try (var product = new Product()) {
            int count = Scale.of(3_000);
            for (int i = 0; i < count || (seen.size() < KINDS && i < 10 * count); i++) {
                TableRequest request = next();
                if (i % MARK == 0) {
                    mark(product);
                }
                ExpectedResponse expected = request.run().get();
                ApiResponse apiResponse = product.ask(request.operation(), request.json());
                compare(request, expected, apiResponse, i);
                if (request.operation().matches("(Create|Delete|Update|Restore).*")) {
                    settle(product);
                }
            }
            assertThat(seen.keySet()).as("seed %d: %s", seed, seen).hasSize(KINDS);
        }
    }

    private TableRequest next() {
        TableRequest next = model.next;
        model.next = null;
        if (next != null) {
            seen.merge(next.operation() + " further", 1, Integer::sum);
        }
        return next != null ? next : random.nextBoolean() ? tables.any() : keeping.any();
    }

    /** Records a time that is neither the time of the previous change nor of the next one. */
    private void mark(Product product) {
        product.pause();
        model.mark(product.millis());
        product.pause();
    }

    private void compare(
            TableRequest request, ExpectedResponse expected, ApiResponse apiResponse, int number) {
        boolean good = expected.type().isEmpty();
        seen.merge(request.operation() + (good ? "" : " refused"), 1, Integer::sum);
        String about =
                Answers.about(seed, number, request.operation(), request.json(), apiResponse);
        assertThat(apiResponse.error()).as(about).isEqualTo(expected.type());
        Map<String, Object> tree =
                apiResponse.body().length == 0 ? Map.of() : Json.object(apiResponse.body());
        if (!good) {
            Object message = tree.getOrDefault("message", tree.get("Message"));
            assertThat(message).as(about).isEqualTo(expected.sentence());
        }
        expected.shown()
                .forEach((place, value) ->
                        assertThat(at(tree, place)).as(about + "\n" + place).isEqualTo(value));
        if (good) {
            learn(about, expected, tree);
        }
        Backup made = model.made;
        if (made != null) {
            model.backups.put(String.valueOf(at(tree, "BackupDetails/BackupArn")), made);
            model.made = null;
        }
    }

    private static void learn(String about, ExpectedResponse expected, Map<String, Object> tree) {
        try {
            expected.learns().accept(tree);
        } catch (AssertionError e) {
            throw new AssertionError(about, e);
        }
    }

    /** The value at a position. A star stands for all elements of a list, sorted as text. */
    private static @Nullable Object at(@Nullable Object tree, String place) {
        if (place.isEmpty() || tree == null) {
            return tree instanceof BigDecimal number ? number.intValueExact() : tree;
        }
        int slash = place.indexOf('/');
        String first = slash < 0 ? place : place.substring(0, slash);
        String rest = slash < 0 ? "" : place.substring(slash + 1);
        if (first.equals("*")) {
            List<String> all =
                    ((List<?>) tree)
                            .stream().map(each -> String.valueOf(at(each, rest))).sorted().toList();
            return all.isEmpty() ? null : all;
        }
        return at(((Map<?, ?>) tree).get(first), rest);
    }

    /** Waits until every table has its expected state, and deleted ones are gone. */
    private void settle(Product product) {
        for (String name : TableRequests.NAMES) {
            while (!isSettled(product, name)) {
                product.pause();
            }
        }
    }

    private boolean isSettled(Product product, String name) {
        String json = "{\"TableName\":\"" + name + "\"}";
        ApiResponse apiResponse = product.ask("DescribeTable", json);
        if (!model.tables.containsKey(name)) {
            return apiResponse.status() != 200;
        }
        ApiResponse expiry = product.ask("DescribeTimeToLive", json);
        Object status = at(Json.object(expiry.body()), "TimeToLiveDescription/TimeToLiveStatus");
        return !Answers.text(apiResponse)
                        .matches("(?s).*Status\":\"(CREATING|UPDATING|DELETING)\".*")
                && !Objects.toString(status).endsWith("ING");
    }
}
