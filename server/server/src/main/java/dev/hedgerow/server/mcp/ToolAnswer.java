package dev.hedgerow.server.mcp;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a tool returns. */
sealed interface ToolAnswer {
    /**
     * A result.
     *
     * @param content follows the output schema of the tool
     */
    record Content(Map<String, Object> content) implements ToolAnswer {
        public Content {
            content = Collections.unmodifiableMap(AnswerValues.exact(content));
        }
    }

    /**
     * A durable operation was started. Clients with tasks follow it as one; others get the content.
     */
    record Started(Map<String, Object> operation, Content content) implements ToolAnswer {
        public Started {
            operation = Collections.unmodifiableMap(new LinkedHashMap<>(operation));
        }
    }

    /**
     * The merge needs decisions of the user. Clients that can ask get a form; others get the error
     * that lists the conflicts.
     */
    record Conflicts(List<Map<String, Object>> conflicts, RuntimeException error)
            implements ToolAnswer {
        public Conflicts {
            conflicts = List.copyOf(conflicts);
        }
    }
}
