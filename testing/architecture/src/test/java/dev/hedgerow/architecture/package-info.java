/** Architecture rules that the compiler does not check, as tests over all modules. */
@NullMarked
package dev.hedgerow.architecture;

import org.jspecify.annotations.NullMarked;
