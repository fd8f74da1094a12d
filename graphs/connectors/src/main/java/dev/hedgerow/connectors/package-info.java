/**
 * Reads other databases and directories as nodes and relationships. It knows nothing of the store:
 * {@code service.source} keeps graphs equal to what it reads, and {@code hedgerow import} uses it
 * once.
 *
 * <p>A {@link dev.hedgerow.connectors.Database} has a catalog and consistent snapshots. A {@link
 * dev.hedgerow.connectors.TableMap} says what each table becomes, as the W3C's "A Direct Mapping of
 * Relational Data to RDF" does for triples. A {@link dev.hedgerow.connectors.ChangeLog} continues a
 * snapshot with whole transactions (change data capture).
 *
 * <p>A <em>position</em> is a number in the commit order of one log. The state at position p has
 * exactly the transactions that committed before p.
 */
@NullMarked
package dev.hedgerow.connectors;

import org.jspecify.annotations.NullMarked;
