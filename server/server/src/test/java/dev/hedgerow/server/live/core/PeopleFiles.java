package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.ok;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.core.TreeModel.Person;
import java.util.Map;
import java.util.StringJoiner;

/** Loads people of the model into main from files. Each of them knows only itself. */
record PeopleFiles(LiveServer server, Map<String, Person> people, boolean syncs) {

    Answer loadTables(boolean isOpen) {
        String form =
                field("mode", syncs ? "sync" : "merge")
                        + (isOpen ? field("by", "P=k") : "")
                        + field("node", "P=people.csv")
                        + field("edge", "Knows=knows.csv")
                        + file("people.csv", "k,mail,name,v\n" + each("%s,%s,%s,%d"))
                        + file("knows.csv", "from,to\n" + each("%1$s,%1$s"));
        return server.ask(
                server.token(),
                "POST",
                SHOP + "/load",
                form + "--x--\r\n",
                Map.of("Content-Type", "multipart/form-data; boundary=x"));
    }

    Answer importSnapshot(String id) {
        String path = "/v1/imports/" + id + "%s?graph=shop";
        String script =
                each("CREATE (p:P {k: '%s', mail: '%s', name: '%s', v: %d})-[:Knows]->(p);");
        ok(server.ask(server.token(), "PUT", path.formatted("/files/people.cypher"), script));
        ok(
                server.post(
                        path.formatted("/proposal"),
                        Map.of(
                                "graph",
                                "shop",
                                "on",
                                "main",
                                "by",
                                Map.of("P", "k"),
                                "sync",
                                syncs)));
        Answer loaded =
                server.post(
                        path.formatted("/load"),
                        Map.of("graph", "shop", "on", "main", "overwrite", true));
        ok(server.delete(path.formatted("")));
        return loaded;
    }

    private String each(String format) {
        var text = new StringJoiner("\n");
        people.forEach((k, person) ->
                text.add(format.formatted(k, person.mail(), person.name(), person.v())));
        return text.toString();
    }

    private static String field(String name, String value) {
        return "--x\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n"
                .formatted(name, value);
    }

    private static String file(String name, String content) {
        return field("file\"; filename=\"" + name, content);
    }
}
