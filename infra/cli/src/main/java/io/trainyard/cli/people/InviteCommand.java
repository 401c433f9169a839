package io.trainyard.cli.people;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.text.PersonText;
import io.trainyard.client.PeopleClient;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.localcluster.join.RemoteCluster;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.JoinToken;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trainyard invite}: adds a person, and prints how they reach the cluster. */
@Command(name = "invite", mixinStandardHelpOptions = true)
public final class InviteCommand extends ClusterCommand {
  private final ChosenCluster cluster;

  @Mixin private PersonOptions options = new PersonOptions();

  @Option(names = "--lend")
  private boolean lends;

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Answer(
      Person person, String join, @Nullable String python, @Nullable String curl) {}

  public InviteCommand(CommandContext context, ChosenCluster cluster) {
    super(context);
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws IOException {
    String name = options.name();
    PersonRequest request = options.request();
    if (lends) {
      context.terminal().notice(PersonText.LENDING);
    }
    PeopleClient people = context.ensureUp(json).people();
    RemoteCluster remote = cluster.remote().orElse(null);
    Invitation invitation;
    if (remote == null || lends) {
      invitation = cluster.inviter().invite(name, request, lends);
    } else {
      String secret = people.createToken(people.set(name, request).name(), null).secret();
      JoinToken token = new JoinToken(Objects.requireNonNull(secret), remote.fingerprint());
      invitation = new Invitation(remote.addresses(), token, remote.publicKeyPin());
    }
    String python = lends ? null : "trainyard.connect(\"" + invitation.text() + "\")";
    Person person = PeopleCommand.find(people, name);
    Answer answer = new Answer(person, invitation.text(), python, invitation.curl().orElse(null));
    context.terminal().printResult(json, answer, lines(answer));
    return ExitCode.OK;
  }

  private List<String> lines(Answer answer) {
    String name = answer.person().name();
    String ways =
        lends
            ? "To lend a computer's cores, type there within 24 hours:\n  %s\nThat computer is trusted with all data, whatever the role. Its window and commands obey the role."
            : "For the window and the command line:\n  %s\nFor Python:\n  %s\nFor curl:\n  %s";
    return Stream.of(
            "%s is invited as %s.".formatted(name, PersonText.rights(answer.person())),
            ways.formatted(answer.join(), answer.python(), answer.curl()),
            "Everyone in the cluster can read all datasets, runs and models.",
            "Keep the invitation private: whoever has it acts as " + name + ".",
            "`trainyard people remove " + name + "` revokes it.")
        .flatMap(String::lines)
        .toList();
  }
}
