package io.trainyard.cli.script;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.ScriptOfferText;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.team.Person;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.system.script.queue.Bubblewrap;
import io.trainyard.system.script.queue.Gpus;
import io.trainyard.system.script.queue.ScriptPermission;
import io.trainyard.system.script.queue.ScriptPermission.Folder;
import io.trainyard.system.script.queue.ScriptWorkspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code trainyard scripts}: shows and changes whose scripts this computer runs. It asks no
 * cluster.
 */
@Command(name = "scripts", mixinStandardHelpOptions = true)
public final class ScriptsCommand extends ClusterCommand {
  public ScriptsCommand(CommandContext context) {
    super(context);
  }

  @Command(name = "allow", mixinStandardHelpOptions = true)
  int allow(
      @Parameters(arity = "1..*", paramLabel = "NAME", descriptionKey = "names") List<String> given,
      @Option(names = "--read", paramLabel = "FOLDER") @Nullable List<Path> read,
      @Option(names = "--write", paramLabel = "FOLDER") @Nullable List<Path> write,
      @Option(names = "--direct", paramLabel = "ADDRESS") @Nullable String direct,
      @Option(names = "--yes") boolean yes)
      throws IOException {
    if (Files.exists(console().ownHome().remoteClusterFile())) {
      throw new UsageException(
          "This computer does not lend its cores, so it runs no scripts. That needs an invitation with --lend.");
    }
    List<String> names = checked(given);
    ScriptPermission before = permission();
    List<Folder> folders = new ArrayList<>(before.folders());
    add(folders, names, read, false);
    add(folders, names, write, true);
    Optional<String> failure = sandboxFailure();
    failure.ifPresent(context.terminal()::printSentence);
    ScriptPermission.warning(failure.isEmpty()).forEach(context.terminal()::printSentence);
    ScriptPermission next = before.allowing(names, failure.isEmpty(), folders);
    next = direct == null ? next : withDirect(next, names, direct);
    // Those who were allowed in a sandbox would now run without one, too.
    List<String> asked = failure.isPresent() && before.needsSandbox() ? next.people() : names;
    String question = "Allow " + whose(asked) + " on this computer?";
    if (!yes && !(console().isTerminal() && console().confirm(question))) {
      throw new UsageException("Nothing was allowed. Add --yes to confirm.");
    }
    return save(next);
  }

  private ScriptPermission withDirect(
      ScriptPermission permission, List<String> names, String address) throws IOException {
    if (ScriptPermission.cardOf(address).isEmpty()) {
      throw new UsageException(
          "--direct needs an IPv4 address of this computer, such as that of its wired network.");
    }
    context
        .terminal()
        .printSentence(
            "With --direct, ranks open ports without encryption or a password. Anyone who reaches this computer can then read and change what they exchange, and run code in them.");
    return permission.withDirect(names, address);
  }

  private void add(
      List<Folder> folders, List<String> people, @Nullable List<Path> given, boolean writable)
      throws IOException {
    for (Path folder : Objects.requireNonNullElse(given, List.<Path>of())) {
      Path real = checked(folder);
      for (String person : people) {
        folders.removeIf(old -> old.person().equals(person) && old.real().equals(real));
        folders.add(new Folder(person, writable, folder.toAbsolutePath().normalize(), real));
      }
    }
  }

  private Path checked(Path folder) throws IOException {
    if (!Files.isDirectory(folder)
        || (folder + "" + folder.toRealPath()).matches("(?s).*\\p{Cntrl}.*")) {
      throw new UsageException(folder + " is not a folder with a printable name.");
    }
    Path real = folder.toRealPath();
    Path keys = console().ownHome().folder().toRealPath();
    if (keys.startsWith(real) || real.startsWith(keys)) {
      throw new UsageException(
          "Scripts must not see " + folder + ", because Trainyard keeps its keys in " + keys + ".");
    }
    return real;
  }

  private Optional<String> sandboxFailure() {
    try {
      var _ = Bubblewrap.find(console().environment());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("No sandbox works on this computer. " + e.getMessage());
    }
  }

