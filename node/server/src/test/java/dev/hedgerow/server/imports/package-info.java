@NullMarked
package dev.hedgerow.server.imports;

import org.jspecify.annotations.NullMarked;
