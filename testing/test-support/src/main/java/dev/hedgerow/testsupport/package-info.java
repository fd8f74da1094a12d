/**
 * Fixtures that the tests of several modules share: local or replicated stores, and source mutants
 * for mutation testing (DeMillo et al., 1978).
 */
@NullMarked
package dev.hedgerow.testsupport;

import org.jspecify.annotations.NullMarked;
