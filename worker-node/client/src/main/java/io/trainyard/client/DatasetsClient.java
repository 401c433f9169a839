package io.trainyard.client;

import io.trainyard.client.NewDataset.Content;
import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.client.http.Multipart;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ItemFilter;
import io.trainyard.contract.dataset.ItemList;
import io.trainyard.contract.dataset.PublishRequest;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.DatasetDefaultsView;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Requests about datasets and uploads. Blocking; thread-safe; failures are TrainyardExceptions. */
public final class DatasetsClient {
  private static final Duration STORING = Duration.ofMinutes(10);
  private static final Duration UPLOADING = Duration.ofHours(6);
  private static final Duration WARMING = Duration.ofMinutes(5);

  private final Calls calls;

  DatasetsClient(Calls calls) {
    this.calls = calls;
  }

  public DatasetList list() {
    return calls.json(Call.of(Route.DATASETS), DatasetList.class);
  }

  /** Like {@link #list()}, but a node has to answer within a time limit. */
  DatasetList list(Duration limit) {
    return calls.json(Call.of(Route.DATASETS).within(limit), DatasetList.class);
  }

  /** Finds a dataset by its id, a unique prefix of the id, or its name. */
  public DatasetView find(String ref) {
    return calls.json(Call.of(Route.DATASET, ref), DatasetView.class);
  }

  /** Stores MNIST unless it is already stored. Fails with MNIST_UNAVAILABLE if no source has it. */
  public StoreAnswer storeMnist() {
    return store(Call.of(Route.DATASET_STORE_MNIST));
  }

  /** Stores generated digits, which are not MNIST. */
  public StoreAnswer storeSyntheticDigits() {
    return store(Call.of(Route.DATASET_STORE_MNIST).query("source", "synthetic"));
  }

  private StoreAnswer store(Call call) {
    return calls.json(call.asRepeatable().within(STORING), StoreAnswer.class);
  }

  /** Uploads and publishes files as a dataset; a single invalid item rejects all of them. */
  public StoreAnswer add(NewDataset dataset, TransferProgress progress) {
    return calls.json(upload(Route.DATASET_ADD, dataset, progress), StoreAnswer.class);
  }

  /** Uploads files for a preview. The same files, options and name always give the same upload. */
  public StagedUpload stage(NewDataset dataset, TransferProgress progress) {
    Call call = upload(Route.UPLOAD_STAGE, dataset, progress).asRepeatable();
    return calls.json(call, StagedUpload.class);
  }

  /**
   * Like {@link #stage}, for a user who can answer: if a table has classes and a number such as a
   * price, the refusal asks which is the label.
   */
  public StagedUpload stageOrAsk(NewDataset dataset, TransferProgress progress) {
    Call call = upload(Route.UPLOAD_STAGE, dataset, progress).header("Prefer", "ask");
    return calls.json(call.asRepeatable(), StagedUpload.class);
  }

  private static Call upload(Route route, NewDataset dataset, TransferProgress progress) {
    return Call.of(route).form(form(dataset), progress).within(UPLOADING);
  }

  /** All uploads that are neither published nor discarded. */
  public UploadList uploads() {
    return calls.json(Call.of(Route.UPLOADS), UploadList.class);
  }

  public StagedUpload upload(String id) {
    return calls.json(Call.of(Route.UPLOAD, id), StagedUpload.class);
  }

  /** Renames an upload or reads its files again with other options. Repeating it has no effect. */
  public StagedUpload change(String id, UploadChange change) {
    Call call = Call.of(Route.UPLOAD_CHANGE, id).json(change).asRepeatable().within(UPLOADING);
    return calls.json(call, StagedUpload.class);
  }

  /**
   * Publishes an upload as a dataset. Repeating the request has no further effect.
   *
   * @param leaveOutFaults whether to publish only the valid items if some are invalid
   */
  public StoreAnswer publish(String id, boolean leaveOutFaults) {
    return store(Call.of(Route.UPLOAD_PUBLISH, id).json(new PublishRequest(leaveOutFaults)));
  }

  public void discard(String id) {
    calls.done(Call.of(Route.UPLOAD_DISCARD, id));
  }

  /** All versions of a dataset, the newest first. */
  public DatasetList versions(String ref) {
    return calls.json(Call.of(Route.DATASET_VERSIONS, ref), DatasetList.class);
  }

