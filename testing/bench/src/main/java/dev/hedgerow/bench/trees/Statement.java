package dev.hedgerow.bench.trees;

import java.util.List;

/**
 * A statement about a shop, in both languages. {@code $1} and so on are integers, and {@code ADDED}
 * is the property that was added last.
 */
enum Statement {
    CUSTOMERS(
            "UNWIND range($1, $2) AS k CREATE (:Customer {id: k, name: 'customer ' + k, paid: k * 37 % 1000,"
                    + " balance: CASE WHEN k % 20 > 0 THEN k * 91 % 1000 END})",
            Statement.RANGE
                    + "INSERT INTO customer SELECT k, 'customer ' || k, k * 37 % 1000,"
                    + " CASE WHEN k % 20 > 0 THEN k * 91 % 1000 END FROM r"),
    ITEMS(
            "UNWIND range($1, $2) AS k CREATE (:Item {id: k, name: 'item ' + k, stock: 10 + k * 53 % 90})",
            Statement.RANGE + "INSERT INTO item SELECT k, 'item ' || k, 10 + k * 53 % 90 FROM r"),
    ORDERS(
            "UNWIND range($1, $2) AS k CREATE (:Purchase {id: k, lines: 10})",
            Statement.RANGE + "INSERT INTO purchase (id, lines) SELECT k, 10 FROM r"),
    LINES(
            "UNWIND range($1, $2) AS k MATCH (p:Purchase {id: k / 10}), (i:Item {id: k * 7919 % $3})"
                    + " CREATE (p)-[:LINE {amount: 1 + k % 499}]->(i)",
            Statement.RANGE + "INSERT INTO line SELECT k / 10, k * 7919 % $3, 1 + k % 499 FROM r"),
    ADD_LINE(
            "MATCH (p:Purchase {id: $1}), (i:Item {id: $2}) CREATE (p)-[:LINE {amount: 3}]->(i)",
            "INSERT INTO line VALUES ($1, $2, 3)"),
    SELL(
            "MATCH (i:Item {id: $1}) SET i.stock = i.stock - $2",
            "UPDATE item SET stock = stock - $2 WHERE id = $1"),
    RESTOCK(
            "MATCH (i:Item) WHERE i.stock < 10 SET i.stock = i.stock + 100",
            "UPDATE item SET stock = stock + 100 WHERE stock < 10"),
    BACKFILL(
            "MATCH (c:Customer) SET c.ADDED = c.paid / 400",
            "UPDATE customer SET ADDED = paid / 400"),
    FILL_GAPS(
            "MATCH (c:Customer) WHERE c.balance IS NULL AND c.id % 7 = $1 SET c.balance = 0",
            "UPDATE customer SET balance = 0 WHERE balance IS NULL AND id % 7 = $1"),
    DELETE_GAPS(
            "MATCH (c:Customer) WHERE c.balance IS NULL AND c.id % 7 = $1 DELETE c",
            "DELETE FROM customer WHERE balance IS NULL AND id % 7 = $1"),
    NOT_BACKFILLED(
            "MATCH (c:Customer) RETURN count(*) - count(c.ADDED)",
            "SELECT count(*) - count(ADDED) FROM customer"),
    SEGMENTS(
            "MATCH (c:Customer) RETURN c.ADDED AS segment, count(*), sum(c.paid) ORDER BY segment",
            "SELECT ADDED, count(*), sum(paid) FROM customer GROUP BY 1 ORDER BY 1"),
    GAPS(
            "MATCH (c:Customer) RETURN count(*), count(c.balance), min(c.paid), max(c.paid)",
            "SELECT count(*), count(balance), min(paid), max(paid) FROM customer"),
    WRONG_LINE_COUNTS(
            "MATCH (p:Purchase)-[:LINE]->() WITH p, count(*) AS found WHERE found <> p.lines RETURN count(*)",
            "SELECT count(*) FROM (SELECT 1 FROM purchase p JOIN line ON purchase = p.id"
                    + " GROUP BY p.id HAVING count(*) <> max(lines))"),
    SALES(
            "MATCH ()-[l:LINE]->(i:Item) WHERE i.id < $1 RETURN sum(l.amount), sum(i.stock)",
            "SELECT sum(amount), sum(stock) FROM item i JOIN line ON item = i.id WHERE i.id < $1"),
    ONE_ORDER(
            "MATCH (:Purchase {id: $1})-[:LINE]->(i) RETURN count(*), sum(i.stock)",
            "SELECT count(*), sum(stock) FROM line JOIN item i ON item = i.id WHERE purchase = $1"),
    STOCK("MATCH (i:Item) RETURN sum(i.stock)", "SELECT sum(stock) FROM item");

    private static final String RANGE =
            "WITH RECURSIVE r(k) AS (SELECT $1 UNION ALL SELECT k + 1 FROM r WHERE k < $2) ";

    private final String cypher;
    private final String sql;

    Statement(String cypher, String sql) {
        this.cypher = cypher;
        this.sql = sql;
    }

    String cypher(String added) {
        return cypher.replace("ADDED", added);
    }

    String sql(String added, List<Integer> arguments) {
        String text = sql.replace("ADDED", added);
        for (int i = 0; i < arguments.size(); i++) {
            text = text.replace("$" + (i + 1), arguments.get(i).toString());
        }
        return text;
    }
}
