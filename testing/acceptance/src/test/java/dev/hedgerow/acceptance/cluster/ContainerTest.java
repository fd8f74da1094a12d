package dev.hedgerow.acceptance.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds {@code dist/Dockerfile} from an archive, and runs the image with Podman and runc. A root
 * from {@code debootstrap} stands in for the base image.
 */
@LongTier
@Timeout(900)
final class ContainerTest {
    /** Begins the names of the images, containers, volumes and network of this run. */
    private static final String NAME = "hedgerow-test-" + ProcessHandle.current().pid();

    private static final String DOMAIN = ".db-members.default.svc.cluster.local";
    private static final String SUBNET = "10.74.20.";
    private static final int PODS = 3;

    /** Like Docker, this mounts no /tmp. Podman's own limits can exceed those of the machine. */
    private static final String RUN =
            "podman run --detach --read-only --read-only-tmpfs=false --memory 512m --cap-drop all"
                    + " --security-opt no-new-privileges --ulimit nofile=4096 --ulimit nproc=4096";

    @TempDir private static Path folder;
    private static Programs programs;

    @BeforeAll
    @Timeout(1_800)
    static void build() throws Exception {
        programs = new Programs(folder);
        Programs.assumeInstalled("podman", "debootstrap", "helm");
        String root =
                lastLine(programs.run("'%s'".formatted(Repository.file("testing/debian-root"))));
        programs.run("tar -C '%s' -c . | podman import - %s-base".formatted(root, NAME));
        Path context = folder.resolve("context");
        Path target = Files.createDirectories(context.resolve("dist/target"));
        String archive =
                lastLine(
                        programs.run(
                                "'%s' '%s' --slim"
                                        .formatted(Repository.file("dist/tools/package"), target)));
        programs.run(
                ("podman build --format docker --network host --layers=false --ulimit nofile=4096 --ulimit nproc=4096"
                                + " --file '%1$s' --ignorefile '%1$s.dockerignore' --tag %2$s --build-arg BASE=%2$s-base"
                                + " --build-arg BUILD_BASE=%2$s-base --build-arg ARCHIVE=%3$s context")
                        .formatted(
                                Repository.file("dist/Dockerfile"),
                                NAME,
                                context.relativize(Path.of(archive))));
    }

    private static String lastLine(String output) {
        return output.lines().toList().getLast();
    }

    @AfterAll
    static void remove() throws Exception {
        for (String command :
                List.of(
                        "rm --force --volumes --time 0 $(podman ps --all --quiet --filter name=%s)",
                        "volume rm $(podman volume ls --quiet --filter name=%s)",
                        "network rm %s",
                        "rmi %1$s %1$s-base")) {
            programs.succeeds("podman " + command.formatted(NAME));
        }
        programs.close();
    }

    private static String state(String container, String field) throws Exception {
        return programs.run(
                        "podman inspect --type container --format '{{.State.%s}}' %s"
                                .formatted(field, container))
                .strip();
    }

    /** Without systemd, Podman has no timer for the check. */
    private static void awaitHealthy(String container) throws Exception {
        Programs.await(() -> {
            if (!state(container, "Status").equals("running")) {
                throw new AssertionError(programs.run("podman logs " + container));
            }
            return programs.succeeds("podman healthcheck run " + container);
        });
        assertThat(state(container, "Health.Status")).isEqualTo("healthy");
    }

    private static String exec(String container, String command) throws Exception {
        return programs.run("podman exec %s %s".formatted(container, command));
    }

    @Test
    void dataOutlivesAContainerThatSigtermHasStopped() throws Exception {
        String run =
                RUN
                        + " --network none --env HEDGEROW_INSECURE=true --env HEDGEROW_HEAP=256m --name %1$s --volume %1$s:/var/lib/hedgerow %1$s"
                                .formatted(NAME);
        programs.run(run);
        awaitHealthy(NAME);
        assertThat(exec(NAME, "id -un").strip()).isEqualTo("hedgerow");
        exec(NAME, "hedgerow import sky /opt/hedgerow/examples/flights/airports.csv --yes");
        exec(NAME, "hedgerow export sky --format parquet --to exported");
        exec(NAME, "hedgerow load sky exported");

        programs.run("podman stop --time 60 " + NAME);
        assertThat(state(NAME, "ExitCode")).isEqualTo("0");
        programs.run("podman rm --volumes " + NAME);
        programs.run(run);
        awaitHealthy(NAME);

        assertThat(exec(NAME, "hedgerow query sky 'MATCH (a) RETURN count(a)'")).contains("3376");
        programs.run("podman stop " + NAME);
    }

