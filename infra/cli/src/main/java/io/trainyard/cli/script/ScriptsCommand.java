package io.trainyard.cli.script;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.text.ScriptOfferText;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.internal.queue.Gpus;
import io.trainyard.contract.internal.queue.ScriptPermission;
import io.trainyard.contract.internal.queue.ScriptWorkspace;
import io.trainyard.contract.team.Person;
import io.trainyard.localcluster.home.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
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
      @Option(names = "--yes") boolean yes)
      throws IOException {
    if (Files.exists(console().ownHome().remoteClusterFile())) {
      throw new UsageException(
          "This computer does not lend its cores, so it runs no scripts. That needs an invitation with --lend.");
    }
    List<String> names = checked(given);
    ScriptPermission.WARNING.forEach(context.terminal()::printSentence);
    String question = "Allow scripts of " + String.join(", ", names) + " on this computer?";
    if (!yes && !(console().isTerminal() && console().confirm(question))) {
      throw new UsageException("Nothing was allowed. Add --yes to confirm.");
    }
    return save(Stream.concat(permission().people().stream(), names.stream()));
  }

  @Command(name = "deny", mixinStandardHelpOptions = true)
  int deny(
      @Parameters(arity = "0..*", paramLabel = "NAME", descriptionKey = "names")
          @Nullable List<String> given)
      throws IOException {
    List<String> allowed = permission().people();
    List<String> names = given == null ? allowed : checked(given);
    if (!allowed.containsAll(names)) {
      throw new UsageException(
          "Nothing has changed, because not all of these are allowed. " + sentence(allowed));
    }
    return save(allowed.stream().filter(name -> !names.contains(name)));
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
    ScriptOffer offer =
        new ScriptOffer(permission().people(), Gpus.find(console().environment()), null);
    return answer(
        offer,
        sentence(offer.people()),
        "GPUs: "
            + (offer.gpus().isEmpty() ? "none that nvidia-smi shows" : ScriptOfferText.gpus(offer))
            + ".");
  }

  private int save(Stream<String> people) throws IOException {
    List<String> names = people.distinct().sorted().toList();
    PrivateFile.write(
        permission().file(), names.stream().map(name -> name + "\n").collect(Collectors.joining()));
    return answer(Map.of("people", names), sentence(names));
  }

  private static String sentence(List<String> people) {
    return people.isEmpty()
        ? "This computer runs no scripts. `trainyard scripts allow NAME` allows those of a person."
        : "This computer runs the scripts of " + String.join(", ", people) + ".";
  }

  private static List<String> checked(List<String> given) {
    return given.stream()
        .map(
            name ->
                name.equalsIgnoreCase(Person.HOST)
                    ? Person.HOST
                    : UsageException.ifRefused(() -> Person.checkName(name)))
        .toList();
  }

  private ScriptPermission permission() {
    return new ScriptPermission(console().home().folder());
  }

  private Console console() {
    return context.terminal().console();
  }
}
