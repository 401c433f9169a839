package io.trainyard.data.picture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.ParsedDataset;
import java.awt.Color;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TaggedPicturesTest extends PictureReaderFixture {
  private static final UploadOptions TAGS = UploadOptions.of(Map.of("predict", "tags"));
  private static final String JOINED =
      "0.png,sea;sun\n1.png,\n2.png,sun\n3.png,sea\n4.png,sun\n5.png,sea\n6.png,sea\n";
  private static final String ROW_EACH = JOINED.replace("sea;sun", "sea\n0.png,sun");

  private static PictureArchiveBuilder listed(String rows) {
    PictureArchiveBuilder archive = new PictureArchiveBuilder();
    for (int i = 0; i < 8; i++) {
      archive.add(
          i + ".png",
          PictureArchiveBuilder.png(PictureArchiveBuilder.plain(8, 8, new Color(i, i, i))));
    }
    return archive.add("labels.csv", ("file,scene\n" + rows).getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void aTableGivesTagsInOneRowOrInSeveral() throws IOException {
    for (String rows : List.of(JOINED, ROW_EACH)) {
      try (ParsedDataset dataset = read(listed(rows), TAGS)) {
        List<String> labels = new ArrayList<>();
        for (int i = 0; i < dataset.items(); i++) {
          labels.add(TagLabel.textOf(dataset.balance().names(), dataset.training().labelValues(i)));
        }
        assertThat(labels).containsExactly("sea|sun", "", "sun", "sea", "sun", "sea", "sea");
        assertThat(TagLabel.of(dataset.preparation())).isNotNull();
        assertThat(dataset.warnings())
            .contains(
                ImportNote.TAGS_FROM_TABLE.sentence("scene", "labels.csv"),
                ImportNote.PICTURE_WITHOUT_CLASS.sentence("7.png"));
      }
    }
  }

  @Test
  void withoutTheOptionTagsAreOffered() throws IOException {
    try (ParsedDataset joined = read(listed(JOINED), UploadOptions.NONE);
        ParsedDataset rowEach = read(listed(ROW_EACH), UploadOptions.NONE)) {
      assertThat(joined.warnings())
          .contains(ImportNote.LOOKS_LIKE_TAGS.sentence("scene", "sea;sun"));
      assertThat(rowEach.warnings()).contains(ImportNote.FILES_LISTED_TWICE.sentence("0.png"));
    }
  }

  @Test
  void rowsOfAbsentFilesDoNotMakeTooManyClasses() throws IOException {
    StringBuilder rows = new StringBuilder(JOINED);
    for (int i = 0; i < 1600; i++) {
      rows.append("absent%d.png,a%d;b%d\n".formatted(i, i / 40, i % 40));
    }
    UploadOptions named = UploadOptions.of(Map.of("label", "scene"));

    try (ParsedDataset dataset = read(listed(rows.toString()), named)) {
      assertThat(dataset.balance().names()).containsExactlyInAnyOrder("sea;sun", "sea", "sun");
    }
  }

  @Test
  void tagsNeedATableOfTheseFiles() {
    assertThatThrownBy(() -> read(listed("other.png,sea\n"), TAGS))
        .hasMessageContaining("other.png");
  }

  @Test
  void keywordsBesideFilesWithClassesInTheirNamesAreNotTheLabel() throws IOException {
    List<String> keywords = List.of("sea;sun", "sun", "sea", "sun;sea");
    PictureArchiveBuilder archive = new PictureArchiveBuilder();
    StringBuilder table = new StringBuilder("file,author,keywords\n");
    for (int i = 0; i < 8; i++) {
      String name = (i < 4 ? "cat." : "dog.") + i + ".png";
      archive.add(
          name, PictureArchiveBuilder.png(PictureArchiveBuilder.plain(8, 8, new Color(i, i, i))));
      table.append(name).append(i % 2 == 0 ? ",Ann," : ",Bob,");
      table.append(keywords.get(i % 4)).append('\n');
    }
    archive.add("about.csv", table.toString().getBytes(StandardCharsets.UTF_8));

    try (ParsedDataset dataset = read(archive, UploadOptions.NONE)) {
      assertThat(dataset.balance().names()).containsExactly("cat", "dog");
    }
  }
}
