/**
 * Benchmark of Cypher on a social network, after the Interactive workload of the LDBC Social
 * Network Benchmark (Erling et al., SIGMOD 2015): seven short reads (IS) and fourteen complex reads
 * (IC). Data and parameters are generated here, so results cannot be compared with audited ones.
 * The query texts are ours; {@code --ldbc=DIRECTORY} runs the official ones on the same schema.
 */
@NullMarked
package dev.hedgerow.bench.ldbc;

import org.jspecify.annotations.NullMarked;
