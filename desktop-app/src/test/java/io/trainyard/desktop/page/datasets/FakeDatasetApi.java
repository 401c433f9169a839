package io.trainyard.desktop.page.datasets;

import io.trainyard.client.NewDataset;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A cluster with one uploaded table, which responds immediately and records all changes. */
public final class FakeDatasetApi extends DatasetApi {
  public FakeDatasetApi() {
    super(FakeConnection.NONE);
  }

  private static final Instant NOW = Instant.parse("2026-12-19T20:00:00Z");

  public final List<String> requests = new ArrayList<>();
  public @Nullable TrainyardException refusal;
  String takenName = "";
  List<DatasetView> stored = List.of();
  List<Storing> storing = List.of();
  public StagedUpload staged = upload("titanic", UploadOptions.NONE);

  /** The upload as it is read with these options. */
  static StagedUpload upload(String name, UploadOptions options) {
    String label = options.label() == null ? "survived" : options.label();
    List<ColumnPreview> columns =
        List.of(
            column("passenger", ColumnUse.LEFT_OUT, "It numbers the rows.", 0, "1", "891"),
            words("name", ColumnUse.LEFT_OUT, "Nearly every row has its own value.", 891),
            words("sex", ColumnUse.CATEGORY, null, 2, "male", "female"),
            column("age", ColumnUse.NUMBER, null, 177, "0.42", "80"),
            column("fare", ColumnUse.NUMBER, null, 0, "0", "512.33"),
            words("port", ColumnUse.CATEGORY, null, 3, "Southampton", "Cherbourg", "Queenstown"),
            words("survived", ColumnUse.YES_NO, null, 2, "no", "yes"));
    Integer steps = options.series().horizon();
    List<ColumnPreview> used = columns.stream().map(c -> with(c, use(c, label, options))).toList();
    return new StagedUpload(
        "staged",
        "5d0c7a91e2b64f38",
        name,
        NOW,
        NOW.plusSeconds(3600),
        new UploadPreview(
            DatasetManifest.TABULAR_CLASSIFICATION,
            List.of(7),
            List.of(),
            891,
            0,
            List.of(new ClassCount("no", 549, 0), new ClassCount("yes", 342, 0)),
            0,
            List.of(),
            List.of(),
            List.of(),
            used,
            null,
            List.of(),
            null,
            steps == null ? null : new Horizon(steps, "day"),
            null,
            null,
            null),
        null);
  }

  private static ColumnUse use(ColumnPreview column, String label, UploadOptions options) {
    return column.name().equals(label)
        ? ColumnUse.CLASS
        : options.columnUses().getOrDefault(column.name(), column.use());
  }

  private static ColumnPreview with(ColumnPreview column, ColumnUse use) {
    return new ColumnPreview(
        column.name(),
        use,
        use == column.use() ? column.reason() : null,
        column.gaps(),
        column.distinct(),
        column.values(),
        column.lowest(),
        column.highest(),
        column.example(),
        null);
  }

  private static ColumnPreview column(
      String name, ColumnUse use, @Nullable String reason, long gaps, String low, String high) {
    return new ColumnPreview(name, use, reason, gaps, 88, List.of(), low, high, "22", null);
  }

  private static ColumnPreview words(
      String name, ColumnUse use, @Nullable String reason, int distinct, String... values) {
    String example = values.length == 0 ? "Braund, Mr. Owen Harris" : values[0];
    return new ColumnPreview(
        name, use, reason, 0, distinct, List.of(values), null, null, example, null);
  }

  @Override
  public DatasetList list() {
    return new DatasetList(stored, storing, null);
  }

  @Override
  public UploadList uploads() {
    return new UploadList(List.of(staged));
  }

  @Override
  public SampleList samples(DatasetView dataset) {
    throw new UnsupportedOperationException();
  }

  @Override
  public StagedUpload stage(NewDataset dataset, TransferProgress progress) {
    throw new UnsupportedOperationException();
  }

  @Override
  public StagedUpload change(String upload, UploadChange change) {
    requests.add("change " + change);
    check();
    Map<String, String> options = change.options();
    staged =
        options == null
            ? new StagedUpload(
                staged.status(),
                staged.id(),
                String.valueOf(change.name()),
                staged.stagedAt(),
                staged.expiresAt(),
                staged.preview(),
                null)
            : upload(staged.name(), UploadOptions.of(options));
    return staged;
  }

  @Override
  public StoreAnswer publish(String upload, boolean leaveOutFaults) {
    requests.add("publish " + upload + " " + leaveOutFaults);
    check();
    if (staged.name().equals(takenName)) {
      throw new TrainyardException(ErrorCode.NAME_TAKEN, "taken");
    }
    return new StoreAnswer(
        "stored",
        "ab".repeat(32),
        staged.name(),
        "upload",
        false,
        891,
        3,
        1,
        1,
        1,
        0.1,
        null,
        null);
  }

  @Override
  public void discard(String upload) {
    requests.add("discard");
  }

  @Override
  public void remove(String dataset) {
    throw new UnsupportedOperationException();
  }

  private void check() {
    if (refusal != null) {
      throw refusal;
    }
  }
}
