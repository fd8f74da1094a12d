package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.request.ParameterValidation;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * Builds and parses the ARNs of tables, indexes, streams and backups. There is one account and one
 * region: those of common local tools, so that stored ARNs stay valid.
 */
public final class Arns {
    private static final String TABLE = "arn:aws:dynamodb:us-east-1:000000000000:table/";
    private static final String STREAM = "/stream/";
    private static final String BACKUP = "/backup/";
    private static final DateTimeFormatter LABEL =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private Arns() {}

    public static String table(String name) {
        return TABLE + name;
    }

    public static String index(String table, String index) {
        return TABLE + table + "/index/" + index;
    }

    public static String stream(String table, String label) {
        return TABLE + table + STREAM + label;
    }

    public static String backup(String table, String id) {
        return TABLE + table + BACKUP + id;
    }

    /** The ARN of a stream with this creation time. */
    public static String label(long millis) {
        return LABEL.format(Instant.ofEpochMilli(millis));
    }

    /** The name of a table from its name or its ARN. */
    public static String tableName(String nameOrArn) {
        return nameOrArn.startsWith(TABLE) ? nameOrArn.substring(TABLE.length()) : nameOrArn;
    }

    /** The table in an ARN; empty if it is not the ARN of a table. */
    public static Optional<String> tableOf(String arn) {
        return Optional.of(arn)
                .filter(text -> text.startsWith(TABLE))
                .map(text -> text.substring(TABLE.length()))
                .filter(name -> ParameterValidation.isName(name));
    }

    /**
     * A named part of a table.
     *
     * @param name of the stream or the backup
     */
    public record Part(String table, String name) {}

    public static Optional<Part> streamOf(String arn) {
        return part(arn, STREAM);
    }

    public static Optional<Part> backupOf(String arn) {
        return part(arn, BACKUP);
    }

    private static Optional<Part> part(String arn, String between) {
        int at = arn.indexOf(between);
        if (!arn.startsWith(TABLE) || at < TABLE.length()) {
            return Optional.empty();
        }
        String table = arn.substring(TABLE.length(), at);
        String name = arn.substring(at + between.length());
        return ParameterValidation.isName(table) && !name.isEmpty()
                ? Optional.of(new Part(table, name))
                : Optional.empty();
    }
}
