package dev.hedgerow.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Tuple;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PasswordsTest {
    @Test
    void passwordIsCheckedWithTheIterationsOfItsRow() {
        Tuple row = new Passwords(3, Environment.system()).hash("planted-horse");
        var later = new Passwords(5, Environment.system());

        assertThat(row.number(0)).isEqualTo(3);
        assertThat(later.matches(Optional.of(row), "planted-horse")).isTrue();
        assertThat(later.matches(Optional.of(row), "planted-mouse")).isFalse();
        assertThat(later.matches(Optional.empty(), "planted-horse")).isFalse();
    }
}
