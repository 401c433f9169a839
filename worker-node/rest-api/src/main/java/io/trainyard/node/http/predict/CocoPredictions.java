package io.trainyard.node.http.predict;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.label.CocoFile;
import io.trainyard.contract.internal.label.LabelType;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.node.service.Predictor.PredictionReceiver;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Collects the answers of a detector for a COCO file. Not thread-safe. */
final class CocoPredictions implements PredictionReceiver {
  private final Map<String, CocoFile.Picture> pictures = new LinkedHashMap<>();
  private List<String> classes = List.of();

  @Override
  public void begin(List<String> columns, LabelType label) {
    classes = label.names();
  }

  /** The format has no place for an error, and a picture without boxes would be background. */
  @Override
  public void add(List<String> cells, ItemPrediction one) {
    if (one.objects() == null || one.picture() == null || pictures.containsKey(one.item())) {
      String why = Objects.toString(one.error(), "COCO needs a detector, and unique names.");
      throw TrainyardException.ofField(ErrorCode.INVALID_REQUEST, "coco", one.item() + ": " + why);
    }
    pictures.put(one.item(), new CocoFile.Picture(one.picture(), one.objects().boxes()));
  }

  byte[] bytes() {
    return CocoFile.ofNames(classes, pictures);
  }
}
