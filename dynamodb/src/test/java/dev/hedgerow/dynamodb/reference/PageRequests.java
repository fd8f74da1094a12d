package dev.hedgerow.dynamodb.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.reference.TableModel.Backup;
import dev.hedgerow.dynamodb.reference.TableModel.Table;
import dev.hedgerow.dynamodb.reference.TableRequest.ExpectedResponse;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lists with several pages. The next page is requested at once, and all pages together contain
 * everything once.
 */
final class PageRequests {
    private final SplittableRandom random;
    private final TableModel model;
    private final TableRequests tables;

    PageRequests(SplittableRandom random, TableModel model, TableRequests tables) {
        this.random = random;
        this.model = model;
        this.tables = tables;
    }

    /**
     * A list with several pages.
     *
     * @param members of every request for the list, such as {@code 'Limit':3}
     * @param most the maximum number of entries on a page
     * @param entries extracts the entries of a response
     * @param more the members that request the next page, if there is one
     */
    private record Pages(
            String operation,
            String members,
            int most,
            Function<Map<String, Object>, List<String>> entries,
            Function<Map<String, Object>, Optional<String>> more) {}

    /** The page that begins at {@code from} and contains the next entries of {@code left}. */
    private TableRequest page(
            Pages pages,
            String from,
            List<String> before,
            Function<ExpectedResponse, ExpectedResponse> unless,
            List<String> all) {
        return TableRequests.request(
                pages.operation(),
                "{" + pages.members() + from + "}",
                () ->
                        unless.apply(
                                ExpectedResponse.ok()
                                        .learning(answer -> {
                                            List<String> entries = pages.entries().apply(answer);
                                            assertThat(entries)
                                                    .hasSizeLessThanOrEqualTo(pages.most());
                                            var sofar = new ArrayList<>(before);
                                            sofar.addAll(entries);
                                            Optional<String> more = pages.more().apply(answer);
                                            if (more.isPresent()) {
                                                assertThat(entries)
                                                        .as("a page on the way")
                                                        .isNotEmpty();
                                                model.next =
                                                        page(
                                                                pages,
                                                                more.get(),
                                                                sofar,
                                                                Function.identity(),
                                                                all);
                                            } else {
                                                assertThat(sofar)
                                                        .containsExactlyInAnyOrderElementsOf(all);
                                            }
                                        })));
    }

    private static List<Map<?, ?>> list(@Nullable Object tree) {
        var list = new ArrayList<Map<?, ?>>();
        for (Object each : (List<?>) Objects.requireNonNull(tree)) {
            list.add((Map<?, ?>) each);
        }
        return list;
    }

    private static String text(Map<?, ?> tree, String name) {
        return Objects.requireNonNull(tree.get(name)).toString();
    }

    private static Optional<String> member(Map<String, Object> answer, String name, String json) {
        return Optional.ofNullable(answer.get(name)).map(value -> json.formatted(value));
    }

    TableRequest tags() {
        String name = tables.name();
        String arn = "arn:aws:dynamodb:us-east-1:000000000000:table/" + name;
        Table table = model.tables.get(name);
        var pages =
                new Pages(
                        "ListTagsOfResource",
                        "'ResourceArn':'" + arn + "'",
                        25,
                        answer ->
                                list(answer.get("Tags")).stream()
                                        .map(tag -> text(tag, "Key") + "=" + text(tag, "Value"))
                                        .toList(),
                        answer -> member(answer, "NextToken", ",'NextToken':'%s'"));
        if (table == null) {
            String sentence =
                    "Requested resource not found: ResourcArn: %s not found".formatted(arn);
            ExpectedResponse notFound =
                    ExpectedResponse.error("ResourceNotFoundException", sentence);
            return page(pages, "", List.of(), _ -> notFound, List.of());
        }
        var all = new ArrayList<String>();
        table.tags.forEach((key, value) -> all.add(key + "=" + value));
        return page(pages, "", List.of(), Function.identity(), all);
    }

    TableRequest backups() {
        List<Backup> some = List.copyOf(model.backups.values());
        String name =
                some.isEmpty() || random.nextInt(4) == 0
                        ? tables.name()
                        : some.get(random.nextInt(some.size())).table();
        int max = random.nextInt(1, 4);
        var pages =
                new Pages(
                        "ListBackups",
                        "'TableName':'%s','Limit':%d".formatted(name, max),
                        max,
                        answer ->
                                list(answer.get("BackupSummaries")).stream()
                                        .map(backup -> text(backup, "BackupName"))
                                        .toList(),
                        answer ->
                                member(
                                        answer,
                                        "LastEvaluatedBackupArn",
                                        ",'ExclusiveStartBackupArn':'%s'"));
        List<String> all =
                model.backups.values().stream()
                        .filter(backup -> backup.table().equals(name))
                        .map(Backup::name)
                        .toList();
        return page(pages, "", List.of(), Function.identity(), all);
    }

    TableRequest scan() {
        return items("Scan", "", _ -> Optional.empty());
    }

    /** All items of the single partition. */
    TableRequest query() {
        return items(
                "Query",
                ",'IndexName':'byg','KeyConditionExpression':'g = :g','ExpressionAttributeValues':{':g':{'S':'g'}}",
                table ->
                        table.indexed
                                ? Optional.empty()
                                : Optional.of(
                                        ExpectedResponse.wrong(
                                                "The table does not have the specified index: byg")));
    }

    private TableRequest items(
            String operation, String members, Function<Table, Optional<ExpectedResponse>> wrong) {
        String name = tables.name();
        int max = random.nextInt(1, 5);
        var pages =
                new Pages(
                        operation,
                        "'TableName':'%s','Limit':%d%s".formatted(name, max, members),
                        max,
                        PageRequests::items,
                        answer ->
                                Optional.ofNullable((Map<?, ?>) answer.get("LastEvaluatedKey"))
                                        .map(PageRequests::start));
        Table table = model.tables.get(name);
        if (table == null) {
            ExpectedResponse notFound =
                    ExpectedResponse.error(
                            "ResourceNotFoundException", "Requested resource not found");
            return page(pages, "", List.of(), _ -> notFound, List.of());
        }
        Function<ExpectedResponse, ExpectedResponse> unless =
                good -> wrong.apply(table).orElse(good);
        var all = new ArrayList<String>();
        table.items.forEach((key, value) -> all.add(key + "=" + value));
        return page(pages, "", List.of(), unless, all);
    }

    private static List<String> items(Map<String, Object> answer) {
        var items = new ArrayList<String>();
        for (Map<?, ?> item : list(answer.get("Items"))) {
            Map<String, ModelValue> attributes = ModelValue.attributes(item);
            BigDecimal value = ModelValue.in(attributes, "v").number();
            items.add(ModelValue.in(attributes, "pk").body() + "=" + value.toPlainString());
        }
        assertThat(answer.get("Count")).isEqualTo(BigDecimal.valueOf(items.size()));
        return items;
    }

    private static String start(Map<?, ?> key) {
        var parts = new ArrayList<String>();
        key.forEach((name, value) ->
                parts.add("'%s':{'S':'%s'}".formatted(name, text((Map<?, ?>) value, "S"))));
        return ",'ExclusiveStartKey':{" + String.join(",", parts) + "}";
    }
}
