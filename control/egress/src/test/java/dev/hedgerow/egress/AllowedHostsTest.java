package dev.hedgerow.egress;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AllowedHostsTest {
    @ParameterizedTest
    @CsvSource({
        "8.8.8.8, true",
        "2606:4700::1, true",
        "0.0.0.0, false",
        "10.0.0.1, false",
        "172.16.0.1, false",
        "100.100.100.200, false",
        "169.254.169.254, false",
        "::1, false",
        "::ffff:127.0.0.1, false",
        "fd00:ec2::254, false",
        "64:ff9b::a00:1, false",
        "2002:a00:1::, false"
    })
    void onlyGlobalAddressesArePublic(String address, boolean expected) {
        assertThat(AllowedHosts.isPublic(InetAddress.ofLiteral(address))).isEqualTo(expected);
    }
}
