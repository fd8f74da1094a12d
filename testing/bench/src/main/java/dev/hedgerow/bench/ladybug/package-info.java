/**
 * Compares the CPU time of Cypher queries with LadybugDB, the successor of Kùzu: everyday queries
 * on a generated graph, and the patterns of LSQB (Mhedhbi et al., GRADES-NDA 2021) on the social
 * network of {@code bench.ldbc}. LadybugDB is a Python library, so the resource {@code compare.py}
 * measures both systems from a process of its own.
 */
@NullMarked
package dev.hedgerow.bench.ladybug;

import org.jspecify.annotations.NullMarked;
