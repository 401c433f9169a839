package io.trainyard.cli.search;

import io.trainyard.cli.CommandContext;
import io.trainyard.client.SearchesClient;
import io.trainyard.contract.search.SearchView;
import picocli.CommandLine.Command;

/** {@code trainyard search pause}: frees the workers of a search for a while. */
@Command(name = "pause", mixinStandardHelpOptions = true)
public final class SearchPauseCommand extends SearchControlCommand {
  public SearchPauseCommand(CommandContext context) {
    super(context);
  }

  @Override
  SearchView send(SearchesClient searches, String searchId) {
    return searches.pause(searchId);
  }
}
