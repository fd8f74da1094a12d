package dev.hedgerow.database;

import java.nio.file.Path;
import java.util.Map;

/** A program that writes pairs of nodes until it is killed, and prints each acknowledged number. */
final class Writer {
    private Writer() {}

    static void main(String[] arguments) {
        try (Database db = Database.open(Path.of(arguments[0]))) {
            Session log = db.graphs().isEmpty() ? db.createGraph("log") : db.session("log");
            for (long i = log.run("MATCH (a:A) RETURN count(a) AS n").single().integer("n");
                    ;
                    i++) {
                try (var tx = log.begin()) {
                    tx.run("CREATE (:A {i: $i})", Map.of("i", i));
                    tx.run("MATCH (a:A {i: $i}) CREATE (a)-[:THEN]->(:B)", Map.of("i", i));
                    tx.commit();
                }
                System.out.println(i);
            }
        }
    }
}
