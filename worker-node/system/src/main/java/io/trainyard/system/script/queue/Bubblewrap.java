package io.trainyard.system.script.queue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The sandbox of Linux. A process in it sees the system's programs and the given mounts. */
public record Bubblewrap(Path program) {
  /** Of /etc, only what programs need, because root can read the keys there. */
  private static final String SYSTEM =
      """
      /usr /bin /sbin /lib /lib32 /lib64 /sys /nix/store /opt/cuda /opt/rocm /opt/amdgpu
      /etc/alternatives /etc/ld.so.cache /etc/ld.so.conf /etc/ld.so.conf.d /etc/os-release
      /etc/passwd /etc/group /etc/nsswitch.conf /etc/hosts /etc/host.conf /etc/resolv.conf
      /etc/gai.conf /etc/services /etc/protocols /etc/localtime /etc/timezone /etc/mime.types
      /etc/fonts /etc/matplotlibrc /etc/OpenCL /etc/glvnd /etc/vulkan /etc/crypto-policies
      /etc/ssl/certs /etc/ssl/cert.pem /etc/ssl/ca-bundle.pem /etc/ssl/openssl.cnf
      /etc/ca-certificates /etc/pki/ca-trust /etc/pki/tls/certs /etc/pki/tls/cert.pem
      /var/lib/ca-certificates\
      """;

  /**
   * Without --die-with-parent, which would kill a script while it saves. Root could write to
   * /proc/sys even without capabilities.
   */
  private static final String ISOLATION =
      "--unshare-all --share-net --new-session --cap-drop ALL --dev /dev --tmpfs /dev/shm"
          + " --proc /proc --ro-bind /proc/sys /proc/sys";

  private static final String HELD = "TRAINYARD_HELD_";

  /** What a process may do with a mount. */
  public enum Access {
    READ("--ro-bind-try"),
    WRITE("--bind-try"),
    DEVICE("--dev-bind-try");

    private final String option;

    Access(String option) {
      this.option = option;
    }

    public Mount to(Path path) {
      return new Mount(this, path, path);
    }
  }

  /** A file or folder of the computer, which appears at the target if it exists. */
  public record Mount(Access access, Path source, Path target) {
    private boolean repeats(Mount other) {
      return access == Access.READ
          && other.access == Access.READ
          && !target.equals(other.target)
          && target.startsWith(other.target);
    }
  }

  /** Tries it, because a system can forbid what it needs. The exception tells the owner why not. */
  public static Bubblewrap find(Map<String, String> environment) throws IOException {
    String missing =
        System.getProperty("os.name").equals("Linux")
            ? "The package bubblewrap is not installed."
            : "Only Linux has one.";
    Bubblewrap found =
        new Bubblewrap(
            Programs.find("bwrap", environment).orElseThrow(() -> new IOException(missing)));
    ProcessBuilder trial = new ProcessBuilder("/bin/sh", "-c", ":");
    trial.environment().clear();
    try {
      Programs.output(found.around(trial, List.of()), Duration.ofSeconds(10));
    } catch (IOException e) {
      throw new IOException(e.getMessage() + " This system may forbid user namespaces.", e);
    }
    return found;
  }

  /** Moves the process into a sandbox, where a write fails unless a mount allows it. */
  public ProcessBuilder around(ProcessBuilder process, List<Mount> mounts) {
    List<Mount> all =
        Stream.concat(
                Stream.of(SYSTEM.split("\\s+")).map(Path::of).map(Access.READ::to), mounts.stream())
            .distinct()
            .sorted(Comparator.comparingInt(mount -> mount.target().getNameCount()))
            .toList();
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(ISOLATION.split(" ")));
    all.stream()
        .filter(mount -> all.stream().noneMatch(mount::repeats))
        .forEach(it -> command.addAll(List.of(it.access.option, "" + it.source, "" + it.target)));
    command.addAll(List.of("--remount-ro", "/dev", "--remount-ro", "/"));
    command.addAll(List.of("/bin/sh", "-c", holdBack(process.environment()), "sandbox"));
    command.addAll(process.command());
    return process.command(command);
  }

  /**
   * Renames the variables, and returns the commands that restore them inside. LD_PRELOAD would act
   * on bwrap itself, and every user of the computer can read the arguments of --setenv.
   */
  private static String holdBack(Map<String, String> variables) {
    Map<String, String> held = Map.copyOf(variables);
    variables.clear();
    // If the memory runs out, the kernel ends the script before any program of the owner.
    StringBuilder shell = new StringBuilder("echo 1000 >/proc/self/oom_score_adj;");
    held.forEach((name, value) -> {
      variables.put(HELD + name, value);
      shell.append("export %1$s=\"$%2$s\";unset %2$s;".formatted(name, HELD + name));
    });
    return shell + "exec \"$@\"";
  }
}
