package io.trainyard.node.dataset;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.DatasetPacker.PackedDataset;
import io.trainyard.node.dataset.DatasetPublisher.PublishedDataset;
import io.trainyard.node.dataset.DatasetStorer.Ingest;
import io.trainyard.node.dataset.loading.CachedChunkSource;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.node.dataset.stored.DatasetName;
import io.trainyard.node.dataset.stored.NewDatasetItems;
import io.trainyard.node.dataset.stored.VersionChains;
import io.trainyard.node.dataset.upload.StagedUploads;
import io.trainyard.node.dataset.upload.StagingDirectories;
import io.trainyard.node.dataset.upload.StagingDirectories.StagingDirectory;
import io.trainyard.node.dataset.upload.UploadDigest;
import io.trainyard.node.dataset.upload.UploadParser;
import io.trainyard.node.dataset.version.DatasetVersions;
import io.trainyard.node.embedding.StoredEmbeddings;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.table.DatasetTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/** The datasets of a master. Blocking; throws TrainyardExceptions. Safe for use by any thread. */
public final class DatasetsService implements Datasets {
  /** Increase the version if the same source would give other chunks than before. */
  private static final String MNIST_DIGEST = "mnist/1";

  private static final String SYNTHETIC_DIGEST = "synthetic-digits/1";
  private static final String UPLOAD = "upload";

  private final DatasetCatalog catalog;
  private final DatasetTable table;
  private final BlobStore blobs;
  private final DatasetPublisher datasetPublisher;
  private final DatasetStorer ingestion;
  private final ChunkGarbageCollector collector;

  private final MnistFinder mnist;
  private final SyntheticDigitDataset synthetic;

  /** The unfinished runs and searches that use the dataset with an id. */
  private final Function<String, List<String>> usage;

  private final FreeDiskCheck disk;
  private final StagingDirectories stagingDirectories;
  private final UploadParser uploadParser;
  private final StagedUploads uploads;

  private final BlobCache cache;
  private final DatasetVersions versions;
  private final MirrorSymmetryCheck symmetry;
  private final DatasetStoringProgress datasetStoringProgress = new DatasetStoringProgress();

  public DatasetsService(
      DatasetTable table,
      BlobStore blobs,
      BlobCache cache,
      MnistFinder mnist,
      SyntheticDigitDataset synthetic,
      Function<String, List<String>> usage,
      FreeDiskCheck disk,
      Consumer<DatasetView> storageLimit,
      Clock clock) {
    this.catalog = new DatasetCatalog(table, blobs);
    this.disk = disk;
    this.table = table;
    this.blobs = blobs;
    this.collector = new ChunkGarbageCollector(catalog, blobs, cache);
    this.datasetPublisher = new DatasetPublisher(blobs, table, storageLimit, clock);
    this.ingestion =
        new DatasetStorer(
            table, catalog, blobs, datasetPublisher, collector, disk, datasetStoringProgress);

    this.mnist = mnist;
    this.synthetic = synthetic;
    this.usage = usage;
    this.stagingDirectories = new StagingDirectories(disk);
    this.uploadParser = new UploadParser(disk);
    this.uploads =
        new StagedUploads(
            uploadParser, stagingDirectories, publisher(), datasetStoringProgress, clock);

    this.cache = cache;
    this.symmetry = new MirrorSymmetryCheck(cache);
    this.versions = new DatasetVersions(catalog, blobs, cache, datasetPublisher, collector, disk);
  }

  @Override
  public StoreAnswer storeMnist(MnistSourceChoice source) {
    return switch (source) {
      case AUTO -> ingest(null, DatasetName.MNIST, MNIST_DIGEST, this::openMnist);
      case SYNTHETIC -> ingest(null, DatasetName.SYNTHETIC, SYNTHETIC_DIGEST, this::openSynthetic);
    };
  }

  private PublishedDataset openMnist(Ingest ingest) throws IOException {
    MnistFinder.Found found = mnist.find(ingest.progress());
    StagingLimits limits = new StagingLimits(StagingLimits.MAX_FILE_BYTES, disk::check);
    try (StagingDirectory directory = stagingDirectories.create();
        ParsedDataset dataset =
            IdxDatasetReader.read(found.files(), directory.folder(), limits, HoldOut.NONE)) {
      return ingest.storeItems(NewDatasetItems.of(dataset, found.source()));
    }
  }

