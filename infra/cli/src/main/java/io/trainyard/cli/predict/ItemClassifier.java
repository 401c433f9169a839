package io.trainyard.cli.predict;

import io.trainyard.client.FileToClassify;
import io.trainyard.client.FileToClassify.Kind;
import io.trainyard.client.ModelsClient;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.contract.model.PredictionList;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Asks a model about single items, and about several pictures with one request. For one thread. */
final class ItemClassifier {
  /** A person sees the first answers soon. */
  static final int PICTURES_PER_REQUEST = 100;

  private final ModelsClient models;
  private final String run;
  private final int top;
  private final Invert invert;
  private final Fit fit;
  private final PredictionView view;
  private final List<Path> pictures = new ArrayList<>();
  private int failures;

  ItemClassifier(
      ModelsClient models, String run, int top, Invert invert, Fit fit, PredictionView view) {
    this.models = models;
    this.run = run;
    this.top = top;
    this.invert = invert;
    this.fit = fit;
    this.view = view;
  }

  /** How many files could not be classified. */
  int failures() {
    return failures;
  }

  void add(FileToClassify file) {
    if (file.kind() == Kind.ITEM) {
      flush();
      classifyItem(file.path());
      return;
    }
    pictures.add(file.path());
    if (pictures.size() == PICTURES_PER_REQUEST) {
      flush();
    }
  }

  /** Shows the prediction for a text of the command line. */
  void addText(String column, String text) {
    view.showText(text, models.predict(run, ItemRequest.ofRow(Map.of(column, text))));
  }

  /** Shows the predictions for all pictures that were added. */
  void flush() {
    if (pictures.isEmpty()) {
      return;
    }
    PredictionList answer = models.predictPictures(run, pictures, invert, fit, top);
    for (int i = 0; i < pictures.size(); i++) {
      ItemPrediction prediction = answer.predictions().get(i);
      if (prediction.error() == null) {
        view.show(pictures.get(i), answer.single(i));
      } else {
        fail(pictures.get(i), prediction.error());
      }
    }
    pictures.clear();
  }

  private void classifyItem(Path file) {
    try {
      view.show(file, models.predict(run, ItemJsonFile.read(file)));
    } catch (TrainyardException e) {
      fail(file, e.problem().detail());
    }
  }

  private void fail(Path file, String sentence) {
    failures++;
    view.failed(file, sentence);
  }
}
