package dev.hedgerow.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.domain.properties.HasOwner;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.lang.annotation.Annotation;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/** Checks which packages access the environment, and which module uses which library. */
@AnalyzeClasses(
        packages = "dev.hedgerow",
        importOptions = {ImportOption.DoNotIncludeTests.class})
final class BoundariesTest {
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

    @ArchTest
    static final ArchRule TIME_THREADS_AND_CHANCE_COME_FROM_THE_WORLD =
            noClasses()
                    .that(resideOutsideOfPackages(OUTSIDE))
                    .should()
                    .callMethod(Instant.class, "now")
                    .orShould()
                    .callMethod(System.class, "nanoTime")
                    .orShould()
                    .callMethod(System.class, "currentTimeMillis")
                    .orShould()
                    .callMethod(Thread.class, "sleep", long.class)
                    .orShould()
                    .callMethod(Thread.class, "ofVirtual")
                    .orShould()
                    .callMethod(Thread.class, "ofPlatform")
                    .orShould()
                    .callMethod(UUID.class, "randomUUID")
                    .orShould()
                    .callMethod(ThreadLocalRandom.class, "current")
                    .orShould()
                    .callConstructor(Random.class)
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
                    .should()
                    .callMethod(Set.class, "copyOf", Collection.class)
                    .orShould()
                    .callMethod(Map.class, "copyOf", Map.class)
                    .because("they take quadratic time for keys with one hash code; use ValueMap");

    @ArchTest
    static final ArchRule EVERY_POOL_OF_THE_HEAP_IS_IN_ITS_BUDGET =
            noClasses()
                    .that(resideOutsideOfPackages("dev.hedgerow.bench.."))
                    .and()
                    .doNotHaveSimpleName("HeapBudget")
                    .should()
                    .callMethod(Runtime.class, "maxMemory")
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
                    .should()
                    .callCodeUnitWhere(
                            DescribedPredicate.<JavaCall<?>>describe(
                                    "a file is opened for writing",
                                    call ->
                                            WRITING_CALLS.contains(
                                                    call.getTargetOwner().getSimpleName()
                                                            + "."
                                                            + call.getName())))
                    .because(
                            "no other file may enter the store's reserve; write it through a DiskClaim");

    @ArchTest
    static final ArchRule ROCKSDB_IS_KNOWN_TO_THE_STORE =
            onlyIn("org.rocksdb..", "dev.hedgerow.store..", "dev.hedgerow.bench..");

    @ArchTest
    static final ArchRule RATIS_IS_KNOWN_TO_THE_REPLICATED_LOG =
            onlyIn("org.apache.ratis..", "dev.hedgerow.raft..");

    @ArchTest
    static final ArchRule ANTLR_IS_KNOWN_TO_THE_CYPHER_PARSER =
            onlyIn("org.antlr..", "dev.hedgerow.cypher.parser..");

    @ArchTest
    static final ArchRule ONNX_RUNTIME_AND_TOKENIZERS_ARE_KNOWN_TO_ONNX =
            onlyIn("ai..", "dev.hedgerow.onnx..");

    @ArchTest
    static final ArchRule LUCENE_IS_KNOWN_TO_SEARCH =
            onlyIn("org.apache.lucene..", "dev.hedgerow.search..");

    @ArchTest
    static final ArchRule OPENTELEMETRY_IS_KNOWN_TO_THE_EXPORT_OF_TRACES =
            onlyIn("io.opentelemetry..", "dev.hedgerow.server.trace..");

    @ArchTest
    static final ArchRule HTTPCORE_IS_KNOWN_TO_EGRESS =
            onlyIn("org.apache.hc..", "dev.hedgerow.egress..");

    @ArchTest
    static final ArchRule JETTY_IS_KNOWN_TO_HTTP =
            onlyIn("org.eclipse.jetty..", "dev.hedgerow.http..");

    @ArchTest
    static final ArchRule NETTY_IS_KNOWN_TO_THE_PORTS_OF_DYNAMODB_AND_BOLT =
            onlyIn("io.netty..", "dev.hedgerow.dynamodb.http..", "dev.hedgerow.bolt.net..");

    @ArchTest
    static final ArchRule ONLY_THE_DATABASE_WIRES_QUERIES_AND_OPERATIONS =
            noClasses()
                    .that(
                            resideOutsideOfPackages(
                                    "dev.hedgerow.database..", "dev.hedgerow.simulation.."))
                    .should()
                    .callConstructorWhere(
                            JavaCall.Predicates.target(
                                    HasOwner.Predicates.With.owner(
                                            HasName.Predicates.nameMatching(
                                                    "dev.hedgerow.(query.Queries|operations.OperationsRunner)"))));

    @ArchTest
    static final ArchRule LIBRARY_NEITHER_PRINTS_NOR_ENDS_THE_PROCESS =
            noClasses()
                    .that(resideOutsideOfPackages(PROGRAMS))
                    .should()
                    .accessField(System.class, "out")
                    .orShould()
                    .accessField(System.class, "err")
                    .orShould()
                    .callMethod(System.class, "exit", int.class)
                    .orShould()
                    .callMethod(Runtime.class, "halt", int.class)
                    .orShould()
                    .callMethod(Runtime.class, "addShutdownHook", Thread.class)
                    .orShould()
                    .dependOnClassesThat(resideInAPackage("sun.misc.."));

    @ArchTest
    static final ArchRule CODE_LOGS_THROUGH_SYSTEM_LOGGER =
            noClasses()
                    .that()
                    .haveNameNotMatching(
                            "dev.hedgerow.(server.runtime.Logs([$].*)?|database.host.DataDirectory|simulation.LogLevels|bench.cluster.MemberMain)")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("java.util.logging..", "org.slf4j..")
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

    private static boolean isMarked(JavaClass type, Class<? extends Annotation> annotation) {
        return type.getPackage().tryGetAnnotationOfType(annotation.getName()).isPresent();
    }

    private static ArchRule onlyIn(String library, String... modules) {
        return noClasses()
                .that(resideOutsideOfPackages(modules))
                .should()
                .dependOnClassesThat(resideInAPackage(library));
    }
}