    @Test
    void podsOfTheChartSurviveAKilledLeader() throws Exception {
        var chart = new HashMap<String, JsonNode>();
        String rendered =
                programs.run(
                        "helm template db '%s' --set image=%s --set heap=256m"
                                .formatted(Repository.file("dist/helm/hedgerow"), NAME));
        for (Object document :
                new Load(LoadSettings.builder().build()).loadAllFromString(rendered)) {
            JsonNode object = JsonMapper.shared().valueToTree(document);
            chart.put(object.path("kind").asString(""), object);
        }
        Path secret = Files.createDirectory(folder.resolve("secret"));
        for (var file : requireNonNull(chart.get("Secret")).get("data").properties()) {
            Files.write(
                    secret.resolve(file.getKey()),
                    Base64.getDecoder().decode(file.getValue().asString()));
        }
        programs.run(
                "podman network create --internal --disable-dns --subnet %s0/24 %s"
                        .formatted(SUBNET, NAME));
        for (int pod = 0; pod < PODS; pod++) {
            start(pod, requireNonNull(chart.get("StatefulSet")).at("/spec/template/spec"), secret);
        }
        for (int pod = 0; pod < PODS; pod++) {
            awaitHealthy(pod(pod));
        }
        Programs.await(() -> exec(pod(1), "hedgerow cluster status").contains("3 of 3 voting"));
        exec(pod(1), "hedgerow graph create shop");
        exec(pod(2), "hedgerow query shop 'CREATE (:Before)'");
        String status = exec(pod(1), "hedgerow cluster status -o json");
        int leader =
                JsonMapper.shared().readTree(status).findParents("role").stream()
                        .filter(member -> member.get("role").asString().equals("leader"))
                        .mapToInt(member ->
                                member.get("address").asString().charAt("db-".length()) - '0')
                        .findFirst()
                        .orElseThrow();

        programs.run("podman kill " + pod(leader));
        exec(pod((leader + 1) % PODS), "hedgerow query shop 'CREATE (:After)'");
        programs.run("podman start " + pod(leader));
        awaitHealthy(pod(leader));

        assertThat(exec(pod(leader), "hedgerow query shop 'MATCH (n) RETURN labels(n)'"))
                .contains("Before", "After");
    }

    private static String pod(int number) {
        return NAME + "-" + number;
    }

    /** Plays the kubelet. */
    private static void start(int pod, JsonNode spec, Path secret) throws Exception {
        JsonNode container = spec.at("/containers/0");
        var line = new StringBuilder(RUN);
        line.append(
                " --name %s --network %s --ip %s --user %s"
                        .formatted(
                                pod(pod),
                                NAME,
                                SUBNET + (10 + pod),
                                spec.at("/securityContext/runAsUser")));
        for (int other = 0; other < PODS; other++) {
            line.append(" --add-host db-%d%s:%s".formatted(other, DOMAIN, SUBNET + (10 + other)));
        }
        for (JsonNode mount : container.get("volumeMounts")) {
            String path = mount.get("mountPath").asString();
            line.append(
                    mount.has("readOnly")
                            ? " --volume '%s:%s:ro'".formatted(secret, path)
                            : " --volume %s-%s:%s"
                                    .formatted(pod(pod), mount.get("name").asString(), path));
        }
        var variables = new LinkedHashMap<String, String>();
        for (JsonNode each : container.get("env")) {
            JsonNode key = each.at("/valueFrom/secretKeyRef/key");
            String value =
                    key.isString()
                            ? Files.readString(secret.resolve(key.asString()))
                            : each.path("value").asString("db-" + pod);
            for (var earlier : variables.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            variables.put(each.get("name").asString(), value);
        }
        variables.forEach((name, value) -> line.append(" --env '%s=%s'".formatted(name, value)));
        programs.run(
                "%s --entrypoint '%s' %s"
                        .formatted(
                                line, container.get("command"), container.get("image").asString()));
    }
}
