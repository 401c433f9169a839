package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.label.LabelPresenters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Changes the options of an upload so that a column of its table is used in another way. */
public final class ColumnChoice {
  private ColumnChoice() {}

  /** Options that lead to this preview, for an upload that another program has sent. */
  public static UploadOptions of(UploadPreview preview) {
    Map<String, ColumnUse> uses = new TreeMap<>();
    List<String> texts = new ArrayList<>();
    for (ColumnPreview column : preview.tableColumns()) {
      if (column.hasTexts()) {
        texts.add(column.name());
      } else if (column.use() != ColumnUse.CLASS) {
        uses.put(column.name(), column.use());
      }
    }
    LabelKind label = LabelType.of(preview).kind();
    UploadOptions kind =
        label == LabelPresenters.USUAL
            ? UploadOptions.NONE
            : UploadOptions.of(Map.of("predict", label.word()));
    UploadOptions options = copy(kind, classColumn(preview), uses, texts);
    Horizon horizon = preview.horizon();
    return horizon == null ? options : ForecastChoice.with(options, preview, horizon.steps());
  }

  public static UploadOptions with(
      UploadOptions options, UploadPreview preview, String column, ColumnRole role) {
    Map<String, ColumnUse> uses = new TreeMap<>(options.columnUses());
    uses.remove(column);
    List<String> texts = new ArrayList<>(options.textColumns());
    texts.remove(column);
    if (role == ColumnRole.CLASS) {
      Map<String, String> fields = options.fields();
      // Whoever chooses a label no longer counts the rows.
      fields.remove("combine", "count");
      return copy(UploadOptions.of(fields), column, uses, texts);
    } else if (role == ColumnRole.TEXT) {
      texts.add(column);
    } else {
      uses.put(column, ColumnUse.valueOf(role.name()));
    }
    boolean wasClass = column.equals(classColumn(preview));
    return copy(options, wasClass ? null : options.label(), uses, texts);
  }

  /** Keeps the label, and reads it as this kind. */
  public static UploadOptions predicting(
      UploadOptions options, UploadPreview preview, LabelKind kind) {
    Map<String, String> fields = options.fields();
    Optional.ofNullable(classColumn(preview)).ifPresent(label -> fields.put("label", label));
    if (kind.hasBoxes()) {
      // Boxes come from annotations, and not from a column.
      fields.remove("label");
    }
    fields.put("predict", kind.word());
    return UploadOptions.of(fields);
  }

  static @Nullable String classColumn(UploadPreview preview) {
    return preview.tableColumns().stream()
        .filter(column -> column.use() == ColumnUse.CLASS)
        .map(ColumnPreview::name)
        .findFirst()
        .orElse(null);
  }

  private static UploadOptions copy(
      UploadOptions options,
      @Nullable String label,
      Map<String, ColumnUse> uses,
      List<String> texts) {
    Map<String, String> fields = options.fields();
    if (options.label() != null && !options.label().equals(label)) {
      fields.remove("predict");
    }
    fields.remove("label");
    fields.remove("columnUses");
    if (label != null) {
      fields.put("label", label);
    }
    if (!uses.isEmpty()) {
      fields.put("columnUses", Json.text(uses));
    }
    fields.put("textColumns", Json.text(texts));
    return UploadOptions.of(fields);
  }
}
