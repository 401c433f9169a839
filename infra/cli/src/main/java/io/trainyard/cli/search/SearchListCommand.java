package io.trainyard.cli.search;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.ListCommand;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Table;
import io.trainyard.client.DatasetNames;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.search.SearchList;
import io.trainyard.contract.search.SearchView;
import picocli.CommandLine.Command;

@Command(name = "list", mixinStandardHelpOptions = true)
public final class SearchListCommand extends ListCommand {
  public SearchListCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    SearchList searches =
        new SearchList(
            wanted(context.client().searches().list().searches(), SearchView::submittedBy));
    DatasetNames datasets = datasetNames(searches.searches().stream().map(SearchView::dataset));
    String empty = none("searches", "See `trainyard search --help`.");
    return answer(searches, table(searches, datasets), empty);
  }

  private Table table(SearchList searches, DatasetNames datasets) {
    Table table =
        new Table(
            "SEARCH", "~NAME", "MODEL", "~DATASET", "STATE", ">TRIALS", ">BEST VALIDATION", "AGE");
    for (SearchView search : searches.searches()) {
      String name = search.name();
      table.row(
          "%.10s".formatted(search.searchId()),
          name == null ? "-" : name,
          ModelNames.PLAIN.of(search),
          datasets.of(search.dataset(), null),
          search.state().name(),
          search.endedTrials() + "/" + search.runs(),
          ScoreText.value(search.bestScore()),
          context.times().age(search.submittedAt()));
    }
    return table.withPeople(searches.searches(), SearchView::submittedBy);
  }
}
