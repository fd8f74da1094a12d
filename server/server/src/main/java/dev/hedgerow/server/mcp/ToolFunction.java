package dev.hedgerow.server.mcp;

/** The code of a tool. A failure is a {@link dev.hedgerow.kernel.HedgerowException}. */
@FunctionalInterface
interface ToolFunction {
    ToolAnswer call(ToolCall call);
}
