@NullMarked
package dev.hedgerow.exports;

import org.jspecify.annotations.NullMarked;