  /**
   * Makes a new version of a dataset. Repeating the request has no further effect. Fails with
   * VERSION_CONFLICT if there is a newer version than the base, or than the request's {@code onto}.
   *
   * @param base the id, or the name with the number, of the version that the changes were made to
   * @param files the files to add; each addition refers to one by its index
   */
  public VersionAnswer addVersion(
      String base, VersionRequest changes, List<Path> files, TransferProgress progress) {
    if (files.size() > VersionRequest.MAX_FILES) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "One version can add at most 1,000 files. Add them in parts.");
    }
    Multipart form = new Multipart().json("changes", changes);
    for (int part = 0; part < files.size(); part++) {
      addItems(form, files.get(part), part, changes);
    }

    Call call = Call.of(Route.DATASET_VERSION_ADD, base).form(form, progress);
    return calls.json(call.asRepeatable().within(UPLOADING), VersionAnswer.class);
  }

  /** A file in the folder of its class is named with that folder, as in the first version. */
  private static void addItems(Multipart form, Path file, int part, VersionRequest changes) {
    Path parent = file.toAbsolutePath().getParent();
    String folder = parent == null ? "" : String.valueOf(parent.getFileName());
    if (Files.isRegularFile(file)
        && changes.additions().stream()
            .anyMatch(addition ->
                Objects.equals(addition.part(), part) && folder.equals(addition.label()))) {
      form.file("file", file, folder + "/" + file.getFileName());
    } else {
      addFileOrFolder(form, "file", file);
    }
  }

  /** Where the dataset's chunks are stored. */
  public ChunkMap chunks(String ref) {
    return calls.json(Call.of(Route.DATASET_CHUNKS, ref), ChunkMap.class);
  }

  /** Some of the dataset's items for display. */
  public SampleList samples(String ref) {
    return calls.json(Call.of(Route.DATASET_SAMPLES, ref), SampleList.class);
  }

  /**
   * Items with the names of their files, or with their lines and original cells.
   *
   * @param split {@code training}, {@code validation} or {@code test}
   * @param positions in the split, from 0; at most {@link SampleList#MAX_ASKED}
   */
  public SampleList items(String ref, String split, List<Long> positions) {
    return calls.json(
        Call.of(Route.DATASET_SAMPLES, ref)
            .query("split", split)
            .query("item", positions.stream().map(String::valueOf).toList()),
        SampleList.class);
  }

  /** A page of the items that match; {@code limit} is at most {@link ItemList#MAX_ITEMS}. */
  public ItemList listItems(String ref, ItemFilter filter, int offset, int limit) {
    return calls.json(itemsCall(ref, filter, offset, limit), ItemList.class);
  }

  /**
   * Like {@link #listItems}, but with only labels and predictions, for up to {@link
   * ItemList#MAX_BRIEF_ITEMS} items.
   */
  public ItemList listLabels(String ref, ItemFilter filter, int offset, int limit) {
    return calls.json(itemsCall(ref, filter, offset, limit).query("brief", true), ItemList.class);
  }

  /** A new filter may read the whole dataset. */
  private static Call itemsCall(String ref, ItemFilter filter, int offset, int limit) {
    return Call.of(Route.DATASET_ITEMS, ref)
        .query("label", filter.label())
        .query("text", filter.text())
        .query("model", filter.model())
        .query("answer", filter.answer())
        .query("only", filter.only())
        .query("offset", offset)
        .query("limit", limit)
        .within(Duration.ofMinutes(2));
  }

  /** The default hyperparameters of each model type for this dataset, and the recommendation. */
  public DatasetDefaultsView defaults(String ref) {
    return calls.json(Call.of(Route.DATASET_DEFAULTS, ref), DatasetDefaultsView.class);
  }

  public void remove(String ref) {
    calls.done(Call.of(Route.DATASET_REMOVE, ref));
  }

  /** Reads all chunks of the dataset into the cache. */
  public WarmAnswer warm(String ref) {
    Call call = Call.of(Route.DATASET_WARM, ref).asRepeatable().within(WARMING);
    return calls.json(call, WarmAnswer.class);
  }

  private static Multipart form(NewDataset dataset) {
    Multipart form = new Multipart().text("name", dataset.name());
    dataset.options().fields().forEach(form::text);
    try {
      addFiles(form, dataset.content());
      return form;
    } catch (UncheckedIOException e) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST, "A folder cannot be read: " + e.getMessage() + ".", e);
    }
  }

  private static void addFiles(Multipart form, Content content) {
    if (content instanceof Content.Idx idx) {
      form.file("trainImages", idx.training().images());
      form.file("trainLabels", idx.training().labels());
      if (idx.test().isPresent()) {
        form.file("testImages", idx.test().get().images());
        form.file("testLabels", idx.test().get().labels());
      }
    } else if (content instanceof Content.Table table) {
      addFileOrFolder(form, "table", table.table());
      table.test().ifPresent(test -> addFileOrFolder(form, "testTable", test));
    } else if (content instanceof Content.Pictures pictures) {
      addFileOrFolder(form, "pictures", pictures.pictures());
      pictures.test().ifPresent(test -> addFileOrFolder(form, "testPictures", test));
    }
  }

  private static void addFileOrFolder(Multipart form, String part, Path given) {
    if (Files.isDirectory(given)) {
      form.folder(part, given.toAbsolutePath().normalize());
    } else {
      form.file(part, given);
    }
  }
}
