package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An item to classify, either as a row or as a list of values. Both may contain texts, numbers,
 * true, false and null, which means that the value is not known.
 *
 * @param row for a model of a table: the cells by column name
 * @param item for a picture its whole numbers from 0 to 255, row by row, where each row may be a
 *     nested list; for a table one value for each input column of the model
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ItemRequest(
    @JsonDeserialize(using = ItemJson.Row.class) @Nullable Map<String, @Nullable Object> row,
    @JsonDeserialize(using = ItemJson.Values.class) @Nullable List<@Nullable Object> item) {
  public ItemRequest {
    if ((row == null) == (item == null)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "item",
          "Send either \"row\", an object with the cells by column name, or \"item\", a list of the"
              + " item's values.");
    }
    row = row == null ? null : Collections.unmodifiableMap(new LinkedHashMap<>(row));
    item = item == null ? null : Collections.unmodifiableList(new ArrayList<>(item));
  }

  /** A row of a table, with its cells by column name. */
  public static ItemRequest ofRow(Map<String, ? extends @Nullable Object> row) {
    return new ItemRequest(new LinkedHashMap<>(row), null);
  }

  /** The values of an item in their order. */
  public static ItemRequest ofValues(List<? extends @Nullable Object> values) {
    return new ItemRequest(null, new ArrayList<>(values));
  }
}
