package io.trainyard.cli.search;

import io.trainyard.cli.CommandContext;
import io.trainyard.client.SearchesClient;
import io.trainyard.contract.search.SearchView;
import picocli.CommandLine.Command;

/** {@code trainyard search cancel}: ends a search. */
@Command(name = "cancel", mixinStandardHelpOptions = true)
public final class SearchCancelCommand extends SearchControlCommand {
  public SearchCancelCommand(CommandContext context) {
    super(context);
  }

  @Override
  SearchView send(SearchesClient searches, String searchId) {
    return searches.cancel(searchId);
  }
}
