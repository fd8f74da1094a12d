package dev.hedgerow.cli.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.ListBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.Text;
import org.commonmark.node.ThematicBreak;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/**
 * The blocks of a CommonMark document as facts, in their source text. Each begins with its
 * headings, and with what introduces its list: alone, an item below "Never:" would say the
 * opposite.
 */
final class MarkdownFacts {
    private static final int CONTEXT_MAX = 1_000;

    /** CommonMark would take YAML front matter for a heading. */
    private static final Pattern FRONT_MATTER =
            Pattern.compile("\\A---\\R([\\w-]+:(?s:.*?)\\R)---(?=\\R|\\z)");

    /** The title of a file such as MEMORY.md says nothing about its facts. */
    private static final Pattern TITLE = Pattern.compile("(?i)\\bmemor(y|ies)\\b");

    /**
     * A block.
     *
     * @param context empty, or ending with a colon and a space
     * @param entity its nearest heading
     */
    record Fact(int line, String context, String text, Optional<String> entity) {}

    private final String source;
    private final Consumer<Fact> facts;
    private final TreeMap<Integer, String> headings = new TreeMap<>();

    private MarkdownFacts(String source, Consumer<Fact> facts) {
        this.source = source;
        this.facts = facts;
    }

    static void read(String text, Consumer<Fact> facts) {
        String source = FRONT_MATTER.matcher(text).replaceFirst("~~~\n$1~~~");
        Node document =
                Parser.builder()
                        .includeSourceSpans(IncludeSourceSpans.BLOCKS)
                        .build()
                        .parse(source);
        new MarkdownFacts(source, facts).children(document, List.of());
    }

    /**
     * @param leads the paragraphs that introduce the parent
     */
    private void children(Node parent, List<String> leads) {
        List<String> introduced = leads;
        for (Node block = parent.getFirstChild(); block != null; block = block.getNext()) {
            List<String> own = introduced;
            introduced = leads;
            if (block instanceof ListBlock
                    || block instanceof ListItem
                    || block instanceof BlockQuote) {
                children(block, own);
            } else if (block instanceof Heading heading
                    && plain(heading).length() <= MemoryFiles.NAME_MAX) {
                enter(heading);
            } else if (!(block instanceof ThematicBreak)) {
                String text = text(block);
                boolean hasColon = text.matches("(?s).*:[*_]*");
                boolean introduces =
                        block instanceof Paragraph
                                && text.length() <= MemoryFiles.NAME_MAX
                                && (block.getNext() instanceof ListBlock
                                        || block.getNext() instanceof FencedCodeBlock)
                                && (hasColon || parent instanceof ListItem);
                if (introduces) {
                    introduced = new ArrayList<>(leads);
                    introduced.add(text.replaceFirst("[:.]([*_]*)$", "$1"));
                }
                if (!(introduces && hasColon)) {
                    add(block, own, text);
                }
            }
        }
    }

    private void enter(Heading heading) {
        String name = plain(heading).strip().replaceFirst(":$", "");
        headings.tailMap(heading.getLevel()).clear();
        boolean isTitle =
                heading.getLevel() == 1
                        && heading.getPrevious() == null
                        && TITLE.matcher(name).find();
        if (!name.isEmpty() && !isTitle) {
            headings.put(heading.getLevel(), name);
        }
    }

    private void add(Node block, List<String> leads, String text) {
        var parts = new ArrayList<>(headings.values());
        parts.addAll(leads);
        while (String.join(": ", parts).length() > CONTEXT_MAX) {
            parts.removeFirst();
        }
        facts.accept(
                new Fact(
                        block.getSourceSpans().stream()
                                .mapToInt(span -> span.getLineIndex() + 1)
                                .min()
                                .orElse(0),
                        parts.stream().map(part -> part + ": ").collect(Collectors.joining()),
                        text,
                        headings.isEmpty()
                                ? Optional.empty()
                                : Optional.of(headings.lastEntry().getValue())));
    }

    private String text(Node block) {
        return block instanceof FencedCodeBlock code
                ? code.getLiteral()
                : block.getSourceSpans().stream()
                        .map(span ->
                                source.substring(
                                                span.getInputIndex(),
                                                span.getInputIndex() + span.getLength())
                                        .strip())
                        .collect(Collectors.joining(block instanceof Paragraph ? " " : "\n"));
    }

    /** The words without their markup. */
    private static String plain(Node node) {
        var words = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            words.append(
                    switch (child) {
                        case Text text -> text.getLiteral();
                        case Code code -> code.getLiteral();
                        default -> child.getFirstChild() == null ? " " : plain(child);
                    });
        }
        return words.toString();
    }
}
