package dev.hedgerow.database;

/**
 * One problem in rows or in a schema. The strings are for people, and can change in any release.
 *
 * @param place where the problem is, such as {@code people.csv:12}
 * @param problem what is wrong
 * @param fix what to do; empty if there is no hint
 */
public record Violation(String place, String problem, String fix) {}
