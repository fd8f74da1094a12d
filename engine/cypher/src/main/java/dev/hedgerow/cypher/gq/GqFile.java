package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Declaration;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.value.Budget;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** The entry points of the front end. Errors are CYPHER_INVALID, with a position in the text. */
public final class GqFile {
    private GqFile() {}

    /** The queries of a text. This checks only the syntax, and takes linear time. */
    public static List<Declaration> declarations(String text) {
        return new FileParser(text).declarations().stream().map(GqFile::declaration).toList();
    }

    private static Declaration declaration(Syntax.Declaration query) {
        var types = new LinkedHashMap<String, String>();
        query.parameters().forEach(each -> types.put(each.variable().text(), each.type()));
        return new Declaration(
                query.name().text(),
                types,
                Optional.of(String.join("\n", query.description())).filter(text -> !text.isEmpty()),
                query.body() instanceof Syntax.Write,
                query.text(),
                query.start().line(),
                query.start().column());
    }

    /** Checks a text with exactly one query against a schema, and lowers it to the Cypher AST. */
    public static Query translate(String text, GraphVocabulary vocabulary, Budget budget) {
        List<Syntax.Declaration> declarations = new FileParser(text).declarations();
        Syntax.Declaration query = declarations.getLast();
        if (declarations.size() > 1) {
            throw query.name().error(CypherError.UNEXPECTED_SYNTAX, "Send one query at a time.");
        }
        if (!vocabulary.isClosed()) {
            throw CypherError.UNSUPPORTED.at(
                    query.start(),
                    "A .gq query needs a graph with a schema, and this graph has none. Use Cypher, or create a copy with a schema using 'hedgerow graph convert'.");
        }
        var context = new Context(vocabulary, query.parameters(), budget);
        return Ast.query(
                switch (query.body()) {
                    case Syntax.Read read -> new ReadTranslator(context, read).clauses();
                    case Syntax.Write write -> new WriteTranslator(context).clauses(write);
                });
    }
}
