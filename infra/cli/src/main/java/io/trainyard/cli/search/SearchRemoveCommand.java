package io.trainyard.cli.search;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.SearchesClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "rm", mixinStandardHelpOptions = true)
public final class SearchRemoveCommand implements Callable<Integer> {
  private final CommandContext context;

  @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search")
  private String search = "";

  public SearchRemoveCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    SearchesClient searches = context.client().searches();
    String id = SearchLookup.find(context.client(), search).searchId();
    searches.remove(id);
    context.terminal().print("Search " + id + " was removed.");
    return ExitCode.OK;
  }
}
