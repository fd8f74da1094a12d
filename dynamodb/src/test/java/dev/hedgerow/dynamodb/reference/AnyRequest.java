package dev.hedgerow.dynamodb.reference;

import java.util.SplittableRandom;

/** Generates a request of any kind. */
final class AnyRequest {
    private final SplittableRandom random;
    private final ItemRequests items;
    private final ListRequests lists;
    private final BatchRequests batches;
    private final LegacyRequests legacy;
    private final StatementRequests statements;
    private final StatementGroups groups;
    private final KeyedStatements keyed;
    private final InvalidStatements invalidStatements;
    private final InvalidValues invalidValues;
    private final InvalidMembers invalidMembers;

    AnyRequest(SplittableRandom random, Model model) {
        this.random = random;
        var requestGenerator = new RequestGenerator(random, model);
        items = new ItemRequests(requestGenerator);
        lists = new ListRequests(requestGenerator);
        batches = new BatchRequests(requestGenerator);
        legacy = new LegacyRequests(requestGenerator);
        statements = new StatementRequests(requestGenerator);
        groups = new StatementGroups(requestGenerator, statements);
        keyed = new KeyedStatements(random, model);
        invalidStatements = new InvalidStatements(random);
        invalidValues = new InvalidValues(random);
        invalidMembers = new InvalidMembers(random);
    }

    /**
     * @param indexed whether the index can be read
     */
    Request any(boolean indexed) {
        return switch (random.nextInt(17)) {
            case 0, 1 -> items.change("Put", "PutItem", "Item");
            case 2, 3, 4 -> items.change("Update", "UpdateItem", "Key");
            case 5 -> items.change("Delete", "DeleteItem", "Key");
            case 6 -> items.get();
            case 7 -> random.nextBoolean() ? lists.query() : lists.scan();
            case 8 -> random.nextBoolean() ? batches.batchGet() : batches.batchWrite();
            case 9 -> random.nextBoolean() ? batches.transactGet() : batches.transactWrite();
            case 10 -> indexed ? lists.ofIndex() : lists.query();
            case 11 -> random.nextBoolean() ? legacy.change() : legacy.update();
            case 12 -> legacy.list();
            case 13 -> groups.any();
            case 14 -> keyed.any();
            case 15 -> invalid();
            default -> statements.any();
        };
    }

    private Request invalid() {
        return switch (random.nextInt(3)) {
            case 0 -> invalidStatements.any();
            case 1 -> invalidValues.any();
            default -> invalidMembers.any();
        };
    }
}
