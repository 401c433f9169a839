package io.trainyard.desktop.page.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

/**
 * Table rows that stay when their data changes, so that a table keeps its selection and its scroll
 * position. Use it on the JavaFX thread.
 */
final class LiveRows<T> {
  private final ObservableList<ObjectProperty<T>> all =
      FXCollections.observableArrayList(row -> new Observable[] {row});
  private final Map<String, ObjectProperty<T>> byId = new HashMap<>();
  private final Function<T, String> idOf;

  LiveRows(Function<T, String> idOf) {
    this.idOf = idOf;
  }

  ObservableList<ObjectProperty<T>> all() {
    return all;
  }

  /** Shows these objects in this order, which must not change for those that stay. */
  void show(List<T> newest) {
    Map<String, T> wanted =
        newest.stream().collect(Collectors.toMap(idOf, Function.identity(), (a, b) -> a));
    byId.keySet().retainAll(wanted.keySet());
    all.removeIf(row -> !wanted.containsKey(idOf.apply(row.get())));
    for (int i = 0; i < newest.size(); i++) {
      T value = newest.get(i);
      ObjectProperty<T> row = byId.get(idOf.apply(value));
      if (row == null) {
        row = new SimpleObjectProperty<>(value);
        byId.put(idOf.apply(value), row);
        all.add(i, row);
      } else if (!row.get().equals(value)) {
        row.set(value);
      }
    }
  }
}
