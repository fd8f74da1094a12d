package dev.hedgerow.bench;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** Baseline for queries: the same rows in DuckDB, an analytical SQL database, on one thread. */
final class DuckDbBaseline implements AutoCloseable {
    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();

    /**
     * @param file the rows of {@link CypherBench} as JSON Lines
     */
    DuckDbBaseline(Path file) throws SQLException {
        connection = DriverManager.getConnection("jdbc:duckdb:");
        String rows =
                "read_json('%s', format='newline_delimited', columns={type: 'VARCHAR', edge: 'VARCHAR', \"from\": 'BIGINT', \"to\": 'BIGINT', data: 'JSON'})"
                        .formatted(file);
        execute("SET threads=1");
        execute(
                ("CREATE TABLE person AS SELECT CAST(data->>'number' AS BIGINT) AS id, data->>'name' AS name,"
                                + " CAST(data->>'age' AS INTEGER) AS age, data->>'city' AS city,"
                                + " CAST(data->>'score' AS DOUBLE) AS score FROM %s WHERE type = 'Person' ORDER BY id")
                        .formatted(rows));
        execute(
                ("CREATE TABLE knows AS SELECT \"from\" AS src, \"to\" AS dst, CAST(data->>'weight' AS DOUBLE) AS weight"
                                + " FROM %s WHERE edge = 'Knows' ORDER BY src")
                        .formatted(rows));
        execute("CREATE UNIQUE INDEX person_id ON person(id)");
        execute("CREATE INDEX knows_src ON knows(src)");
        execute("CREATE INDEX knows_dst ON knows(dst)");
    }

    private void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Runs a query and reads all rows.
     *
     * @param id the value of its parameter, if it has one
     */
    void query(String sql, long id) {
        try {
            PreparedStatement statement = statements.get(sql);
            if (statement == null) {
                statement = connection.prepareStatement(sql);
                statements.put(sql, statement);
            }
            if (sql.contains("?")) {
                statement.setLong(1, id);
            }
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    var _ = rows.getObject(1);
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    @Override
    public void close() throws SQLException {
        for (PreparedStatement statement : statements.values()) {
            statement.close();
        }
        connection.close();
    }
}
