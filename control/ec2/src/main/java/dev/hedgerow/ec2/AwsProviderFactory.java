package dev.hedgerow.ec2;

import dev.hedgerow.machines.Provider;
import java.nio.file.Path;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** The service that this module provides. It uses the SDK's default region and credentials. */
public final class AwsProviderFactory implements Provider.AwsFactory {
    @Override
    public Provider create(String fleet) {
        return new AwsProvider(
                fleet,
                () ->
                        Ec2Client.builder()
                                .httpClientBuilder(UrlConnectionHttpClient.builder())
                                .build(),
                Path.of("/"));
    }
}
