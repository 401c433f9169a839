package io.trainyard.cli.search;

import io.trainyard.cli.run.RunLookup;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.search.SearchView;
import java.util.List;

final class SearchLookup {
  private SearchLookup() {}

  static SearchView find(TrainyardClient client, String reference) {
    return client.searches().find(reference.equals(RunLookup.LAST) ? newest(client) : reference);
  }

  private static String newest(TrainyardClient client) {
    List<SearchView> all = client.searches().list().searches();
    return client.people().own(all, SearchView::submittedBy).stream()
        .findFirst()
        .map(SearchView::searchId)
        .orElseThrow(
            () ->
                new TrainyardException(
                    ErrorCode.SEARCH_NOT_FOUND,
                    all.isEmpty()
                        ? "There are no searches yet. See `trainyard search --help`."
                        : "`last` is your own last search, and you have none. See `trainyard search list`."));
  }
}
