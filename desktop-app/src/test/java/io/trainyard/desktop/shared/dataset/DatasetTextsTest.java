package io.trainyard.desktop.shared.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.desktop.kind.picture.PictureKindView;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatasetTextsTest {
  private final DatasetTexts words = new DatasetTexts(new Translations(Language.ENGLISH));

  @Test
  void aTableCountsItsColumnsAndLeavesTheTestToThePlan() throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Golden.answer(Route.UPLOAD_STAGE).orElseThrow());
    json.withObjectProperty("preview").put("foldsLearnAll", true).putArray("itemShape").add(301);
    StagedUpload upload = Json.read(Json.bytes(json), StagedUpload.class);

    assertThat(words.facts(upload.preview())).contains(" 2 inputs");
    assertThat(words.previewNotes(upload)).noneMatch(line -> line.contains("fold"));
  }

  @Test
  void picturesAreWidthByHeight() {
    assertThat(new PictureKindView().describeItem(words.texts(), List.of(224, 168, 3), null, 0))
        .isEqualTo("168 × 224");
  }

  @Test
  void tagsAreNotCalledClasses() throws IOException {
    ObjectNode json = (ObjectNode) Json.tree(Golden.answer(Route.UPLOAD_STAGE).orElseThrow());
    json.withObjectProperty("preview")
        .putObject("tagLabel")
        .put("column", "a")
        .put("separator", "|");

    assertThat(words.facts(Json.read(Json.bytes(json), StagedUpload.class).preview()))
        .endsWith(" tags");
  }
}
