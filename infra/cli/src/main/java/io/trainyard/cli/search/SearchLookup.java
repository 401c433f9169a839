package io.trainyard.cli.search;

import io.trainyard.cli.run.RunLookup;
import io.trainyard.client.SearchesClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.search.SearchView;

final class SearchLookup {
  private SearchLookup() {}

  static SearchView find(SearchesClient searches, String reference) {
    return searches.find(reference.equals(RunLookup.LAST) ? newest(searches) : reference);
  }

  private static String newest(SearchesClient searches) {
    return searches.list().searches().stream()
        .findFirst()
        .map(SearchView::searchId)
        .orElseThrow(
            () ->
                new TrainyardException(
                    ErrorCode.SEARCH_NOT_FOUND,
                    "There are no searches yet. See `trainyard search --help`."));
  }
}
