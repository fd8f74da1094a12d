package dev.hedgerow.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartsTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            textBlock =
                    """
                    /a/2025/orders.csv => orders.csv => orders.csv => {}
                    a/data.csv => data.csv => data.csv => {}
                    a/data_2025.csv => data_2025.csv => data_2025.csv => {}
                    a/parts.csv => parts.csv => parts.csv => {}
                    a/2025-orders.csv => 2025-orders.csv => 2025-orders.csv => {}
                    ./data_0.csv => data_0.csv => data_0.csv => {}
                    a/b/data_0_1_0.snappy.parquet => b/data_0_1_0.snappy.parquet => b => {}
                    a/b/2026/01/000000_0 => b/2026/01/000000_0 => b => {}
                    a/b/0000_part_00.parquet => b/0000_part_00.parquet => b => {}
                    a/b/5d1c7a903be24f609c117ab04e6d2f38-0.parquet => b/5d1c7a903be24f609c117ab04e6d2f38-0.parquet => b => {}
                    a/b/x=1/y=%2F+5%/part-0.csv => b/x=1/y=%2F+5%/part-0.csv => b => {x=1, y=/+5%}
                    a/x=NULL/b/part.0.parquet => x=NULL/b/part.0.parquet => b => {x=null}
                    a/x=1/orders.csv => x=1/orders.csv => orders.csv => {x=1}
                    """)
    void pathNamesTheTableAndItsPartitions(String path, String name, String table, String columns) {
        assertThat(Parts.name(path)).isEqualTo(name);
        assertThat(Parts.table(name)).isEqualTo(table);
        assertThat(Parts.columns(name)).hasToString(columns);
    }

    @ParameterizedTest
    @CsvSource({
        "a/_delta_log/0.json, Delta Lake",
        "metadata/v1.metadata.json, Iceberg",
        "a/.hoodie/hoodie.properties, Hudi"
    })
    void tableWithALogIsRejectedByName(String path, String format) {
        assertThatThrownBy(() -> Parts.rejectLog(path)).hasMessageContaining(format);
    }
}
