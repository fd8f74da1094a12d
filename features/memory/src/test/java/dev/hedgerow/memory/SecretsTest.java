package dev.hedgerow.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    She pays with 4111 1111 1111 1111 12 28 | a card number
                    Amex 378282246310005. | a card number
                    The PIN of her Visa card is 4815. | a PIN
                    Ihre PIN lautet ４８１５ | a PIN
                    The wifi password is correcthorse. | a password
                    Set DB_PASSWORD=hunter2 | a password
                    Use postgres://app:s3cret@db/shop | a password
                    The key is sk_test_aaaaaaaaaaaaaaaaaaaa | an access token
                    Here: -----BEGIN OPENSSH PRIVATE KEY----- | a private key
                    """)
    void secretIsNamed(String text, String kind) {
        assertThat(Secrets.find(text)).contains(kind);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The order is 4111 1111 1111 1112.",
                "The password is stored in the vault.",
                "Passwords have 12 characters.",
                "We pin numpy to 1.26.",
                "Tokens begin with hg_ and ghp_.",
                "Use task-runner-configuration-files.",
                "From 2026-03-01 to 2026-03-07."
            })
    void ordinaryTextIsNotMarked(String text) {
        assertThat(Secrets.find(text)).isEmpty();
    }
}
