package dev.hedgerow.cypher.execution;

import java.util.BitSet;

/**
 * An expression with the slots that it reads.
 *
 * @param text the expression in short, for plans
 */
public record CompiledExpression(Evaluator evaluator, BitSet reads, String text) {}