  private PublishedDataset openSynthetic(Ingest ingest) throws IOException {
    // The digits are generated, so there is no reading step to report.
    ingest.progress().stored(0, synthetic.training().items() + synthetic.test().items());
    return ingest.storeItems(synthetic.items());
  }

  @Override
  public StoreAnswer add(DatasetUpload upload) {
    return ingest(
        upload.submittedBy(),
        DatasetName.of(upload.submittedBy(), upload.name()),
        UploadDigest.of(upload),
        ingest -> {
          try (StagingDirectory directory = stagingDirectories.create();
              ParsedDataset dataset = uploadParser.read(upload, directory.folder())) {
            if (dataset.faultCount() > 0) {
              throw StagedUploads.faultsRefused(dataset);
            }
            return ingest.storeItems(NewDatasetItems.of(dataset, UPLOAD));
          }
        });
  }

  /** Stores a dataset of another cluster; if its name is taken, adds a part of its id to it. */
  public StoreAnswer importDataset(ImportableDataset dataset) {
    String original = dataset.manifest().original();
    String digest = original == null ? dataset.id() : DatasetCatalog.COPY_OF + original;
    return catalog.list().stream()
        .filter(view -> view.id().equals(original))
        .findFirst()
        .map(view -> answer(new PublishedDataset(view, true), view.name(), System.nanoTime()))
        .orElseGet(() -> ingest(null, nameOf(dataset), digest, it -> it.storeChunks(dataset)));
  }

  /** A dataset that is stored already keeps its names. */
  private String nameOf(ImportableDataset dataset) {
    List<DatasetView> all = catalog.list();
    Optional<DatasetView> known =
        all.stream().filter(view -> view.id().equals(dataset.id())).findFirst();
    if (known.isPresent()) {
      return known.get().name();
    }
    VersionChains chains = new VersionChains(all);
    boolean taken = all.stream().anyMatch(view -> view.hasName(dataset.name()));
    return chains
        .joinedBy(dataset.id(), dataset.manifest().version())
        .or(() -> Optional.of(dataset.name()).filter(name -> !taken))
        .filter(name -> chains.ambiguousWith(name, dataset.versionNumber()).isEmpty())
        .orElse(DatasetName.withIdPrefix(dataset.name(), dataset.id()));
  }

  private StoreAnswer ingest(
      @Nullable String person,
      String name,
      String digest,
      IOFunction<Ingest, PublishedDataset> source) {
    long start = System.nanoTime();
    return answer(ingestion.ingest(person, name, digest, source), name, start);
  }

  public StagedUploads uploads() {
    return uploads;
  }

  private StagedUploads.Publisher publisher() {
    return new StagedUploads.Publisher() {
      @Override
      public StoreAnswer publish(DatasetUpload upload, String digest, ParsedDataset dataset) {
        return ingest(
            upload.submittedBy(),
            upload.name(),
            digest,
            ingest -> ingest.storeItems(NewDatasetItems.of(dataset, UPLOAD)));
      }

      @Override
      public StoreAnswer findStored(String datasetId, String name) {
        return answer(new PublishedDataset(catalog.find(datasetId), true), name, System.nanoTime());
      }
    };
  }

  private StoreAnswer answer(PublishedDataset published, String requested, long start) {
    DatasetView view = published.view();
    boolean superseded =
        published.alreadyPresent()
            && view.name().equals(requested)
            && !catalog.versions(view).get(0).id().equals(view.id());
    return new StoreAnswer(
        published.alreadyPresent() ? "present" : "stored",
        view.id(),
        view.name(),
        view.source(),
        view.synthetic(),
        view.items(),
        view.chunks(),
        view.rawBytes(),
        view.storedBytes(),
        view.copies(),
        (System.nanoTime() - start) / 1e9,
        view.name().equals(requested) ? null : requested,
        superseded ? view.pinnedName() : null);
  }

  @Override
  public DatasetList list() {
    return new VersionChains(catalog.list()).listed(datasetStoringProgress.all());
  }

  @Override
  public List<DatasetView> versions(String ref) {
    return catalog.versions(catalog.find(ref));
  }

  @Override
  public List<DatasetView> versionsWithAllowedChanges(String ref) {
    return catalog.withAllowedChanges(versions(ref));
  }

