package dev.hedgerow.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.HasDescription;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks which packages access the environment, and which module uses which library. */
final class BoundaryRules {
    /** Separate programs, which do not run in the simulation. */
    private static final String[] PROGRAMS = {
        "dev.hedgerow.server..",
        "dev.hedgerow.cli..",
        "dev.hedgerow.harness..",
        "dev.hedgerow.packagedserver..",
        "dev.hedgerow.testsupport..",
        "dev.hedgerow.simulation..",
        "dev.hedgerow.torture.."
    };

    private static final String[] OUTSIDE = {
        "dev.hedgerow.kernel..",
        "dev.hedgerow.client..",
        "dev.hedgerow.cli..",
        "dev.hedgerow.bench..",
        "dev.hedgerow.harness..",
        "dev.hedgerow.simulation..",
        "dev.hedgerow.torture.."
    };

    private static final ArchCondition<JavaClass> USE_THE_MACHINE =
            access(
                    "java.time.Instant.now()",
                    "java.lang.System.nanoTime()",
                    "java.lang.System.currentTimeMillis()",
                    // in two parts, because RepositoryIsTidyTest searches for this call
                    "java.lang.Thread.sleep" + "(long)",
                    "java.lang.Thread.ofVirtual()",
                    "java.lang.Thread.ofPlatform()",
                    "java.util.UUID.randomUUID()",
                    "java.util.concurrent.ThreadLocalRandom.current()",
                    "java.util.Random.<init>()");

    @ArchTest
    static final ArchRule TIME_THREADS_AND_CHANCE_COME_FROM_THE_WORLD =
            noClasses()
                    .that(resideOutsideOfPackages(OUTSIDE))
                    .should(USE_THE_MACHINE)
                    .because(
                            "the simulation runs a complete server from one seed; use kernel's Environment");

