package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the items of a dataset came from: the names of their files, or their lines and cells.
 *
 * @param columns names of the columns whose cells are kept
 * @param pages the origins in the order in which they were read
 * @param order ids of the blobs with the number of its origin for each item of the three splits
 * @param copyOf if an export has omitted ids and names, the id of the dataset that has them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoredOrigins(
    List<String> columns, List<Page> pages, List<String> order, @Nullable String copyOf) {
  public StoredOrigins {
    columns = List.copyOf(columns);
    pages = List.copyOf(pages);
    order = List.copyOf(order);
  }

  /** A blob with the origins of some items. */
  public record Page(String blob, int items) {}
}
