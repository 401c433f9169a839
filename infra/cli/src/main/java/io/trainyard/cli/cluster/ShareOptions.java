package io.trainyard.cli.cluster;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.terminal.Console;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.PersonText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.localcluster.join.Inviter;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.InvitationLimits;
import java.io.IOException;
import java.time.Instant;
import picocli.CommandLine.Option;

/** The options of {@code trainyard up} that invite computers, with the warning and the result. */
final class ShareOptions {
  @Option(names = "--share")
  boolean wanted;

  @Option(names = "--computers", paramLabel = "N")
  private int computers = InvitationLimits.DEFAULT.computers();

  @Option(names = "--minutes", paramLabel = "N")
  private int minutes = InvitationLimits.DEFAULT.minutes();

  @Option(names = "--yes")
  private boolean yes;

  @Option(names = "--json")
  boolean json;

  private record Answer(String join, String id, int places, Instant until) {}

  /** Asks only for several computers, because existing shell scripts invite one without --yes. */
  void confirm(Console console) throws IOException {
    var limits = UsageException.ifRefused(() -> new InvitationLimits(computers, minutes));
    if (wanted) {
      TerminalOutput.of(console).printSentence(PersonText.LENDING);
    } else if (json || !limits.equals(InvitationLimits.DEFAULT)) {
      throw new UsageException("--computers, --minutes and --json need --share.");
    }
    if (computers > 1) {
      TerminalOutput.of(console)
          .printSentence(
              "For %s, anyone who sees the invitation can take one of its %d places."
                  .formatted(time(), computers));
    }
    String question = "Make one invitation for " + computers + " computers?";
    if (computers > 1 && !yes && (json || !console.isTerminal() || !console.confirm(question))) {
      throw new UsageException("No invitation was made. Add --yes to make it.");
    }
  }

  void invite(Inviter inviter, Console console) throws IOException {
    Invitation made = inviter.invite(new InvitationLimits(computers, minutes));
    if (json) {
      Instant until = Instant.now().plusSeconds(60L * minutes);
      TerminalOutput.of(console).printJson(new Answer(made.text(), made.id(), computers, until));
      return;
    }
    String who = computers == 1 ? "another computer" : "up to " + computers + " computers";
    console.print("To add the workers of " + who + ", type there within " + time() + ":");
    console.print("  " + made.text());
    if (made.gateway().hosts().size() > 1) {
      console.print("It uses the address that answers.");
    }
    console.print("`trainyard people` shows who has joined, and the places that are left.");
    console.print("`trainyard people remove --invitation " + made.id() + "` revokes it.");
  }

  private String time() {
    return minutes % 60 == 0
        ? QuantityFormat.count(minutes / 60, "hour")
        : QuantityFormat.count(minutes, "minute");
  }
}