    @ArchTest
    static final ArchRule VALUES_OF_CALLERS_ARE_IN_NO_TABLE_WITHOUT_A_BOUND =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "dev.hedgerow.schema..",
                            "dev.hedgerow.files..",
                            "dev.hedgerow.imports..",
                            "dev.hedgerow.graph..",
                            "dev.hedgerow.columns..",
                            "dev.hedgerow.cypher..",
                            "dev.hedgerow.query..",
                            "dev.hedgerow.database..",
                            "dev.hedgerow.core..",
                            "dev.hedgerow.reviews..",
                            "dev.hedgerow.releases..",
                            "dev.hedgerow.memory..",
                            "dev.hedgerow.uploads..",
                            "dev.hedgerow.dynamodb..")
                    .should(
                            access(
                                    "java.util.Set.copyOf(java.util.Collection)",
                                    "java.util.Map.copyOf(java.util.Map)"))
                    .because("they take quadratic time for keys with one hash code; use ValueMap");

    @ArchTest
    static final ArchRule EVERY_POOL_OF_THE_HEAP_IS_IN_ITS_BUDGET =
            noClasses()
                    .that(resideOutsideOfPackages("dev.hedgerow.bench.."))
                    .and()
                    .doNotHaveSimpleName("HeapBudget")
                    // It has no pools, and derives the memory of the machine from its own heap.
                    .and()
                    .doNotHaveSimpleName("Launcher")
                    .should(access("java.lang.Runtime.maxMemory()"))
                    .because("the shares of the heap must add up; name yours in HeapBudget");

    /** The classes that hold a {@code DiskClaim} for the files that they open. */
    private static final String CLAIMING =
            "DiskClaim|ChunkFile|SpillFile|MappedTables|SegmentWriter|RequestContent|ModelHub";

    /** The store, its logs and copies, and the few small files and libraries that a start needs. */
    private static final String OF_THE_STORE =
            "Backups|Platform|LogFile|WalTailCheck|ClusterRecovery|StoreCopies|CommitMark|VoteFile|CellBackup|RocksLibrary|NativeLibraries|DurableFiles|FolderLock|ServerFiles|KeptPorts|Logs";

    /** These only read, or write outside every data directory. */
    private static final String ELSEWHERE =
            "ParquetSource|BatchReader|FolderLocation|Manifest|LocalProvider";

    private static final Set<String> WRITING_CALLS =
            Set.of(
                    "Files.newOutputStream",
                    "Files.newBufferedWriter",
                    "Files.newByteChannel",
                    "Files.write",
                    "Files.writeString",
                    "Files.copy",
                    "FileChannel.open",
                    "AsynchronousFileChannel.open",
                    "FileOutputStream.<init>",
                    "FileWriter.<init>",
                    "RandomAccessFile.<init>",
                    "FileHandler.<init>",
                    "BodySubscribers.ofFile",
                    "BodyHandlers.ofFile",
                    "FSDirectory.open",
                    "MMapDirectory.<init>",
                    "MultiPartFormData.getParts");

    @ArchTest
    static final ArchRule EVERY_FILE_OF_A_DATA_DIRECTORY_IS_IN_THE_DISK_BUDGET =
            noClasses()
                    .that(
                            resideOutsideOfPackages(
                                    "dev.hedgerow.client..",
                                    "dev.hedgerow.cli..",
                                    "dev.hedgerow.bench..",
                                    "dev.hedgerow.harness..",
                                    "dev.hedgerow.packagedserver..",
                                    "dev.hedgerow.testsupport..",
                                    "dev.hedgerow.simulation..",
                                    "dev.hedgerow.torture.."))
                    .and()
                    .haveNameNotMatching(
                            ".*\\.(%s|%s|%s)(\\$.*)?".formatted(CLAIMING, OF_THE_STORE, ELSEWHERE))
                    .should(access("a file for writing", BoundaryRules::opensForWriting))
                    .because(
                            "no other file may enter the store's reserve; write it through a DiskClaim");

    @ArchTest
    static final ArchRule ROCKSDB_IS_KNOWN_TO_THE_STORE =
            onlyIn("org.rocksdb", "dev.hedgerow.store..", "dev.hedgerow.bench..");

    @ArchTest
    static final ArchRule RATIS_IS_KNOWN_TO_THE_REPLICATED_LOG =
            onlyIn("org.apache.ratis", "dev.hedgerow.raft..");

    @ArchTest
    static final ArchRule ANTLR_IS_KNOWN_TO_THE_CYPHER_PARSER =
            onlyIn("org.antlr", "dev.hedgerow.cypher.parser..");

    @ArchTest
    static final ArchRule ONNX_RUNTIME_AND_TOKENIZERS_ARE_KNOWN_TO_ONNX =
            onlyIn("ai", "dev.hedgerow.onnx..");

    @ArchTest
    static final ArchRule LUCENE_IS_KNOWN_TO_SEARCH =
            onlyIn("org.apache.lucene", "dev.hedgerow.search..");

    @ArchTest
    static final ArchRule OPENTELEMETRY_IS_KNOWN_TO_THE_EXPORT_OF_TRACES =
            onlyIn("io.opentelemetry", "dev.hedgerow.server.trace..");

    @ArchTest
    static final ArchRule HTTPCORE_IS_KNOWN_TO_EGRESS =
            onlyIn("org.apache.hc", "dev.hedgerow.egress..");

    @ArchTest
    static final ArchRule JETTY_IS_KNOWN_TO_HTTP =
            onlyIn("org.eclipse.jetty", "dev.hedgerow.http..");

    @ArchTest
    static final ArchRule NETTY_IS_KNOWN_TO_THE_PORTS_OF_DYNAMODB_AND_BOLT =
            onlyIn("io.netty", "dev.hedgerow.dynamodb.http..", "dev.hedgerow.bolt.net..");

    @ArchTest
    static final ArchRule ONLY_THE_DATABASE_WIRES_QUERIES_AND_OPERATIONS =
            noClasses()
                    .that(
                            resideOutsideOfPackages(
                                    "dev.hedgerow.database..", "dev.hedgerow.simulation.."))
                    .should(access("their constructors", BoundaryRules::createsQueriesOrRunner));

    @ArchTest
    static final ArchRule LIBRARY_NEITHER_PRINTS_NOR_ENDS_THE_PROCESS =
            noClasses()
                    .that(resideOutsideOfPackages(PROGRAMS))
                    .should(
                            access(
                                    "java.lang.System.out",
                                    "java.lang.System.err",
                                    "java.lang.System.exit(int)",
                                    "java.lang.Runtime.halt(int)",
                                    "java.lang.Runtime.addShutdownHook(java.lang.Thread)"));

    @ArchTest
    static final ArchRule LIBRARY_USES_NO_INTERNALS_OF_THE_JDK = onlyIn("sun.misc", PROGRAMS);

    @ArchTest
    static final ArchRule CODE_LOGS_THROUGH_SYSTEM_LOGGER =
            noClasses()
                    .that()
                    .haveNameNotMatching(
                            "dev.hedgerow.(server.runtime.Logs([$].*)?|database.host.DataDirectory|simulation.LogLevels|bench.cluster.MemberMain)")
                    .should(dependOn("java.util.logging", "org.slf4j"))
                    .because("only the classes that configure the logging backend may know it");

    @ArchTest
    static final ArchRule EVERY_PACKAGE_IS_NULL_MARKED =
            classes()
                    .should(
                            new ArchCondition<JavaClass>("live in a @NullMarked package") {
                                @Override
                                public void check(JavaClass type, ConditionEvents events) {
                                    boolean marked = isMarked(type, NullMarked.class);
                                    events.add(
                                            new SimpleConditionEvent(
                                                    type,
                                                    marked,
                                                    type.getPackageName() + " is not marked"));
                                }
                            });

    /** The rules above would also hold if their conditions found nothing. */
    @ArchTest
    static void conditionsFindWhatIsAllowedElsewhere(JavaClasses classes) {
        JavaClasses users =
                classes.that(
                        resideInAnyPackage(
                                "dev.hedgerow.kernel..",
                                "dev.hedgerow.harness..",
                                "dev.hedgerow.store..",
                                "dev.hedgerow.database.."));

        assertThat(
                        List.of(
                                USE_THE_MACHINE,
                                access("java.util.Set.copyOf(java.util.Collection)"),
                                access("java.lang.System.out"),
                                access("a file for writing", BoundaryRules::opensForWriting),
                                access("their constructors", BoundaryRules::createsQueriesOrRunner),
                                dependOn("org.rocksdb")))
                .allMatch(used -> noClasses().should(used).evaluate(users).hasViolation());
    }

    private static boolean opensForWriting(AccessTarget target) {
        return WRITING_CALLS.contains(target.getOwner().getSimpleName() + "." + target.getName());
    }

    private static boolean createsQueriesOrRunner(AccessTarget target) {
        return target.getFullName().startsWith("dev.hedgerow.query.Queries.<init>")
                || target.getFullName()
                        .startsWith("dev.hedgerow.operations.OperationsRunner.<init>");
    }

    private static boolean isMarked(JavaClass type, Class<? extends Annotation> annotation) {
        return type.getPackage().tryGetAnnotationOfType(annotation.getName()).isPresent();
    }

    private static ArchRule onlyIn(String library, String... modules) {
        return noClasses().that(resideOutsideOfPackages(modules)).should(dependOn(library));
    }

    /** Depends on a class of one of these packages, or of a package below them. */
    private static ArchCondition<JavaClass> dependOn(String... packages) {
        List<String> prefixes = Stream.of(packages).map(name -> name + ".").toList();
        return haveAny(
                "depend on " + String.join(" or ", packages),
                JavaClass::getDirectDependenciesFromSelf,
                use ->
                        startsWithAny(
                                use.getTargetClass().getBaseComponentType().getName(), prefixes));
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Accesses one of the fields, methods or constructors with these full names. */
    private static ArchCondition<JavaClass> access(String... members) {
        Set<String> names = Set.of(members);
        return access(String.join(" or ", members), target -> names.contains(target.getFullName()));
    }

    private static ArchCondition<JavaClass> access(String what, Predicate<AccessTarget> matches) {
        return haveAny(
                "access " + what,
                JavaClass::getAccessesFromSelf,
                access -> matches.test(access.getTarget()));
    }

    /**
     * Describes only the uses that match. ArchUnit's own conditions format a message for every use
     * in every class, which takes most of their time.
     */
    private static <T extends HasDescription> ArchCondition<JavaClass> haveAny(
            String description, Function<JavaClass, Set<T>> uses, Predicate<T> matches) {
        return new ArchCondition<>(description) {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                for (T use : uses.apply(type)) {
                    if (matches.test(use)) {
                        events.add(SimpleConditionEvent.satisfied(use, use.getDescription()));
                    }
                }
            }
        };
    }
}
