package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.junit.ArchTest;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** People can reach each endpoint with a command. */
final class EndpointRules {
    /** Endpoints without a command, by the reason. */
    private static final Map<String, List<String>> WITHOUT_COMMAND =
            Map.of(
                    "for the views of the console",
                    List.of(
                            "BEGIN_SESSION",
                            "WATCH_ALL",
                            "SHOW_BRANCH",
                            "CHECK_QUERY",
                            "RELATIONSHIP_HISTORY",
                            "COMPARE",
                            "LIST_SLOW_QUERIES"),
                    "a program holds them across requests",
                    List.of(
                            "BEGIN_TRANSACTION",
                            "RUN_STATEMENT",
                            "RENEW_TRANSACTION",
                            "COMMIT_TRANSACTION",
                            "ROLL_BACK_TRANSACTION"),
                    "the command line reads and writes rows with Cypher",
                    List.of("FIND", "MUTATE", "SHOW_NODE"),
                    "agents use them through MCP",
                    List.of("CHECK_MERGE", "FORGET", "RECALL"),
                    "for other programs: servers, probes, Prometheus, generators, consumers of changes",
                    List.of(
                            "JOIN_CLUSTER",
                            "HEALTH",
                            "METRICS",
                            "OPENAPI",
                            "FEED",
                            "RECEIVE_PUSH"));

    @ArchTest
    static void everyEndpointHasACommandOrAReason(JavaClasses classes) {
        var missing = new TreeSet<String>();
        classes.stream()
                .filter(type ->
                        type.getPackageName().matches("dev\\.hedgerow\\.(api|client|cli)\\b.*"))
                .filter(type ->
                        type.isInterface() && !type.getSimpleName().equals("ConsoleEndpoints"))
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getRawType().getName().equals("dev.hedgerow.api.Endpoint"))
                .map(JavaField::getName)
                .forEach(missing::add);

        missing.removeAll(constantsOfCommands(classes));

        assertThat(missing)
                .containsExactlyInAnyOrderElementsOf(
                        WITHOUT_COMMAND.values().stream().flatMap(List::stream).toList());
    }

    /** The constants of api that commands read, also through methods of the Java client. */
    private static Set<String> constantsOfCommands(JavaClasses classes) {
        var pending = new ArrayDeque<JavaCodeUnit>();
        classes.stream()
                .filter(type ->
                        type.getPackageName().matches("dev\\.hedgerow\\.cli(?!\\.demo)(\\..*)?"))
                .forEach(type -> pending.addAll(type.getCodeUnits()));
        var seen = new HashSet<>(pending);
        var constants = new TreeSet<String>();
        while (!pending.isEmpty()) {
            JavaCodeUnit code = pending.remove();
            code.getFieldAccesses().stream()
                    .filter(access -> access.getTargetOwner().getSimpleName().endsWith("Endpoints"))
                    .forEach(access -> constants.add(access.getName()));
            Stream.concat(
                            code.getCallsFromSelf().stream(),
                            code.getCodeUnitReferencesFromSelf().stream())
                    .filter(call ->
                            call.getTargetOwner()
                                    .getPackageName()
                                    .startsWith("dev.hedgerow.client"))
                    .flatMap(call -> call.getTarget().resolveMember().stream())
                    .filter(seen::add)
                    .forEach(pending::add);
        }
        return constants;
    }
}
