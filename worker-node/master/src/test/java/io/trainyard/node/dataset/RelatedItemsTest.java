package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.Addition;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.data.item.FoldAssignment;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.system.sound.PlainWav;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** What a version adds never lies in another split or fold than the items that it belongs to. */
class RelatedItemsTest extends VersionsFixture {
  private final Random random = new Random(5);

  private UploadedFile visits(String idColumn, int customers, int rowsOfEach) throws IOException {
    StringBuilder rows = new StringBuilder(idColumn + ",x,label\n");
    for (int row = 0; row < customers * rowsOfEach; row++) {
      int customer = row % customers;
      rows.append(
          "C" + customer + "," + random.nextDouble() + (customer % 2 == 0 ? ",a\n" : ",b\n"));
    }
    return text("visits.csv", rows.toString());
  }

  /** Returns the splits and folds in which the items of each owner are. */
  private Map<String, Set<String>> places(StoredItems items, Function<ItemOrigin, String> owner)
      throws IOException {
    FoldAssignment folds =
        FoldAssignment.of(
            new int[items.count()], false, newest().withFoldHistory(items.groups()), 5, 1);
    Map<String, Set<String>> places = new HashMap<>();
    items.forEachOrigin((at, origin) ->
        places
            .computeIfAbsent(owner.apply(origin), any -> new HashSet<>())
            .add(items.splitOf(at) + " " + folds.foldOf(at)));
    return places;
  }

  @Test
  void theRowsOfACustomerStayTogetherThroughVersions() throws IOException {
    store(visits("who", 60, 3), Map.of("group", "who", "label", "label"));
    change(add(), visits("who", 80, 2));

    StoredItems third = change(add(), visits("who", 90, 2));

    assertThat(third.count()).isEqualTo(520);
    assertThat(places(third, row -> row.cells().get(0)).values())
        .hasSize(90)
        .allMatch(places -> places.size() == 1);
    assertThat(notes).singleElement().asString().contains("belong to their group: 160.");
  }

  @Test
  void anIdCountsAlthoughNoStoredRowRepeatsIt() throws IOException {
    store(visits("customer_id", 90, 1), Map.of("label", "label"));

    StoredItems second = change(add(), visits("customer_id", 90, 1));

    assertThat(places(second, row -> row.cells().get(0)).values())
        .hasSize(90)
        .allMatch(places -> places.size() == 1);
  }

  @Test
  void refusesRowsIfTheIdsOfTheGroupsAreNotStored() throws IOException {
    store(
        visits("who", 60, 3),
        Map.of("group", "who", "label", "label", "columnUses", "{\"who\":\"LEFT_OUT\"}"));

    assertRefused(
        ErrorCode.INVALID_DATASET,
        "ids that it does not store",
        () -> change(add(), visits("who", 60, 1)));
  }

  private static byte[] picture(int seed, boolean mirrored) throws IOException {
    int[] colours = new Random(seed * 7919L).ints(16).toArray();
    BufferedImage image = new BufferedImage(32, 32, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < 32 * 32; i++) {
      image.setRGB(mirrored ? 31 - i % 32 : i % 32, i / 32, colours[i / 256 * 4 + i % 32 / 8]);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(image, "png", bytes);
    return bytes.toByteArray();
  }

  @Test
  void mirroredPicturesJoinTheirOriginals() throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    List<UploadedFile> copies = new ArrayList<>();
    for (int seed = 0; seed < 60; seed++) {
      files.put((seed < 30 ? "a/" : "b/") + seed + ".png", picture(seed, false));
      copies.add(file("copy" + seed + ".png", picture(seed, true)));
    }
    store(zip(files), Map.of());
    Addition[] labels =
        IntStream.range(0, 60)
            .mapToObj(at -> part(at, null, at < 30 ? "a" : "b"))
            .toArray(Addition[]::new);

    StoredItems second = change(add(labels), copies.toArray(UploadedFile[]::new));

    assertThat(places(second, picture -> picture.file().replaceAll("\\D", "")).values())
        .hasSize(60)
        .allMatch(places -> places.size() == 1);
  }

  private UploadedFile clip(String name) throws IOException {
    return file(name, noise());
  }

  private byte[] noise() {
    float[] samples = new float[4000];
    IntStream.range(0, samples.length).forEach(at -> samples[at] = random.nextFloat() - 0.5f);
    return PlainWav.of(samples);
  }

  @Test
  void newClipsJoinTheirSpeakers() throws IOException {
    List<String> speakers = List.of("anna", "ben", "cleo", "dan", "eva", "finn");
    Map<String, byte[]> files = new HashMap<>();
    List<UploadedFile> more = new ArrayList<>();
    for (String speaker : speakers) {
      for (int take = 0; take < 4; take++) {
        files.put((take < 2 ? "yes/" : "no/") + speaker + "_nohash_" + take + ".wav", noise());
      }
      more.add(clip(speaker + "_nohash_9.wav"));
    }
    store(zip(files), Map.of());
    Addition[] labels =
        IntStream.range(0, 6).mapToObj(at -> part(at, null, "yes")).toArray(Addition[]::new);

    StoredItems second = change(add(labels), more.toArray(UploadedFile[]::new));

    assertThat(places(second, clip -> clip.file().replaceAll(".*/|_.*", "")).values())
        .hasSize(6)
        .allMatch(places -> places.size() == 1);
  }

  @Test
  void aVersionWithoutTheRepeatedTestRowsIsNoLongerSuspected() throws IOException {
    UploadedFile test =
        text("test.csv", "who,x,label\nC1,0.5,b\nC2,0.25,a\nC900,0.75,a\nC901,0.125,b\n");
    StoredItems first = store(visits("who", 60, 3), test, Map.of("group", "who", "label", "label"));
    assertThat(first.testsLearnedGroups()).isTrue();
    ObjectNode view = (ObjectNode) Json.tree(Json.bytes(versions.get(0)));
    view.putArray("warnings").add(ImportNote.IDS_TESTED.sentence(2, 4, "who", "C1"));
    versions.set(0, Json.read(Json.bytes(view), DatasetView.class));
    Correction one = new Correction(null, null, "test.csv", 2L, "leaveOut", null);
    Correction other = new Correction(null, null, "test.csv", 3L, "leaveOut", null);

    assertThat(make(1, correct(one)).orElseThrow().details().warnings()).hasSize(1);
    assertThat(make(1, correct(one, other)).orElseThrow().details().warnings()).isEmpty();
  }
}
