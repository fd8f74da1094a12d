package dev.hedgerow.egress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class SecretsTest {
    @Test
    void sealedTextOpensOnlyWithTheSameSecret() {
        var secrets = new Secrets(new byte[] {1});
        String sealed = secrets.seal("pässword");

        assertThat(sealed).isNotEqualTo(secrets.seal("pässword"));
        assertThat(new Secrets(new byte[] {1}).open(sealed)).isEqualTo("pässword");
        assertThatThrownBy(() -> new Secrets(new byte[] {2}).open(sealed))
                .hasMessageContaining("cluster/secret");
    }
}
