package io.trainyard.node.dataset;

import static io.trainyard.contract.error.ErrorCode.INVALID_DATASET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.internal.label.NamedBoxes;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.node.dataset.stored.OriginalLabels;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.service.UploadedFile;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class BoxVersionsTest extends VersionsFixture {
  private static final String NUT = "0 0.25 0.25 0.2 0.2\n";
  private static final String BOLT = "1 0.7 0.7 0.4 0.2\n";
  private static final String GEAR = "2 0.5 0.2 0.2 0.2\n";

  private final Map<String, byte[]> export = new HashMap<>();

  /** Pictures 0 to 15 are for training, and 16 to 19 for the test. */
  private StoredItems storeParts() throws IOException {
    for (int number = 0; number < 20; number++) {
      put((number < 16 ? "train/" : "test/") + number + ".png", number, NUT + BOLT);
    }
    return store(export(), Map.of("predict", "boxes", "resize", "56x56"));
  }

  private void put(String path, int picture, String boxes) throws IOException {
    Random random = new Random(picture * 7919L);
    BufferedImage image = new BufferedImage(128, 96, BufferedImage.TYPE_INT_RGB);
    int[] colours = random.ints(12).toArray();
    for (int i = 0; i < 128 * 96; i++) {
      image.setRGB(i % 128, i / 128, colours[i / 128 / 32 * 4 + i % 128 / 32]);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, path.substring(path.length() - 3), bytes);
    export.put(path, bytes.toByteArray());
    export.put(path.replaceFirst("\\w+$", "txt"), boxes.getBytes(UTF_8));
  }

  private UploadedFile export() throws IOException {
    export.put("classes.txt", "nut\nbolt\ngear\n".getBytes(UTF_8));
    UploadedFile zip = zip(export);
    export.clear();
    return zip;
  }

  private static Map<String, String> objects(StoredItems items) throws IOException {
    Map<String, String> all = labels(items);
    all.replaceAll((file, label) -> BoxSet.countsOf(NamedBoxes.parse(label).objects()));
    return all;
  }

  @Test
  void addsNewPicturesClassesAndBackgroundToTheTrainingSplit() throws IOException {
    StoredItems first = storeParts();
    put("test/new.png", 30, NUT + BOLT + GEAR);
    put("test/plain.png", 31, "");
    put("test/faulty.png", 32, "0 40 40 20 20\n");

    StoredItems second = change(add(), export());

    assertThat(objects(second))
        .hasSize(22)
        .containsAllEntriesOf(objects(first))
        .containsEntry("test/new.png", "1 bolt, 1 gear, 1 nut")
        .containsEntry("test/plain.png", "");
    assertThat(second.manifest().test().items()).isEqualTo(4);
    assertThat(second.manifest().itemShape()).isEqualTo(first.manifest().itemShape());
    assertThat(notes).contains("New classes: gear.").anyMatch(note -> note.contains("faulty"));
  }

  @Test
  void aStoredPictureGetsItsNewBoxesInItsPlaceAlsoIfTheToolCompressedIt() throws IOException {
    StoredItems first = storeParts();
    put("renamed.png", 16, NUT);
    put("17_png.rf." + "a".repeat(32) + ".jpg", 17, BOLT);
    put("18.png", 18, "1 0.7001 0.7 0.4 0.2\n" + NUT);

    StoredItems second = change(add(), export());

    assertThat(changes()).isEqualTo(new VersionChanges(2, 0, 0, 0, 1, Map.of(), null));
    assertThat(objects(second))
        .containsEntry("test/16.png", "1 nut")
        .containsEntry("test/17.png", "1 bolt");
    assertThat(second.manifest().training()).isEqualTo(first.manifest().training());
  }

  @Test
  void aCopyOfATestPictureIsNotTrainedOn() throws IOException {
    StoredItems first = storeParts();
    put("other name.jpg", 16, NUT);
    put("17_png.rf." + "b".repeat(32) + ".jpg", 50, NUT);

    StoredItems second = change(add(), export());

    assertThat(second.manifest().training()).isEqualTo(first.manifest().training());
    assertThat(second.manifest().test().items()).isEqualTo(6);
  }

  @Test
  void theVerdictKnowsTheFirstBoxesOfACorrectedPicture() throws IOException {
    storeParts();
    put("16.png", 16, NUT);
    change(add(), export());

    assertThat(new OriginalLabels(newest()).changes(null, () -> {}).firstLabels().values())
        .singleElement()
        .satisfies(label -> assertThat(PictureBoxes.ofLabel(label).boxes()).hasSize(2));
  }

  @Test
  void anotherPictureWithAStoredNameIsNew() throws IOException {
    storeParts();
    put("16.png", 40, NUT);

    change(add(), export());

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 1, 0, Map.of(), null));
  }

  @Test
  void leavesOutPicturesAndMergesClasses() throws IOException {
    storeParts();
    change(correct(new Correction(null, null, "3.png", null, Correction.LEAVE_OUT, null)));
    put("3.png", 3, NUT);
    put("4.png", 4, BOLT);

    StoredItems third = change(rename(Map.of("bolt", "nut")), export());

    assertThat(third.manifest().labels()).containsExactly("nut");
    assertThat(objects(third))
        .hasSize(19)
        .containsEntry("train/4.png", "1 nut")
        .containsEntry("train/5.png", "2 nut");
  }

  @Test
  void anExportOfAnEarlierVersionNeverUndoesACorrection() throws IOException {
    storeParts();
    put("1.png", 1, NUT);
    change(add(), export());
    put("1.png", 1, NUT + BOLT);
    put("2.png", 2, BOLT);

    assertThat(objects(onto(1, add(), export())))
        .containsEntry("train/1.png", "1 nut")
        .containsEntry("train/2.png", "1 bolt");
    put("1.png", 1, BOLT);
    assertRefused(ErrorCode.VERSION_CONFLICT, "1.png", () -> onto(1, add(), export()));
  }

  @Test
  void refusesWhatMakesNoSenseForBoxes() throws IOException {
    storeParts();
    Correction relabel = new Correction(null, null, "3.png", null, null, "nut");
    UploadedFile table = text("more.csv", "a,b\n1,2\n");

    assertRefused(INVALID_DATASET, "labelling tool", () -> change(correct(relabel)));
    assertRefused(
        INVALID_DATASET, "labelling tool", () -> change(add(part(0, null, "nut")), table));
    assertRefused(INVALID_DATASET, "has no pictures with boxes", () -> change(add(), table));
    for (int number = 0; number < 17; number++) {
      put(number + ".png", number, number < 16 ? "" : NUT);
    }
    assertRefused(INVALID_DATASET, "None of the training", () -> change(add(), export()));
  }
}
