/** What the tests of several modules share: the choice of the store's engine, and mutants. */
@NullMarked
package dev.hedgerow.testsupport;

import org.jspecify.annotations.NullMarked;
