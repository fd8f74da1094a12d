package dev.hedgerow.architecture;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.junit.LocationProvider;
import dev.hedgerow.harness.Repository;
import java.nio.file.Files;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs all rules about compiled classes. Importing the classes takes longer than checking them, and
 * needs much of the heap, so the rules share one import, which is released afterwards.
 */
@AnalyzeClasses(locations = ArchitectureTest.MainClasses.class, cacheMode = CacheMode.PER_CLASS)
final class ArchitectureTest {
    @ArchTest static final ArchTests MODULES = ArchTests.in(ModuleRules.class);
    @ArchTest static final ArchTests PACKAGES = ArchTests.in(PackageRules.class);
    @ArchTest static final ArchTests BOUNDARIES = ArchTests.in(BoundaryRules.class);
    @ArchTest static final ArchTests ENDPOINTS = ArchTests.in(EndpointRules.class);

    /** The main classes of all modules but the benchmarks, whatever else the class path has. */
    static final class MainClasses implements LocationProvider {
        @Override
        public Set<Location> get(Class<?> test) {
            return Repository.modules().stream()
                    .filter(module -> !module.endsWith("testing/bench"))
                    .map(module -> module.resolve("target/classes"))
                    .filter(Files::isDirectory)
                    .map(Location::of)
                    .collect(Collectors.toSet());
        }
    }
}
