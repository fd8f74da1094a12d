package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Installs the chart in a real API server, and plays the kubelet: each pod is a process with the
 * stored command and variables. Its mounts are directories, and its address is one of loopback,
 * which also replaces 0.0.0.0.
 */
@LongTier
@Timeout(900)
final class HelmChartTest {
    private static final String DOMAIN = ".db-members.default.svc.cluster.local";
    @TempDir Path folder;
    private Programs programs;
    private String api = "";

    @BeforeEach
    void open() {
        programs = new Programs(folder);
    }

    @AfterEach
    void close() {
        programs.close();
    }

    private void startApiServer() throws Exception {
        String etcd = "http://127.0.0.1:" + Programs.freePort();
        programs.start(
                Map.of(),
                "etcd --listen-client-urls %1$s --advertise-client-urls %1$s --listen-peer-urls http://127.0.0.1:%2$d"
                        .formatted(etcd, Programs.freePort()));
        programs.run("openssl genrsa -out accounts.key 2048");
        Files.writeString(folder.resolve("tokens"), "test,admin,1,system:masters\n");
        int port = Programs.freePort();
        api = "https://127.0.0.1:" + port;
        programs.start(
                Map.of(),
                ("kube-apiserver --etcd-servers %s --bind-address 127.0.0.1 --secure-port %d --advertise-address 192.0.2.1 --cert-dir certificates"
                                + " --token-auth-file tokens --service-account-key-file accounts.key --service-account-signing-key-file accounts.key --service-account-issuer test")
                        .formatted(etcd, port));
        Programs.await(() ->
                programs.succeeds(curl("/readyz"))
                        && programs.succeeds(curl("/api/v1/namespaces/default")));
        programs.run(
                curl("/api/v1/namespaces/default")
                        + " -X PATCH -H Content-Type:application/merge-patch+json -d '{\"metadata\":{\"labels\":{\"pod-security.kubernetes.io/warn\":\"restricted\"}}}'");
    }

    private String curl(String path) {
        return "curl -ksf --noproxy '*' -H 'Authorization: Bearer test' " + api + path;
    }

    private String helm(String verb) {
        return "helm %s db '%s' --set image=hedgerow --set heap=256m --kubeconfig /dev/null --kube-apiserver %s --kube-token test --kube-insecure-skip-tls-verify"
                .formatted(verb, Repository.file("dist/helm/hedgerow"), api);
    }

    private JsonNode secret(String name) throws Exception {
        return JsonMapper.shared()
                .readTree(programs.run(curl("/api/v1/namespaces/default/secrets/" + name)))
                .get("data");
    }

    private JsonNode pod() throws Exception {
        return JsonMapper.shared()
                .readTree(programs.run(curl("/apis/apps/v1/namespaces/default/statefulsets/db")))
                .at("/spec/template/spec");
    }

    private static String decoded(JsonNode value) {
        return new String(Base64.getDecoder().decode(value.asString()), StandardCharsets.UTF_8);
    }

    private static String address(int pod) {
        return "127.0.74." + (pod + 1);
    }

