/**
 * Immutable Lucene segments, and the masks through which a version reads them.
 *
 * <p>A segment in files is a folder with one Lucene commit. Each document has its {@link
 * dev.hedgerow.search.segment.Fingerprint} as a doc value, and no stored field or row number.
 */
@NullMarked
package dev.hedgerow.search.segment;

import org.jspecify.annotations.NullMarked;
