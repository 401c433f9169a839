package io.trainyard.cli.search;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.client.SearchesClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.search.SearchView;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trainyard search pause}, {@code resume} and {@code cancel}. */
@Command(mixinStandardHelpOptions = true)
final class SearchControlCommand extends ClusterCommand {
  private final BiFunction<SearchesClient, String, SearchView> request;

  @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search")
  private String search = "";

  SearchControlCommand(
      CommandContext context, BiFunction<SearchesClient, String, SearchView> request) {
    super(context);
    this.request = request;
  }

  @Override
  public Integer call() {
    SearchesClient searches = context.client().searches();
    SearchView now =
        request.apply(searches, SearchLookup.find(context.client(), search).searchId());
    String text =
        "Search %s is %s: %s"
            .formatted(
                now.searchId(),
                context.terminal().style().state(now.state()),
                Words.safe(now.reason()));
    return answer(now, text);
  }
}