  @Override
  public VersionAnswer addVersion(
      String base, VersionRequest changes, List<UploadedFile> files, Path scratch) {
    return versions.add(base, changes, files, scratch);
  }

  @Override
  public List<Storing> storing() {
    return datasetStoringProgress.all();
  }

  @Override
  public DatasetView find(String ref) {
    return catalog.find(ref);
  }

  @Override
  public Optional<Planned> planned(String uploadId) {
    return uploads.inspect(uploadId, upload -> plan(uploadId, upload.items().dataset()));
  }

  @Override
  public boolean isMirrorSymmetric(String id) {
    return uploads
        .inspect(
            id,
            upload ->
                MirrorSymmetryCheck.ofUpload(NewDatasetItems.of(upload.items().dataset(), UPLOAD)))
        .orElseGet(() -> symmetry.ofStored(id, catalog.manifest(id)));
  }

  private Planned plan(String uploadId, ParsedDataset dataset) {
    PackedDataset packed = DatasetPacker.plan(NewDatasetItems.of(dataset, UPLOAD));
    DatasetDetails details = new DatasetDetails(UPLOAD, List.of(), List.of(), null);
    return new Planned(
        datasetPublisher.view(uploadId, uploadId, details, packed, false), packed.manifest());
  }

  @Override
  public ChunkMap chunks(String ref) {
    DatasetView view = catalog.find(ref);
    return new ChunkCopyCounter(blobs, cache).locate(view.id(), catalog.manifest(view.id()));
  }

  @Override
  public SampleList samples(String ref) {
    DatasetView view = catalog.find(ref);
    DatasetManifest manifest = catalog.manifest(view.id());
    try {
      Chunk first = CachedChunkSource.of(manifest, Split.TRAINING, cache).get(0);
      return SampleList.of(
          view.id(), DataKinds.of(manifest).columns(), ItemSampler.pick(first, manifest));
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The pictures of the items cannot be made.", e);
    }
  }

  @Override
  public SampleList items(String ref, Split split, List<Long> positions, int pictureSide) {
    String id = catalog.find(ref).id();
    DatasetManifest manifest = catalog.manifest(id);
    ItemLookup items = new ItemLookup(manifest, split, cache::bytes);
    try {
      return SampleList.of(id, DataKinds.of(manifest).columns(), items.at(positions, pictureSide));
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "The pictures of the items cannot be made.", e);
    }
  }

  @Override
  public DatasetManifest manifest(String id) {
    return catalog.manifest(id);
  }

  @Override
  public void remove(String ref) {
    DatasetView found = catalog.find(ref);
    List<DatasetView> all = found.name().equals(ref) ? catalog.versions(found) : List.of(found);
    List<String> users =
        all.stream().flatMap(view -> usage.apply(view.id()).stream()).distinct().toList();
    if (!users.isEmpty()) {
      throw TrainyardException.of(
          ErrorCode.IN_USE,
          CodedReason.of(ReasonCode.DATASET_IN_USE, found.name()),
          String.join(", ", users));
    }
    for (DatasetView view : all) {
      if (!view.hasName(ref) || !removeName(view.id(), ref)) {
        removeData(view);
      }
    }
  }

  private boolean removeName(String id, String name) {
    return collector.withStoringLock(() -> datasetPublisher.removeName(id, name));
  }

  private void removeData(DatasetView view) {
    collector.withRemovalLock(() -> {
      new VersionChains(catalog.list()).checkRemovable(view);
      List<String> chunks =
          catalog.intactManifest(view.id()).map(DatasetManifest::blobs).orElse(List.of());
      // Deletes the row first, so that every dataset in the list is complete.
      table.remove(view.id());
      blobs.remove(view.id());
      collector.tryCollect(chunks);
    });
  }

  /** Runs work that deletes chunks while no dataset is being stored; throws BUSY after a while. */
  public void whileNotStoring(Runnable work) {
    collector.withRemovalLock(work);
  }

  @Override
  public WarmAnswer warm(String ref) {
    DatasetView view = catalog.find(ref);
    return cache.warm(view.name(), ChunkGarbageCollector.chunkIds(catalog.manifest(view.id())));
  }

  @Override
  public void checkRoomFor(DatasetManifest manifest, Embedding embedding) {
    disk.checkRoomForEncoding(
        new StoredEmbeddings(blobs.embeddings(), manifest, embedding).estimateMissingBytes());
  }
}
