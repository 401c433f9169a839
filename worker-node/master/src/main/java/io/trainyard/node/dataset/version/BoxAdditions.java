package io.trainyard.node.dataset.version;

import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.contract.internal.label.NamedBoxes;
import io.trainyard.data.extension.detection.BoxFolderReader;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Adds pictures with boxes. A stored picture gets the new boxes, and keeps its split. Blocking. */
final class BoxAdditions {
  /** What Label Studio writes before a name, and Roboflow after it; and the extension. */
  private static final Pattern AROUND_NAME =
      Pattern.compile("^.*/|(?<=^|/)\\p{XDigit}{8}-|(_\\w{3,4}\\.rf\\.\\p{XDigit}{32})?\\.\\w+$");

  /** Compressing a picture again changes the values of a patch by less than this, on average. */
  private static final int MAX_NOISE = 6;

  /** Formats round differently, so a box with a higher IoU has not moved. */
  private static final double UNMOVED = 0.99;

  private final VersionPlan plan;
  private final AddedItems added;
  private final StoredItems parent;
  private final Map<String, List<Integer>> byPixels = new HashMap<>();
  private final Map<String, List<Integer>> byName = new HashMap<>();

  BoxAdditions(VersionPlan plan, AddedItems added) {
    this.plan = plan;
    this.added = added;
    this.parent = plan.parent();
  }

  /** Returns notes for the user. */
  List<String> read(List<Addition> additions, List<UploadedFile> files, Path scratch)
      throws IOException {
    List<Addition> whole = IntStream.range(0, files.size()).mapToObj(Addition::ofFile).toList();
    if (!whole.containsAll(additions)) {
      throw BoxRefusal.LABEL.of();
    }
    parent.forEachOrigin((at, origin) -> listIn(byName, nameOf(origin.file())).add(at));
    for (int at = 0; !files.isEmpty() && at < parent.count(); at++) {
      listIn(byPixels, Checksums.sha256(parent.content(at))).add(at);
    }
    List<String> notes = new ArrayList<>();
    for (UploadedFile file : files) {
      Path folder = Files.createTempDirectory(scratch, "file");
      notes.addAll(
          BoxFolderReader.readAdded(file.asDatasetFile(), parent.manifest(), folder, this::add));
    }
    return notes;
  }

  private void add(String path, byte[] pixels, NamedBoxes drawn) throws IOException {
    NamedBoxes boxes = drawn.renamed(plan.classes()::given);
    List<Integer> stored = find(path, pixels).stream().filter(plan::keeps).toList();
    if (stored.isEmpty()) {
      String group = "picture " + added.all().size();
      added.add(pixels, boxes.text(), ItemOrigin.ofFile(path), group, /* distinctive= */ false);
      return;
    }
    boolean copy =
        stored.stream()
            .flatMap(plan::knownLabels)
            .map(NamedBoxes::parse)
            .anyMatch(known -> covers(known, boxes) && covers(boxes, known));
    added.skipStored(copy);
    if (!copy) {
      stored.forEach(at -> plan.replace(at, boxes.text(), path));
    }
  }

  /** Similar pixels alone would not do, because the frames of a video have them too. */
  private List<Integer> find(String path, byte[] pixels) {
    List<Integer> named = listIn(byName, nameOf(path));
    List<Integer> equal = listIn(byPixels, Checksums.sha256(ByteBuffer.wrap(pixels)));
    List<Integer> both = equal.stream().filter(named::contains).toList();
    if (!equal.isEmpty()) {
      return both.isEmpty() ? equal : both;
    }
    return named.stream().filter(at -> looksAlike(parent.content(at), pixels)).toList();
  }

  private boolean looksAlike(ByteBuffer stored, byte[] pixels) {
    int patchRow = BoxLabel.PATCH * RgbPixels.CHANNELS;
    int row = parent.manifest().itemShape().get(1) * RgbPixels.CHANNELS;
    int[] differences = new int[pixels.length / patchRow / BoxLabel.PATCH];
    for (int i = 0; i < pixels.length; i++) {
      differences[i / row / BoxLabel.PATCH * (row / patchRow) + i % row / patchRow] +=
          Math.abs(Byte.toUnsignedInt(stored.get()) - Byte.toUnsignedInt(pixels[i]));
    }
    return IntStream.of(differences).allMatch(sum -> sum < MAX_NOISE * patchRow * BoxLabel.PATCH);
  }

  /** Crowds are not compared, because most formats lose them. */
  private static boolean covers(NamedBoxes all, NamedBoxes some) {
    return some.label().boxes().stream()
        .allMatch(box ->
            all.label().boxes().stream()
                .filter(other -> box.bounds().iou(other.bounds()) > UNMOVED)
                .anyMatch(other -> all.nameOf(other).equals(some.nameOf(box))));
  }

  private static String nameOf(String path) {
    return AROUND_NAME.matcher(path).replaceAll("");
  }

  private static List<Integer> listIn(Map<String, List<Integer>> index, String key) {
    return index.computeIfAbsent(key, any -> new ArrayList<>());
  }
}
