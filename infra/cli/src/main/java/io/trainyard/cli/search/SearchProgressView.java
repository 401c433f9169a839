package io.trainyard.cli.search;

import io.trainyard.cli.run.StreamEventJsonLines;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import java.util.HashSet;
import java.util.Set;

/** Shows a search from its submission to its end. One thread at a time. */
interface SearchProgressView {
  void submitted(SearchView search);

  /** Called regularly until the search has ended. */
  void changed(SearchView now);

  void ended(SearchView search);

  /** Prints one JSON object per event; the last is the search with all trials. */
  final class JsonLines implements SearchProgressView {
    private final TerminalOutput output;
    private final Set<TrialView> printed = new HashSet<>();

    JsonLines(TerminalOutput output) {
      this.output = output;
    }

    @Override
    public void submitted(SearchView search) {
      output.printJson(StreamEventJsonLines.named("submitted", search));
    }

    @Override
    public void changed(SearchView now) {
      for (TrialView trial : now.trials()) {
        if (printed.add(trial)) {
          output.printJson(StreamEventJsonLines.named("trial", trial));
        }
      }
    }

    @Override
    public void ended(SearchView search) {
      output.printJson(StreamEventJsonLines.named("finished", search));
    }
  }
}
