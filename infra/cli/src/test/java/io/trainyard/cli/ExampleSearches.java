package io.trainyard.cli;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.search.SearchView;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The example answers of the REST API about one search for a CNN on flowers. */
public final class ExampleSearches {
  public static final String ID = "5d1c9a72e8f04b36";

  private ExampleSearches() {}

  /** Without trials yet. */
  public static SearchView submitted() {
    return read(Route.SEARCH_SUBMIT);
  }

  public static SearchView paused() {
    return read(Route.SEARCH_PAUSE);
  }

  public static SearchView cancelled() {
    return read(Route.SEARCH_CANCEL);
  }

  /** With three trials, of which the second is the best one. */
  public static SearchView finished() {
    return read(Route.SEARCH);
  }

  private static SearchView read(Route route) {
    try {
      return Json.read(Golden.answer(route).orElseThrow(), SearchView.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
