package io.trainyard.cli.search;

import io.trainyard.cli.CommandContext;
import io.trainyard.client.SearchesClient;
import io.trainyard.contract.search.SearchView;
import picocli.CommandLine.Command;

/** {@code trainyard search resume}: continues a paused search. */
@Command(name = "resume", mixinStandardHelpOptions = true)
public final class SearchResumeCommand extends SearchControlCommand {
  public SearchResumeCommand(CommandContext context) {
    super(context);
  }

  @Override
  SearchView send(SearchesClient searches, String searchId) {
    return searches.resume(searchId);
  }
}
