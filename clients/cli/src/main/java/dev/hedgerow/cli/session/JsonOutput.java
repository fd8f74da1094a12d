package dev.hedgerow.cli.session;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The JSON mapper, in a class of its own so that only commands that use Jackson load it. */
public final class JsonOutput {
    public static final JsonMapper MAPPER =
            JsonMapper.builder()
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .changeDefaultPropertyInclusion(i -> i.withValueInclusion(NON_ABSENT))
                    .build();

    private JsonOutput() {}
}
