package dev.holdfast.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;

/** Empty Debian hosts, as containers with systemd, and the machine that runs Ansible against them. */
final class AnsibleHosts {

    /** This machine's address in the hosts' subnet. */
    static final String ROUTER = "10.77.0.1";

    private static final String RESOURCES = "testing/end-to-end/src/test/resources/ansible";

    /** All hosts share this machine's cores. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final String name = "holdfast-test-" + UUID.randomUUID().toString().substring(0, 8);
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Path directory;
    private final Shell shell;

    /** Skips the test if a tool or the packages are missing. */
    AnsibleHosts(Path directory) throws Exception {
        this.directory = directory;
        shell = new Shell(
                Map.of(
                        "ANSIBLE_COLLECTIONS_PATH",
                        directory.resolve("collections").toString(),
                        "LC_ALL",
                        "C.UTF-8"),
                TIMEOUT);
        shell.require("docker info", "Install Docker Engine");
        shell.require("ansible-playbook --version", "Install ansible-core");
        shell.require(
                "test -d \"$HOLDFAST_TEST_PACKAGES\"",
                "Run deploy/release/build --no-images, and set HOLDFAST_TEST_PACKAGES to its directory");
        shell.run("docker build -q -t holdfast-test-ansible-host " + RESOURCES);
        shell.run("ansible-galaxy collection install --force deploy/ansible");
        shell.run("docker network create --subnet 10.77.0.0/24 --gateway " + ROUTER + " " + name);
    }

    Shell shell() {
        return shell;
    }

    List<String> names() {
        return List.copyOf(addresses.keySet());
    }

    String address(String host) {
        return Objects.requireNonNull(addresses.get(host), host);
    }

    /** Starts an empty host at the address, in place of the one with that name if there is one. */
    void start(String host, String address) throws Exception {
        if (addresses.put(host, address) != null) {
            shell.run("docker rm -fv " + container(host));
        }
        shell.run(("docker run -d --cap-add SYS_ADMIN --cap-add NET_ADMIN --cap-add SYS_NICE"
                        + " --security-opt apparmor=unconfined"
                        + " --cgroupns private --tmpfs /run --network %1$s --ip %3$s --name %1$s-%2$s --hostname %2$s"
                        + " -v %1$s-backups:/mnt/backups ${HOLDFAST_TEST_APT:+-v $HOLDFAST_TEST_APT:/apt:ro}"
                        + " holdfast-test-ansible-host")
                .formatted(name, host, address));
        on(host, "until systemctl is-active dbus.socket; do sleep 1; done");
    }

    /** Writes the inventory, with these lines of variables in addition to those that every installation needs. */
    void writeInventory(String variables) throws IOException {
        String members = names().stream()
                .map(host -> "%s: {ansible_host: %s}".formatted(host, container(host)))
                .collect(Collectors.joining(", "));
        Files.writeString(
                directory.resolve("inventory.yml"),
                """
                holdfast:
                  hosts: {%s}
                  vars:
                    ansible_user: root
                    ansible_ssh_executable: %s/ssh
                    ansible_ssh_transfer_method: piped
                    holdfast_packages: %s
                    holdfast_backup_repository: {directory: /mnt/backups}
                """.formatted(
                                        members,
                                        Path.of(System.getProperty("holdfast.home"), RESOURCES)
                                                .toAbsolutePath(),
                                        Objects.requireNonNull(System.getenv("HOLDFAST_TEST_PACKAGES")))
                        + variables.indent(4));
    }

    /** Runs a playbook of the collection, given with its options, and returns its output. */
    String play(String playbook) throws Exception {
        Shell.Result result = attempt(playbook);
        if (result.status() != 0) {
            throw new AssertionError(playbook + " failed: " + result.errors() + result.output());
        }
        return result.output();
    }

    /**
     * Runs a playbook at a low priority, because Ansible would otherwise get as much CPU time as all hosts together.
     * Linux schedules sessions (autogroups) before their processes, so {@code nice} alone is not enough.
     */
    Shell.Result attempt(String playbook) throws Exception {
        String command = "{ echo 10 >/proc/self/autogroup; } 2>/dev/null;"
                + " exec nice -n 10 ansible-playbook -i %s/inventory.yml holdfast.hosts.%s"
                        .formatted(directory, playbook);
        Shell.Result result = shell.attempt("setsid --wait sh -c " + Shell.quote(command));
        System.out.println(result.output());
        return result;
    }

    /** Returns a directory with the same release as packages of another version. */
    Path repackage(String version) throws Exception {
        Path release = Files.createDirectory(directory.resolve(version));
        shell.run("""
                cp "$HOLDFAST_TEST_PACKAGES"/holdfast-cli-*.tar.gz %1$s
                for file in "$HOLDFAST_TEST_PACKAGES"/*.deb; do
                  dpkg-deb --raw-extract "$file" %1$s/contents
                  sed -i "s/$(dpkg-deb --field "$file" Version)/%2$s/g" %1$s/contents/DEBIAN/control
                  dpkg-deb -Znone --build %1$s/contents %1$s
                  rm -r %1$s/contents
                done""".formatted(release, version));
        return release;
    }

    Path secret(String file) {
        return directory.resolve("holdfast-secrets").resolve(file);
    }

    /** Runs the commands in a login shell of root. */
    String on(String host, String commands) throws Exception {
        return shell.run("docker exec %s bash -leo pipefail -c %s".formatted(container(host), Shell.quote(commands)));
    }

    /** Silently drops the packets to and from the host. */
    void cut(String host) throws Exception {
        on(host, """
                nft -f - <<END
                table inet cut {
                  chain arriving { type filter hook prerouting priority -500; iifname eth0 drop; }
                  chain leaving { type filter hook postrouting priority 500; oifname eth0 drop; }
                }
                END""");
    }

    void mend(String host) throws Exception {
        on(host, "nft delete table inet cut");
    }

    /** Kills all hosts at once, and starts them again. */
    void reboot() throws Exception {
        String all = names().stream().map(this::container).collect(Collectors.joining(" "));
        shell.run("docker kill %1$s; docker wait %1$s; docker start %1$s".formatted(all));
    }

    String container(String host) {
        return name + "-" + host;
    }

    /** Prints the logs first. */
    void remove() throws Exception {
        for (String host : names()) {
            System.out.println(shell.attempt("docker exec %s journalctl -n 300 -u 'holdfast*' -u etcd -u keepalived"
                            .formatted(container(host)))
                    .output());
            shell.attempt("docker rm -fv " + container(host));
        }
        shell.attempt("docker network rm %1$s; docker volume rm %1$s-backups".formatted(name));
    }
}
