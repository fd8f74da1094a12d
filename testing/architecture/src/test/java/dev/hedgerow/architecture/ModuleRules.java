package dev.hedgerow.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The module map: which modules can use each other. They use only root packages. */
final class ModuleRules {
    private static final String ROOT = "dev.hedgerow.";

    /**
     * The server's view of the database, which keeps its root package small
     * (docs/internals/server.md).
     */
    private static final String FOR_THE_SERVER = ROOT + "database.host";

    /** The base of all features, which offers a package for each subject. */
    private static final String BY_SUBJECT = "core";

    /** Each module with the modules that it can use. A new entry needs a good reason. */
    private static final Map<String, Set<String>> MAY_USE =
            Map.ofEntries(
                    Map.entry("kernel", Set.of()),
                    Map.entry("harness", Set.of()),
                    Map.entry("consensus", Set.of("kernel")),
                    Map.entry("disk", Set.of()),
                    Map.entry("store", Set.of("kernel", "consensus", "disk")),
                    Map.entry("search", Set.of("kernel")),
                    Map.entry("raft", Set.of("kernel", "consensus")),
                    Map.entry("dynamodb", Set.of("kernel", "store", "operations")),
                    Map.entry("files", Set.of("kernel")),
                    Map.entry("egress", Set.of("kernel")),
                    Map.entry("moves", Set.of("kernel", "store")),
                    Map.entry("operations", Set.of("kernel", "store")),
                    Map.entry("fleet", Set.of("kernel", "store")),
                    Map.entry("cells", Set.of("kernel", "store")),
                    Map.entry("machines", Set.of("kernel", "store", "operations", "cells")),
                    Map.entry("ec2", Set.of("kernel", "machines")),
                    Map.entry("cluster", Set.of("kernel", "consensus", "store", "raft")),
                    Map.entry("schema", Set.of("kernel", "store", "files", "search")),
                    Map.entry("imports", Set.of("kernel", "files", "schema")),
                    Map.entry("exports", Set.of("kernel", "files", "schema")),
                    Map.entry(
                            "connectors", Set.of("kernel", "files", "schema", "imports", "egress")),
                    Map.entry("graph", Set.of("kernel", "disk", "store", "files", "schema")),
                    Map.entry("cypher", Set.of("kernel", "search")),
                    Map.entry(
                            "columns",
                            Set.of("kernel", "files", "schema", "graph", "cypher", "search")),
                    Map.entry("embeddings", Set.of("kernel")),
                    Map.entry("onnx", Set.of("kernel", "embeddings")),
                    Map.entry(
                            "query",
                            Set.of(
                                    "kernel",
                                    "embeddings",
                                    "store",
                                    "schema",
                                    "graph",
                                    "operations",
                                    "cypher",
                                    "columns",
                                    "search")),
                    Map.entry(
                            "database",
                            Set.of(
                                    "kernel",
                                    "files",
                                    "store",
                                    "search",
                                    "operations",
                                    "fleet",
                                    "cells",
                                    "schema",
                                    "graph",
                                    "cypher",
                                    "columns",
                                    "embeddings",
                                    "query")),
                    Map.entry(
                            "core",
                            Set.of(
                                    "exports",
                                    "kernel",
                                    "consensus",
                                    "store",
                                    "cluster",
                                    "operations",
                                    "cells",
                                    "egress",
                                    "files",
                                    "schema",
                                    "graph",
                                    "cypher",
                                    "columns",
                                    "query",
                                    "database",
                                    "api")),
                    Map.entry(
                            "reviews",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "operations",
                                    "schema",
                                    "graph",
                                    "cypher",
                                    "columns",
                                    "query",
                                    "database",
                                    "api",
                                    "core")),
                    Map.entry(
                            "releases",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "operations",
                                    "graph",
                                    "query",
                                    "database",
                                    "api",
                                    "core",
                                    "reviews")),
                    Map.entry(
                            "uploads",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "operations",
                                    "cells",
                                    "files",
                                    "schema",
                                    "imports",
                                    "graph",
                                    "cypher",
                                    "query",
                                    "database",
                                    "api",
                                    "core",
                                    "reviews")),
                    Map.entry(
                            "memory",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "operations",
                                    "search",
                                    "schema",
                                    "graph",
                                    "cypher",
                                    "query",
                                    "database",
                                    "api",
                                    "core",
                                    "reviews")),
                    Map.entry(
                            "sources",
                            Set.of(
                                    "exports",
                                    "cells",
                                    "kernel",
                                    "store",
                                    "operations",
                                    "egress",
                                    "files",
                                    "schema",
                                    "connectors",
                                    "graph",
                                    "dynamodb",
                                    "query",
                                    "database",
                                    "api",
                                    "core",
                                    "reviews",
                                    "releases")),
                    Map.entry(
                            "archives",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "operations",
                                    "cells",
                                    "egress",
                                    "files",
                                    "schema",
                                    "exports",
                                    "graph",
                                    "query",
                                    "database",
                                    "api",
                                    "core")),
                    Map.entry(
                            "automation",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "operations",
                                    "cells",
                                    "egress",
                                    "graph",
                                    "database",
                                    "api",
                                    "core")),
                    Map.entry(
                            "placement",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "cluster",
                                    "operations",
                                    "fleet",
                                    "cells",
                                    "machines",
                                    "egress",
                                    "moves",
                                    "graph",
                                    "dynamodb",
                                    "query",
                                    "database",
                                    "api",
                                    "core",
                                    "archives")),
                    Map.entry(
                            "tables",
                            Set.of("kernel", "store", "operations", "dynamodb", "api", "core")),
                    Map.entry(
                            "access",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "cells",
                                    "egress",
                                    "graph",
                                    "cypher",
                                    "database",
                                    "api",
                                    "core")),
                    Map.entry("http", Set.of("kernel", "api", "core")),
                    Map.entry(
                            "bolt",
                            Set.of(
                                    "kernel",
                                    "consensus",
                                    "cluster",
                                    "cells",
                                    "schema",
                                    "graph",
                                    "cypher",
                                    "query",
                                    "database",
                                    "core")),
                    Map.entry(
                            "server",
                            Set.of(
                                    "kernel",
                                    "store",
                                    "cluster",
                                    "search",
                                    "operations",
                                    "fleet",
                                    "cells",
                                    "machines",
                                    "egress",
                                    "moves",
                                    "files",
                                    "schema",
                                    "graph",
                                    "dynamodb",
                                    "cypher",
                                    "columns",
                                    "embeddings",
                                    "query",
                                    "database",
                                    "api",
                                    "core",
                                    "reviews",
                                    "memory",
                                    "uploads",
                                    "releases",
                                    "sources",
                                    "archives",
                                    "automation",
                                    "placement",
                                    "tables",
                                    "console",
                                    "access",
                                    "http",
                                    "bolt")),
                    Map.entry("api", Set.of("kernel")),
                    Map.entry("console", Set.of()),
                    Map.entry("client", Set.of("kernel", "api")),
                    Map.entry("packagedserver", Set.of("kernel", "harness", "client", "api")),
                    Map.entry(
                            "cli",
                            Set.of(
                                    "kernel",
                                    "api",
                                    "client",
                                    "files",
                                    "schema",
                                    "exports",
                                    "connectors",
                                    "imports")),
                    Map.entry(
                            "testsupport",
                            Set.of(
                                    "kernel",
                                    "harness",
                                    "consensus",
                                    "disk",
                                    "store",
                                    "simulationruntime")),
                    Map.entry("simulationruntime", Set.of("kernel", "disk")),
                    Map.entry(
                            "torture",
                            Set.of("kernel", "api", "client", "packagedserver", "simulation")),
                    Map.entry(
                            "simulation",
                            Set.of(
                                    "kernel",
                                    "moves",
                                    "simulationruntime",
                                    "consensus",
                                    "disk",
                                    "store",
                                    "files",
                                    "schema",
                                    "graph",
                                    "operations",
                                    "fleet",
                                    "cells",
                                    "cypher",
                                    "columns",
                                    "query")));

    @ArchTest
    static final ArchRule MODULES_USE_ONLY_WHAT_THEY_MAY_THROUGH_ITS_DOOR =
            ArchRuleDefinition.classes()
                    .should(
                            new ArchCondition<JavaClass>(
                                    "use only allowed modules, through their root packages") {
                                @Override
                                public void check(JavaClass type, ConditionEvents events) {
                                    type.getDirectDependenciesFromSelf()
                                            .forEach(use -> checkUse(use, events));
                                }
                            });

    @ArchTest
    static void everyModuleIsSeen(JavaClasses classes) {
        Set<String> seen =
                classes.stream()
                        .map(type -> moduleOf(type.getPackageName()))
                        .collect(Collectors.toSet());
        if (!seen.containsAll(MAY_USE.keySet())) {
            throw new AssertionError("modules seen: " + seen);
        }
    }

    private static void checkUse(Dependency use, ConditionEvents events) {
        String target = use.getTargetClass().getPackageName();
        String user = moduleOf(use.getOriginClass().getPackageName());
        String used = moduleOf(target);
        boolean allowed =
                used.isEmpty()
                        || used.equals(user)
                        || (MAY_USE.getOrDefault(user, Set.of()).contains(used)
                                && (target.equals(ROOT + used)
                                        || FOR_THE_SERVER.equals(target)
                                        || used.equals(BY_SUBJECT)));
        if (!allowed) {
            events.add(SimpleConditionEvent.violated(use, use.getDescription()));
        }
    }

    private static String moduleOf(String packageName) {
        if (!packageName.startsWith(ROOT)) {
            return "";
        }
        int end = packageName.indexOf('.', ROOT.length());
        return packageName.substring(ROOT.length(), end < 0 ? packageName.length() : end);
    }
}
