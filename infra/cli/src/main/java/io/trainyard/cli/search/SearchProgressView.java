package io.trainyard.cli.search;

import io.trainyard.contract.search.SearchView;

/** Shows a search from its submission to its end. One thread at a time. */
interface SearchProgressView {
  void submitted(SearchView search);

  /** Called regularly until the search has ended. */
  void changed(SearchView now);

  void ended(SearchView search);
}
