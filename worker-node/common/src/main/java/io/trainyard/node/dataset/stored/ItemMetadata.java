package io.trainyard.node.dataset.stored;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.FoldBasis;
import io.trainyard.contract.dataset.StoredGroups;
import io.trainyard.contract.dataset.StoredOrigins;
import io.trainyard.contract.dataset.StoredVersion;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.data.item.CorruptChunkException;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.OriginFile;
import io.trainyard.data.origin.OriginPage;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.StagedGroups;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Stores and checks what a dataset knows of its items beside the chunks: groups and origins. */
public final class ItemMetadata {
  /** With this many ids, a table that is indexed by id takes 80 MB. */
  private static final int MAX_IDS = 20_000_000;

  private ItemMetadata() {}

  /** Returns null if each item stands alone. */
  public static @Nullable StoredGroups storeGroups(NewDatasetItems items, Consumer<byte[]> blobs)
      throws IOException {
    StagedGroups staged = items.arrangement().groups().orElse(null);
    if (staged == null) {
      return null;
    }
    int[] groups = staged.read();
    return new StoredGroups(
        countDifferent(items.numbers(Split.TRAINING, Split.VALIDATION).map(item -> groups[item])),
        staged.byTime(),
        store(items.numbers(Split.values()).map(item -> groups[item]), blobs));
  }

  /** Returns null if the items have none. */
  public static @Nullable StoredOrigins storeOrigins(NewDatasetItems items, Consumer<byte[]> blobs)
      throws IOException {
    Arrangement arrangement = items.arrangement();
    List<StoredOrigins.Page> pages = new ArrayList<>();
    for (OriginFile file : arrangement.origins()) {
      pages.addAll(storePages(file, blobs));
    }
    return pages.isEmpty()
        ? null
        : new StoredOrigins(
            arrangement.columns(),
            pages,
            store(items.numbers(Split.values()), blobs),
            /* copyOf= */ null);
  }

  public static List<StoredOrigins.Page> storePages(OriginFile file, Consumer<byte[]> blobs)
      throws IOException {
    List<StoredOrigins.Page> pages = new ArrayList<>();
    for (int number = 0; number < file.pages(); number++) {
      OriginPage page = file.page(number);
      pages.add(new StoredOrigins.Page(store(page.raw(), blobs), page.items()));
    }
    return pages;
  }

  /** Throws CorruptChunkException if the blobs do not fit the manifest. */
  public static ItemGroups groups(DatasetManifest manifest, Function<String, byte[]> blobs) {
    ItemGroups groups = storedGroups(manifest, blobs);
    return Boolean.TRUE.equals(manifest.testDrawn()) ? groups.withDrawnTest() : groups;
  }

  private static ItemGroups storedGroups(DatasetManifest manifest, Function<String, byte[]> blobs) {
    StoredGroups stored = manifest.groups();
    long training = manifest.training().items();
    long validation = manifest.validation().items();
    if (stored == null) {
      return ItemGroups.none(training, validation);
    }
    require(manifest.items() <= SplitChoice.MAX_COMPARED, "too many items have groups");
    int[] groups = IntPages.of(stored.blobs(), manifest.items(), blobs).all();
    require(
        countDifferent(Arrays.stream(groups).limit(training + validation)) == stored.pooled(),
        "the number of groups is wrong");
    return ItemGroups.of(groups, (int) training, (int) validation, stored.byTime());
  }

  /** Reads each blob once; throws CorruptChunkException if one does not fit the manifest. */
  public static void verify(DatasetManifest manifest, Function<String, byte[]> blobs) {
    var _ = groups(manifest, blobs);
    if (manifest.version() != null) {
      verifyVersion(manifest, manifest.version(), new VersionItems(manifest, blobs));
    }
    StoredOrigins origins = manifest.origins();
    if (origins == null) {
      return;
    }
    require(new HashSet<>(origins.order()).size() == origins.order().size(), "items share origins");
    IntPages order = IntPages.of(origins.order(), manifest.items(), blobs);
    IntStream.range(0, origins.order().size()).forEach(order::page);
    require(
        origins.pages().stream().mapToLong(StoredOrigins.Page::items).sum() == manifest.items(),
        "not each item has an origin");
    for (StoredOrigins.Page stored : new HashSet<>(origins.pages())) {
      OriginPage page = new OriginPage(blobs.apply(stored.blob()));
      require(page.items() == stored.items(), "a page of origins has another number of items");
      IntStream.range(0, page.items()).forEach(page::get);
    }
  }

  private static void verifyVersion(
      DatasetManifest manifest, StoredVersion version, VersionItems items) {
    FoldBasis basis = version.basis();
    VersionChanges changes = version.info().changes();
    long first = (long) basis.training() + basis.validation() + basis.test();
    require(
        version.info().number() >= 2
            && version.info().number() < MAX_IDS
            && Math.min(basis.training(), Math.min(basis.validation(), basis.test())) >= 0
            && Math.max(first, manifest.items())
                <= Math.min(SplitChoice.MAX_COMPARED, version.nextId())
            && version.nextId() <= MAX_IDS
            && version.nextSlot() >= 0
            && version.nextSlot() <= version.nextId()
            && version.classMap().stream()
                .allMatch(index -> index >= -1 && index < manifest.classes()),
        "the numbers of its version are impossible");
    String texts = version.info().parent() + changes.classes() + changes.note();
    require(Words.safe(texts).equals(texts), "its version has characters that cannot be printed");
    for (int position = 0; position < manifest.items(); position++) {
      int id = items.idAt(position);
      require(
          items.positionOf(id) == position && (items.slotAt(position) < 0) == (id < first),
          "its items have wrong ids");
    }
    // Reading these lists also verifies them.
    var _ = List.of(items.confirmedAt(0), items.basisStrata(), items.basisGroups());
  }

  private static int countDifferent(IntStream groups) {
    return groups.collect(BitSet::new, BitSet::set, BitSet::or).cardinality();
  }

  public static List<String> store(IntStream numbers, Consumer<byte[]> blobs) {
    List<String> ids = new ArrayList<>();
    IntPages.write(numbers, page -> ids.add(store(page, blobs)));
    return ids;
  }

  private static String store(byte[] blob, Consumer<byte[]> blobs) {
    blobs.accept(blob);
    return Checksums.sha256(ByteBuffer.wrap(blob));
  }

  private static void require(boolean holds, String fault) {
    if (!holds) {
      throw new CorruptChunkException(fault);
    }
  }
}
