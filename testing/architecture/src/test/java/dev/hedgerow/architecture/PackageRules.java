package dev.hedgerow.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.junit.ArchTest;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names of classes, and the content of root packages. */
final class PackageRules {
    private static final Pattern ROOT = Pattern.compile("dev\\.hedgerow\\.\\w+");

    /** Only tests use these. */
    private static final Set<String> FOR_TESTS =
            Set.of(
                    "dev.hedgerow.packagedserver.PackagedCommand",
                    "dev.hedgerow.packagedserver.PageExamples",
                    "dev.hedgerow.packagedserver.PythonCommand",
                    "dev.hedgerow.packagedserver.SystemCommand",
                    "dev.hedgerow.sources.SourceStore",
                    "dev.hedgerow.testsupport.EmbeddingServer",
                    "dev.hedgerow.testsupport.Mutant",
                    "dev.hedgerow.testsupport.SkippingClock",
                    "dev.hedgerow.testsupport.TestStores",
                    "dev.hedgerow.uploads.ImportProposal");

    /**
     * No module uses these, because they are programs, or provide a service to {@code
     * ServiceLoader}.
     */
    private static final Set<String> PROGRAMS =
            Set.of(
                    "dev.hedgerow.cli",
                    "dev.hedgerow.ec2",
                    "dev.hedgerow.harness",
                    "dev.hedgerow.onnx",
                    "dev.hedgerow.server",
                    "dev.hedgerow.simulation",
                    "dev.hedgerow.torture");

    /** Records of an operation's state, which have the names of the states in the API. */
    private static final Set<String> STATES =
            Set.of(
                    "dev.hedgerow.operations.Status$Waiting",
                    "dev.hedgerow.operations.Status$Running");

    @ArchTest
    static void classNamesAreNouns(JavaClasses classes) {
        assertThat(classes)
                .filteredOn(type -> !STATES.contains(type.getName()))
                .extracting(JavaClass::getName)
                .noneMatch(name -> name.endsWith("ing"));
    }

    /**
     * Each public type of a root package is used by another module, or occurs in a signature of
     * such a type. The embedded API is used by programs, and {@link JavaSurfaceTest} lists it.
     */
    @ArchTest
    static void rootPackagesHoldOnlyWhatOtherModulesUse(JavaClasses classes) {
        var unused = new TreeSet<String>();
        var reached = new HashSet<JavaClass>();
        var queue = new ArrayDeque<JavaClass>();
        for (JavaClass type : classes) {
            if (isOffered(type)) {
                unused.add(topLevel(type));
                boolean isApi = type.getPackageName().equals("dev.hedgerow.database");
                if ((isApi || isUsedByAnotherModule(type)) && reached.add(type)) {
                    queue.add(type);
                }
            }
        }
        assertThat(reached).hasSizeGreaterThan(100);
        while (!queue.isEmpty()) {
            signatures(queue.remove())
                    .filter(PackageRules::isOffered)
                    .filter(reached::add)
                    .forEach(queue::add);
        }
        reached.forEach(type -> unused.remove(topLevel(type)));
        assertThat(unused).isEqualTo(FOR_TESTS);
    }

    private static boolean isUsedByAnotherModule(JavaClass type) {
        String module = type.getPackageName() + ".";
        return type.getDirectDependenciesToSelf().stream()
                .map(use -> use.getOriginClass().getPackageName() + ".")
                .anyMatch(user -> !user.startsWith(module));
    }

    private static boolean isOffered(JavaClass type) {
        return ROOT.matcher(type.getPackageName()).matches()
                && !PROGRAMS.contains(type.getPackageName())
                && isPublic(type)
                && !type.getSimpleName().equals("package-info");
    }

    /** A nested type is public only if the types around it are. */
    private static boolean isPublic(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getEnclosingClass().map(PackageRules::isPublic).orElse(true);
    }

    private static Stream<JavaClass> signatures(JavaClass type) {
        return type.getMembers().stream()
                .filter(member -> !member.getModifiers().contains(JavaModifier.PRIVATE))
                .flatMap(PackageRules::types)
                .flatMap(part -> part.getAllInvolvedRawTypes().stream());
    }

    private static Stream<JavaType> types(JavaMember member) {
        return member instanceof JavaCodeUnit unit
                ? Stream.concat(Stream.of(unit.getReturnType()), unit.getParameterTypes().stream())
                : Stream.of(((JavaField) member).getType());
    }

    private static String topLevel(JavaClass type) {
        return type.getName().split("\\$", 2)[0];
    }
}