  @Command(name = "deny", mixinStandardHelpOptions = true)
  int deny(
      @Parameters(arity = "0..*", paramLabel = "NAME", descriptionKey = "names")
          @Nullable List<String> given)
      throws IOException {
    ScriptPermission before = permission();
    List<String> allowed = before.people();
    List<String> names = given == null ? allowed : checked(given);
    if (!allowed.containsAll(names)) {
      throw new UsageException(
          "Nothing has changed, because not all of these are allowed. " + sentence(allowed));
    }
    return save(before.without(names));
  }

  @Command(name = "files", mixinStandardHelpOptions = true)
  int files() throws IOException {
    List<LeftFiles.Folder> folders = leftFiles().list();
    return answer(
        Map.of("folders", folders),
        LeftFiles.table(folders),
        "No script has left files on this computer.");
  }

  @Command(name = "delete", mixinStandardHelpOptions = true)
  int delete(
      @Parameters(arity = "1..*", paramLabel = "RUN", descriptionKey = "runs") List<String> runs,
      @Option(names = "--yes") boolean yes)
      throws IOException {
    List<ScriptWorkspace> chosen = leftFiles().find(runs);
    String paths =
        chosen.stream().map(it -> it.path().toString()).collect(Collectors.joining(", "));
    if (!yes
        && !(console().isTerminal() && console().confirm("Permanently delete " + paths + "?"))) {
      throw new UsageException(
          "Nothing was deleted. These are the only copies; add --yes to confirm.");
    }
    for (ScriptWorkspace workspace : chosen) {
      workspace.delete();
    }
    return answer(
        Map.of("deleted", chosen.stream().map(ScriptWorkspace::runId).toList()),
        "Deleted " + paths + ".");
  }

  private LeftFiles leftFiles() {
    return new LeftFiles(console().home().workspaces());
  }

  @Override
  public Integer call() throws IOException {
    ScriptPermission permission = permission();
    Optional<String> failure = sandboxFailure();
    boolean refused =
        failure.isPresent() && permission.needsSandbox() && !permission.people().isEmpty();
    ScriptOffer offer =
        new ScriptOffer(
            refused ? List.of() : permission.people(), Gpus.find(console().environment()), null);
    List<String> lines =
        new ArrayList<>(
            refused
                ? List.of(
                    "This computer refuses scripts, because you have allowed them only in a sandbox. Repair it, or agree again with `trainyard scripts allow NAME`.")
                : sentences(permission));
    lines.add(failure.orElse("Scripts run in a sandbox here."));
    lines.add(
        "GPUs: "
            + (offer.gpus().isEmpty() ? "none that nvidia-smi shows" : ScriptOfferText.gpus(offer))
            + ".");
    return answer(offer, lines.toArray(String[]::new));
  }

  private int save(ScriptPermission permission) throws IOException {
    PrivateFile.write(ScriptPermission.file(console().home().folder()), permission.text());
    return answer(
        Map.of("people", permission.people()), sentences(permission).toArray(String[]::new));
  }

  private List<String> sentences(ScriptPermission permission) {
    Stream<String> folders =
        permission.folders().stream()
            .map(it ->
                "The folder %s can be %s by %s."
                    .formatted(
                        it.path(),
                        it.writable() ? "changed" : "read",
                        whose(List.of(it.person()))));
    Stream<String> direct =
        permission.direct().entrySet().stream()
            .map(it ->
                "The address %s can be used directly by %s."
                    .formatted(it.getValue(), whose(List.of(it.getKey()))));
    return Stream.of(Stream.of(sentence(permission.people())), folders, direct)
        .flatMap(lines -> lines)
        .toList();
  }

  private String sentence(List<String> people) {
    return people.isEmpty()
        ? "This computer runs no scripts. `trainyard scripts allow NAME` allows those of a person."
        : "This computer runs " + whose(people) + ".";
  }

  /** Only the cluster knows who uses a computer that has joined it. */
  private String whose(List<String> people) {
    boolean joined = Files.exists(console().home().joinedClusterFile());
    return ScriptOfferText.whose(people, joined ? null : Person.HOST);
  }

  private static List<String> checked(List<String> given) {
    return given.stream()
        .map(name ->
            name.equalsIgnoreCase(Person.HOST)
                ? Person.HOST
                : UsageException.ifRefused(() -> Person.checkName(name)))
        .toList();
  }

  private ScriptPermission permission() throws IOException {
    return ScriptPermission.read(console().home().folder());
  }

  private Console console() {
    return context.terminal().console();
  }
}
