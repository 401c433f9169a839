package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.terminal.Console;
import io.trainyard.contract.dataset.LabelKind;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Picocli prints nothing for a text whose key is missing or misspelled. */
class HelpTextsTest {
  @Test
  void everyCommandOptionAndArgumentHasItsText() {
    assertThat(withSubcommands(Main.commandLine(Console.ofThisProcess())))
        .hasSizeGreaterThan(50)
        .allSatisfy(HelpTextsTest::assertDescribed);
  }

  @Test
  void theHelpOffersEveryKindOfLabel() {
    CommandLine dataset =
        Objects.requireNonNull(
            Main.commandLine(Console.ofThisProcess()).getSubcommands().get("dataset"));
    CommandLine add = Objects.requireNonNull(dataset.getSubcommands().get("add"));

    assertThat(add.getCommandSpec().findOption("--predict").paramLabel())
        .isEqualTo(
            Stream.of(LabelKind.values()).map(LabelKind::word).collect(Collectors.joining("|")));
  }

  private static void assertDescribed(CommandSpec command) {
    String name = command.qualifiedName();
    assertThat(command.usageMessage().description()).as(name).isNotEmpty();
    assertThat(command.args())
        .as(name)
        .filteredOn(argument -> !argument.hidden())
        .allSatisfy(argument -> assertThat(argument.description()).isNotEmpty());
    assertThat(command.commandLine().getUsageMessage()).doesNotContain("${");
  }

  private static Stream<CommandSpec> withSubcommands(CommandLine command) {
    return Stream.concat(
        Stream.of(command.getCommandSpec()),
        command.getSubcommands().values().stream().flatMap(HelpTextsTest::withSubcommands));
  }
}
