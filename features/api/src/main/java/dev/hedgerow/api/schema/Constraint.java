package dev.hedgerow.api.schema;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What the JSON Schema of a record component says beyond its Java type. The server enforces the
 * bounds and the default of an integer query parameter. The rest only describes the API: the routes
 * and handlers validate.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Constraint {
    /** The absence of a bound. */
    long NONE = -1;

    /** The inclusive lower bound of a number, or of the length of a string or list. */
    long min() default NONE;

    /** The inclusive upper bound, like {@link #min}. */
    long max() default NONE;

    /** A regular expression that a string matches. */
    String pattern() default "";

    /** The values of a string, or of the strings in a list. */
    String[] oneOf() default {};

    /** The value that the server assumes if the component is absent. */
    String byDefault() default "";

    String[] examples() default {};

    /** The record that describes the elements of a list which Java holds as maps. */
    Class<? extends Record> elements() default Record.class;
}
