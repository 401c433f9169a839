package io.trainyard.contract.dataset;

import java.util.List;

/**
 * Where the items of a dataset came from: the names of their files, or their lines and cells.
 *
 * @param columns names of the columns whose cells are kept
 * @param pages the origins in the order in which they were read
 * @param order ids of the blobs with the number of its origin for each item of the three splits
 */
public record StoredOrigins(List<String> columns, List<Page> pages, List<String> order) {
  public StoredOrigins {
    columns = List.copyOf(columns);
    pages = List.copyOf(pages);
    order = List.copyOf(order);
  }

  /** A blob with the origins of some items. */
  public record Page(String blob, int items) {}
}
