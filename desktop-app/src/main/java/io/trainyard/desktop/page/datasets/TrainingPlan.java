package io.trainyard.desktop.page.datasets;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.kind.all.KindViews;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says in plain words what Train will do.
 *
 * @param weights the weights of the recommended encoder; null if there is none
 * @param training the expected time, without a download
 * @param knowsTime whether a time budget applies to this dataset
 */
record TrainingPlan(
    Translations texts,
    Recommendation best,
    @Nullable EncoderView weights,
    Duration training,
    boolean knowsTime) {
  /** The reasons that a user should read before the start. The time is in the heading. */
  private static final Set<String> NOTICES =
      Set.of(
          ReasonCode.SHARED_EPOCHS.name(),
          ReasonCode.SHARED_MINUTES.name(),
          ReasonCode.PICTURES_SMALL_FOR_ENCODER.name(),
          ReasonCode.MIRRORS.name(),
          ReasonCode.DOES_NOT_MIRROR.name());

  /** Asks the master, and blocks. */
  static TrainingPlan fetch(PageContext context, String dataset) {
    TrainyardClient client = context.client();
    DatasetDefaultsView defaults = client.datasets().defaults(dataset);
    Recommendation best = defaults.recommended();

    EncoderView weights =
        Encoder.of(best.hyperparameters())
            .map(encoder -> client.encoders().find(encoder.key()))
            .orElse(null);
    Duration training = Duration.ofSeconds(defaults.expected().recommendedSeconds());
    boolean knowsTime =
        defaults.applicable().stream()
            .anyMatch(way -> way.keys().contains(HyperparameterCatalog.TIME.key()));
    return new TrainingPlan(context.texts(), best, weights, training, knowsTime);
  }

  /** The text of the button for Quick or Best; empty if the master offers no such run. */
  Optional<String> offer(String word) {
    Optional<Duration> time =
        word.equals(TimeText.QUICK)
            ? Optional.ofNullable(best.quick()).map(quick -> Duration.ofSeconds(quick.seconds()))
            : best.choice().codedReasons().stream()
                .filter(reason -> reason.code().equals(ReasonCode.MORE_TIME.name()))
                .map(reason -> Duration.ofMinutes(((Number) reason.values().get(0)).longValue()))
                .findFirst();
    return time.filter(any -> knowsTime)
        .map(known -> texts.get("training." + word, texts.formats().expected(known)));
  }

  /** How the model is tested, what is downloaded, and what will make it worse. */
  String sentences(DatasetEntry entry) {
    List<String> all = new ArrayList<>();
    if (entry instanceof DatasetEntry.Stored stored) {
      DatasetView view = stored.view();
      all.add(test(view.kind(), view.items(), view.foldsLearnAll()));
    } else if (entry instanceof DatasetEntry.Staged staged) {
      UploadPreview preview = staged.upload().preview();
      all.add(test(preview.kind(), preview.items(), preview.foldsLearnAll()));
    }
    all.add(download());
    best.choice().codedReasons().stream()
        .filter(reason -> NOTICES.contains(reason.code()))
        .forEach(reason -> ReasonTexts.text(texts, reason).ifPresent(all::add));
    return String.join(" ", all);
  }

  /** The speed of a download is unknown, so the time leaves it out, and says so. */
  String time() {
    String expected = texts.formats().expected(training);
    return weights == null || weights.state() == EncoderView.State.STORED
        ? expected
        : texts.get(
            "datasets.plan.afterDownload", expected, texts.formats().bytes(weights.bytes()));
  }

  private String test(String kind, long items, @Nullable Boolean foldsLearnAll) {
    if (KindViews.of(kind).forecasts()) {
      return texts.get("datasets.backtested");
    }
    return best.hyperparameters().folds() > 1 && Boolean.TRUE.equals(foldsLearnAll)
        ? texts.get("datasets.plan.inTurn", items, best.hyperparameters().folds())
        : texts.get("datasets.heldOut");
  }

  private String download() {
    if (best.choice().missedEncoder().isPresent()) {
      return texts.get("datasets.plan.weaker");
    }
    return weights == null || weights.state() == EncoderView.State.STORED
        ? texts.get("datasets.plan.noDownload")
        : texts.get("datasets.plan.download", texts.formats().bytes(weights.bytes()));
  }
}
