/**
 * A front end for edition 2 of OmniGraph's query language, the language of {@code .gq} files.
 *
 * <p>{@link dev.hedgerow.cypher.gq.GqFile} parses a text into a {@code Syntax} tree. The
 * translators check its types against the schema and lower it to the Cypher AST, so analysis,
 * planning and execution are those of Cypher. Each node of the AST carries its position in the
 * {@code .gq} text, so later errors need no source map.
 *
 * <p>The languages differ in set semantics of patterns, hop bounds, the order of nulls, ids and
 * upserts; {@code docs/reference/gq.md} lists the rules. The variable {@code $p} is called {@code
 * $p} in the AST, and generated variables begin with {@code #}, so neither can collide with a
 * column.
 */
@NullMarked
package dev.hedgerow.cypher.gq;

import org.jspecify.annotations.NullMarked;
