package io.trainyard.cli.search;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.client.SearchesClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.search.SearchView;
import java.util.List;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** A command that sends a request for a search and prints its new state. */
abstract class SearchControlCommand extends ClusterCommand {
  @SuppressWarnings("NullAway.Init") // required: picocli sets it
  @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search")
  private String search;

  SearchControlCommand(CommandContext context) {
    super(context);
  }

  abstract SearchView send(SearchesClient searches, String searchId);

  @Override
  public Integer call() {
    SearchesClient searches = context.client().searches();
    SearchView now = send(searches, SearchLookup.find(searches, search).searchId());
    String text =
        "Search %s is %s: %s"
            .formatted(
                now.searchId(),
                context.terminal().style().state(now.state()),
                Words.safe(now.reason()));
    context.terminal().printSentences(json, now, List.of(text));
    return ExitCode.OK;
  }
}
