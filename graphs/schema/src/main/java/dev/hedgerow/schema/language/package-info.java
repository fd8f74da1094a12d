/**
 * The schema language: lexer, recursive-descent parser, semantic checks, printer, stored form and
 * diff.
 *
 * <pre>
 * file        := (interface | node | edge)*
 * interface   := "interface" Type annotation* "{" prop* "}"
 * node        := "node" Type (annotation | "implements" Type ("," Type)*)* "{" (prop | rule)* "}"
 * edge        := "edge" Type ":" end "->" end annotation* ["{" (prop | rule)* "}"]
 * end         := Type ("|" Type)*
 * prop        := name ":" core ["?"] annotation* [","]
 * core        := "[" base "]" | "enum(" word ("," word)* ")" | "Vector(" int ")" | base
 * rule        := "@" ("key" | "unique" | "index" | "range" | "check" | "card") "(" args ")" [","]
 * annotation  := "@" name ["(" args ")"]
 * args        := arg ("," arg)*
 * arg         := bounds | text | number | "true" | "false" | name | "@src" | "@dst"
 *                | name ("=" | ":") arg
 * bounds      := number ".." [number] | ".." number
 * </pre>
 *
 * <p>{@code Type} and {@code name} are words, or any characters in backticks. An end names node
 * types and interfaces.
 *
 * <p>After a property, {@code @key}, {@code @unique} and {@code @index} without names,
 * {@code @range(0..9)} and {@code @check("…")} belong to the property. If their first argument is a
 * name, they are rules of the type, on any line. {@code @card(0..1)} limits the outgoing
 * relationships of a node, {@code @card(out: 0..1, in: 1..)} both directions. Comments are {@code
 * //} to the end of the line and {@code /*} to {@code *}{@code /}.
 *
 * <p>The text becomes tokens ({@code Lexer}), a syntax tree ({@code Parser}) and a schema with ids
 * from 1 ({@code SchemaCompiler}). The errors of all three are reported together. {@code
 * SchemaDiff} keeps the ids of types and properties that a schema shares with its predecessor.
 */
@NullMarked
package dev.hedgerow.schema.language;

import org.jspecify.annotations.NullMarked;
