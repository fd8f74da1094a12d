package dev.hedgerow.cli.access;

import dev.hedgerow.api.SignIn;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cli.session.PlainCommand;
import java.util.List;
import picocli.CommandLine.Command;

/** The commands of {@code oidc}. */
@Command(name = "oidc", description = "Set the identity provider of a tenant")
public final class OidcCommands implements PlainCommand.Group {
    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of(
                                "set",
                                UserEndpoints.SET_OIDC,
                                "Let the users of a tenant, such as default, sign in with OpenID Connect")
                        .showing(OidcCommands::describe),
                PlainCommand.of("show", UserEndpoints.SHOW_OIDC, "Show the identity provider")
                        .showing(OidcCommands::describe),
                PlainCommand.of("delete", UserEndpoints.DELETE_OIDC, "Remove the identity provider")
                        .saying(old -> "Removed " + old.issuer()));
    }

    private static List<String> describe(SignIn.Provider provider) {
        return List.of(
                "issuer        " + provider.issuer(),
                "client        " + provider.clientId(),
                "redirect URI  " + provider.publicUrl() + "/sign-in/callback",
                "audience      " + provider.audience().orElse(""),
                "MCP audience  " + provider.publicUrl() + "/mcp",
                "claims        %s, %s"
                        .formatted(
                                provider.nameClaim().orElse(""),
                                provider.groupsClaim().orElse("")));
    }
}
