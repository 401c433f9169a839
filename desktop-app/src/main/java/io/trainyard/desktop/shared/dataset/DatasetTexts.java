package io.trainyard.desktop.shared.dataset;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Texts about datasets and uploads. Thread-safe. */
public record DatasetTexts(Translations texts) {

  /** Item count, item shape and classes, or the state of an upload. */
  public String facts(DatasetEntry entry) {
    if (entry instanceof DatasetEntry.Stored dataset) {
      DatasetView view = dataset.view();
      return facts(
          view.kind(),
          view.items(),
          view.itemShape(),
          view.learnedColumns(),
          view.textColumns().size(),
          LabelType.of(view));
    }
    if (entry instanceof DatasetEntry.Staged) {
      return texts.get("datasets.waits");
    }
    if (entry instanceof DatasetEntry.BeingStored storing) {
      return storing.storing().words();
    }
    if (entry instanceof DatasetEntry.Failed failed) {
      return texts.get(failed.classColumns().isEmpty() ? "datasets.failed" : "datasets.question");
    }
    return texts.get("datasets.sending");
  }

  public String facts(UploadPreview preview) {
    int textColumns = (int) preview.tableColumns().stream().filter(ColumnPreview::hasTexts).count();
    return facts(
        preview.kind(),
        preview.items(),
        preview.itemShape(),
        preview.learnedColumns(),
        textColumns,
        LabelType.of(preview));
  }

  private String facts(
      String kind,
      long items,
      List<Integer> itemShape,
      @Nullable Integer columns,
      int textColumns,
      LabelType label) {
    if (KindViews.of(kind).forecasts()) {
      return texts.get("datasets.forecastFacts");
    }
    String shape = KindViews.of(kind).describeItem(texts, itemShape, columns, textColumns);
    return LabelPresenters.of(label)
        .text(texts, "datasets.facts", formats().integer(items), shape, label.names().size());
  }

  /** The stored size; empty for uploads. */
  public String size(DatasetEntry entry) {
    return entry instanceof DatasetEntry.Stored dataset
        ? formats().bytes(dataset.view().storedBytes())
        : "";
  }

  /** The number of items in each class; empty if unknown. */
  List<ClassCount> classBalance(DatasetEntry entry) {
    if (entry instanceof DatasetEntry.Staged staged) {
      return staged.upload().preview().balance();
    }
    if (entry instanceof DatasetEntry.Stored dataset) {
      DatasetView view = dataset.view();
      int counted = Math.min(view.classItems().size(), view.labels().size());
      return IntStream.range(0, counted)
          .mapToObj(i -> new ClassCount(view.labels().get(i), view.classItems().get(i), 0))
          .toList();
    }
    return List.of();
  }

  /** The check results of a stored dataset, one sentence each. */
  public List<String> storedNotes(DatasetView view) {
    List<String> lines = new ArrayList<>();
    lines.add(
        KindViews.of(view.kind()).forecasts()
            ? texts.get("datasets.backtested")
            : texts.get(
                "datasets.fine",
                formats().integer(view.trainingItems()),
                formats().integer(view.validationItems()),
                formats().integer(view.testItems())));
    if (Boolean.TRUE.equals(view.foldsLearnAll())) {
      lines.add(texts.get("datasets.inTurn"));
    }
    if (view.synthetic()) {
      lines.add(texts.get("datasets.synthetic"));
    }
    view.warnings().stream().map(texts.importNotes()::of).forEach(lines::add);
    return lines;
  }

  /** The check results of an upload except its errors and warnings, one sentence each. */
  public List<String> previewNotes(StagedUpload upload) {
    UploadPreview preview = upload.preview();
    List<String> lines = new ArrayList<>();
    String expires = texts.get("datasets.expires", formats().time(upload.expiresAt()));
    if (preview.horizon() != null) {
      return List.of(expires);
    }
    if (preview.faults() == 0) {
      lines.add(texts.get("datasets.noFaults", formats().integer(preview.items())));
    }
    if (preview.testItems() > 0) {
      lines.add(texts.get("datasets.ownTest", formats().integer(preview.testItems())));
    }
    lines.add(expires);
    return lines;
  }

  public String faultsTitle(UploadPreview preview) {
    return texts.get(
        "datasets.faults",
        formats().integer(preview.faults()),
        formats().integer(preview.faults() + preview.items()));
  }

  public List<String> faults(UploadPreview preview) {
    return preview.firstFaults().stream().map(texts.importNotes()::of).toList();
  }

  private LocalFormats formats() {
    return texts.formats();
  }
}
