package dev.hedgerow.cypher.semantic;

/** What is known about the type of an expression before the query runs. */
enum StaticType {
    ANY("value"),
    NODE("node"),
    RELATIONSHIP("relationship"),
    RELATIONSHIPS("list of relationships"),
    PATH("path"),
    LIST("list"),
    MAP("map"),
    BOOLEAN("boolean"),
    NUMBER("number"),
    STRING("string");

    private final String title;

    StaticType(String title) {
        this.title = title;
    }

    boolean isList() {
        return this == LIST || this == RELATIONSHIPS;
    }

    @Override
    public String toString() {
        return title;
    }
}