    private Map<String, String> variables(int pod) throws Exception {
        JsonNode container = pod().at("/containers/0");
        var variables = new LinkedHashMap<String, String>();
        for (JsonNode each : container.get("env")) {
            JsonNode reference = each.at("/valueFrom/secretKeyRef");
            String value =
                    each.has("value")
                            ? each.get("value").asString()
                            : reference.isObject()
                                    ? decoded(
                                            secret(reference.get("name").asString())
                                                    .get(reference.get("key").asString()))
                                    : each.at("/valueFrom/fieldRef/fieldPath")
                                            .asString()
                                            .replace("metadata.name", "db-" + pod);
            for (JsonNode mount : container.get("volumeMounts")) {
                String name = mount.get("name").asString();
                value =
                        value.replace(
                                mount.get("mountPath").asString(),
                                Files.createDirectories(
                                                folder.resolve(
                                                        mount.has("readOnly") ? name : name + pod))
                                        .toString());
            }
            for (var earlier : variables.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            variables.put(each.get("name").asString(), value.replace("0.0.0.0", address(pod)));
        }
        variables.put(
                "PATH", PackagedServer.distribution().resolve("bin") + ":" + System.getenv("PATH"));
        variables.put(
                "HEDGEROW_JAVA_OPTS",
                "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + folder.resolve("hosts"));
        return variables;
    }

    private Process start(int pod) throws Exception {
        return programs.start(
                variables(pod),
                pod().at("/containers/0/command")
                        .valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.joining(" ")));
    }

    private boolean passes(int pod, String probe) throws Exception {
        return programs.succeeds(
                "curl -sf --noproxy '*' --cacert secret/ca.crt --resolve %1$s:%2$s https://%1$s%3$s"
                        .formatted(
                                "db-" + pod + DOMAIN + ":7420",
                                address(pod),
                                pod().at("/containers/0/" + probe + "/httpGet/path").asString()));
    }

    private void awaitReady(int pod, Process process) throws Exception {
        Programs.await(() -> {
            assertThat(process.isAlive()).as("%s", programs.output(process)).isTrue();
            return passes(pod, "readinessProbe");
        });
    }

    private String exec(int pod, String command) throws Exception {
        return programs.run(variables(pod), "hedgerow " + command);
    }

    @Test
    void podsFormOneClusterAlsoAfterTheFirstHasLostItsDisk() throws Exception {
        Programs.assumeInstalled("helm", "kube-apiserver", "etcd", "openssl");
        startApiServer();
        assertThat(programs.succeeds(helm("install") + " --set replica=3")).isFalse();
        assertThat(programs.run(helm("install")))
                .contains("deployed")
                .doesNotContain("PodSecurity", "unknown field");
        JsonNode secret = secret(pod().at("/volumes/0/secret/secretName").asString());
        programs.run(helm("upgrade"));
        assertThat(secret("db")).isEqualTo(secret);
        mount(secret);
        List<Process> pods = List.of(start(0), start(1), start(2));
        for (int pod = 0; pod < 3; pod++) {
            awaitReady(pod, pods.get(pod));
        }
        Programs.await(() -> exec(1, "cluster status").contains("3 of 3 voting"));
        exec(2, "graph create shop");

        pods.forEach(pod -> pod.destroyForcibly().onExit().join());
        DurableFiles.delete(folder.resolve("data0"));
        Process empty = start(0);
        Programs.await(() -> programs.output(empty).contains("Waiting for peer https://db-2"));
        assertThat(passes(0, "livenessProbe")).isTrue();
        start(1);
        awaitReady(2, start(2));
        assertThat(empty.waitFor()).isNotZero();
        assertThat(programs.output(empty)).contains("hedgerow cluster remove");
        exec(2, "cluster remove db-0" + DOMAIN + ":7421");
        awaitReady(0, start(0));
        assertThat(exec(0, "graph list")).contains("shop");
    }

    private void mount(JsonNode secret) throws Exception {
        for (var file : secret.properties()) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("secret")).resolve(file.getKey()),
                    decoded(file.getValue()));
        }
        Files.write(
                folder.resolve("hosts"),
                IntStream.range(0, 3)
                        .mapToObj(pod -> address(pod) + " db-" + pod + DOMAIN)
                        .toList());
    }

    @Test
    void singleReplicaWithCustomValuesServesWhileItStopsAndTakesALargerDisk() throws Exception {
        Programs.assumeInstalled("helm", "kube-apiserver", "etcd", "openssl");
        startApiServer();
        Files.writeString(
                folder.resolve("custom.yaml"),
                """
                replicas: 1
                podAnnotations: {of: the-pod}
                serviceAnnotations: {of: the-service}
                serviceAccount: {annotations: {of: the-account}}
                extraVolumes: [{name: lake, emptyDir: {}}]
                extraVolumeMounts: [{name: lake, mountPath: /lake}]
                env: [{name: HEDGEROW_ARCHIVE_LOCATION, value: /lake}, {name: HEDGEROW_SHUTDOWN_DELAY, value: 99s}]
                """);
        assertThat(programs.run(helm("install") + " -f custom.yaml"))
                .doesNotContain("PodSecurity", "unknown field");
        String set = "/apis/apps/v1/namespaces/default/statefulsets/db";
        assertThat(programs.run(curl(set))).contains("the-pod");
        assertThat(programs.run(curl("/api/v1/namespaces/default/services/db")))
                .contains("the-service");
        assertThat(
                        programs.run(
                                curl(
                                        "/api/v1/namespaces/default/serviceaccounts/"
                                                + pod().get("serviceAccountName").asString())))
                .contains("the-account");
        mount(secret("db"));
        assertThat(programs.run("openssl x509 -in secret/tls.crt -noout -ext subjectAltName"))
                .contains("DNS:db.default,", "DNS:*.db-members.default,");

        Process only = start(0);
        awaitReady(0, only);
        exec(0, "backup create --cell");
        only.destroy();
        Programs.await(() -> !passes(0, "readinessProbe"));
        exec(0, "graph create late");
        only.destroyForcibly();

        String grow = helm("upgrade") + " --reuse-values --set storage=40Gi";
        assertThat(programs.succeeds(grow)).isFalse();
        programs.run(curl(set) + " -X DELETE");
        programs.run(grow);
        assertThat(programs.run(curl(set))).contains("40Gi");
    }

    @Test
    void prometheusAcceptsTheAlertsAndTheQueriesOfTheDashboard() throws Exception {
        Programs.assumeInstalled("promtool");
        programs.run(
                "promtool test rules '%s'"
                        .formatted(Repository.file("dist/monitoring/alerts-test.yaml")));
        var rules =
                JsonMapper.shared()
                        .readTree(Repository.file("dist/monitoring/dashboard.json"))
                        .get("panels")
                        .valueStream()
                        .map(panel ->
                                Map.of(
                                        "record",
                                        "panel" + panel.get("id"),
                                        "expr",
                                        panel.at("/targets/0/expr")
                                                .asString()
                                                .replace("$__rate_interval", "1m")))
                        .toList();
        JsonMapper.shared()
                .writeValue(
                        folder.resolve("panels.json"),
                        Map.of("groups", List.of(Map.of("name", "panels", "rules", rules))));
        assertThat(programs.run("promtool check rules panels.json"))
                .contains(rules.size() + " rules found");
    }
}
