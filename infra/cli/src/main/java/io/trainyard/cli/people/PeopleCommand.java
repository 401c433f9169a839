package io.trainyard.cli.people;

import io.trainyard.cli.cluster.ChosenCluster;
import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.text.PersonText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.client.PeopleClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.localcluster.sharing.JoinedComputer;
import io.trainyard.localcluster.sharing.OpenInvitation;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trainyard people}: lists, changes and removes people and their computers. */
@Command(name = "people", mixinStandardHelpOptions = true)
public final class PeopleCommand extends ClusterCommand {
  private final ChosenCluster cluster;

  /** Only the sharing computer knows the computers and their invitations. */
  private record Answer(
      String you,
      List<Person> people,
      List<JoinedComputer> computers,
      List<OpenInvitation> invitations) {}

  public PeopleCommand(CommandContext context, ChosenCluster cluster) {
    super(context);
    this.cluster = cluster;
  }

  @Command(name = "set", mixinStandardHelpOptions = true)
  int change(@Mixin PersonOptions options, @Option(names = "--json") boolean asJson) {
    json |= asJson;
    PersonRequest request = options.request();
    if (request.role() == null && request.maxBytes() == null) {
      throw new UsageException("Give --role, --storage or both.");
    }
    PeopleClient people = context.client().people();
    // The master would add a person with a mistyped name.
    Person changed = people.set(find(people, options.name()).name(), request);
    return answer(changed, "%s is now %s.".formatted(changed.name(), PersonText.rights(changed)));
  }

  @Command(name = "remove", mixinStandardHelpOptions = true)
  int remove(
      @Parameters(paramLabel = "NAME", descriptionKey = "name") String name,
      @Option(names = "--computer") boolean computer,
      @Option(names = "--invitation") boolean invitation,
      @Option(names = "--json") boolean asJson)
      throws IOException {
    json |= asJson;
    if (invitation) {
      cluster.inviter().revoke(name);
      return answer(
          Map.of("removed", name),
          "No further computer can join with the invitation "
              + name
              + ". Those that have joined stay:",
          "`trainyard people remove --computer NAME` removes one, and `trainyard unshare` all.");
    } else if (computer) {
      cluster.inviter().removeComputer(name);
    } else {
      context.client().people().remove(name);
    }
    String stays = "Others continue any runs of it. Revoke any open invitation, or it can rejoin.";
    String rest = computer ? stays : "Their runs and datasets stay.";
    return answer(Map.of("removed", name), name + " has no access any more. " + rest);
  }

  static Person find(PeopleClient people, String name) {
    String sentence = "Nobody is called " + name + "; `trainyard invite` invites a person.";
    return people.list().people().stream()
        .filter(person -> person.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new TrainyardException(ErrorCode.PERSON_NOT_FOUND, sentence));
  }

  @Override
  public Integer call() throws IOException {
    PeopleClient people = context.client().people();
    List<JoinedComputer> computers = cluster.isHosted() ? cluster.inviter().computers() : List.of();
    List<OpenInvitation> open = cluster.isHosted() ? cluster.inviter().invitations() : List.of();
    var answer = new Answer(people.me().name(), people.listWithStorage().people(), computers, open);
    if (answer.people().isEmpty() && computers.isEmpty() && open.isEmpty()) {
      return answer(answer, "Nobody is invited. `trainyard invite NAME` invites a person.");
    }
    context.terminal().printList(json, answer, table(answer), "");
    return json ? 0 : answer(answer, open.stream().map(this::state).toList());
  }

  private String state(OpenInvitation open) {
    String whose = open.id() + (open.person() == null ? "" : " for " + open.person());
    String places = open.placesLeft() + " of " + QuantityFormat.count(open.places(), "place");
    return "Invitation %s: %s left, until %tF %<tR."
        .formatted(whose, places, open.until().atZone(context.clock().getZone()));
  }

  private static Table table(Answer answer) {
    Table table = new Table("PERSON", "ROLE", ">STORAGE", "TOKENS", "~COMPUTERS");
    Stream<String> ofHost =
        answer.computers().stream().filter(one -> one.person() == null).map(JoinedComputer::name);
    table.row(marked(Person.HOST, answer), "admin", "", "", list(ofHost));
    for (Person person : answer.people()) {
      Long limit = PersonText.limit(person);
      table.row(
          marked(person.name(), answer),
          PersonText.role(person),
          QuantityFormat.bytes(Objects.requireNonNullElse(person.usedBytes(), 0L))
              + (limit == null ? "" : " of " + QuantityFormat.bytes(limit)),
          list(person.tokens().stream().map(PersonToken::id)),
          list(person.tokens().stream().flatMap(token -> Stream.ofNullable(token.computer()))));
    }
    return table;
  }

  private static String marked(String name, Answer answer) {
    return name.equals(answer.you()) ? name + " (you)" : name;
  }

  private static String list(Stream<String> words) {
    return words.collect(Collectors.joining(", "));
  }
}
