package io.trainyard.node.http.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PictureUse;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CocoPredictionsTest {
  private final CocoPredictions coco = new CocoPredictions();

  private static ItemPrediction ray(String file) {
    PredictedObjects found =
        new PredictedObjects(List.of(new ObjectBox("ray", 0.5, 1, 2, 4, 8, null)), 0.4, 0.4);
    PictureUse size = new PictureUse(40, 30, false, false, null, null);
    return new ItemPrediction(file, List.of(), size, null, null, null, null, null, null, found);
  }

  @Test
  void namesEachPictureOnceAsItWasSent() throws IOException {
    coco.begin(List.of(), new BoxSet(List.of("fish", "ray"), new BoxLabel("COCO")));
    coco.add(List.of(), ray("reef/a.png"));

    JsonNode file = Json.tree(coco.bytes());

    assertThat(file.at("/images/0/file_name").asText()).isEqualTo("reef/a.png");
    assertThat(file.at("/annotations/0/category_id").asInt()).isEqualTo(2);
    assertThatThrownBy(() -> coco.add(List.of(), ray("reef/a.png")))
        .hasMessageContaining("unique names");
  }
}
