package dev.hedgerow.cypher.operator;

import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Slot;

/** A slot for values, and the expression that computes them. */
public record SlotAssignment(Slot slot, CompiledExpression expression) {}
