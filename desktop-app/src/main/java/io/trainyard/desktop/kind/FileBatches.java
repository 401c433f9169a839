package io.trainyard.desktop.kind;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Lets a model answer many files with one item each, a few at a time.
 *
 * @param ask returns the answers in the order of the files. It blocks
 * @param size how many files a request has
 */
public record FileBatches(
    Function<List<Path>, List<ItemPrediction>> ask, Translations texts, int size) {
  /** A batch is small, so that predictions arrive steadily. */
  public static final int BATCH = 40;

  /**
   * Answers the files until the task is cancelled. Blocks.
   *
   * @param answered receives the answers of each batch, and the fraction of all files that is done
   */
  public void answer(
      List<Path> files,
      TaskProgressReporter progress,
      BiConsumer<Map<Path, ItemPrediction>, Double> answered) {
    for (int from = 0; from < files.size() && !progress.isCancelled(); from += size) {
      List<Path> batch = files.subList(from, Math.min(files.size(), from + size));
      Map<Path, ItemPrediction> answers = new LinkedHashMap<>();
      answer(batch, answers);
      double fraction = (double) (from + batch.size()) / files.size();
      progress.report(fraction, "");
      answered.accept(answers, fraction);
    }
  }

  /** If a whole request is refused, asks about each file alone to find the one to blame. */
  private void answer(List<Path> batch, Map<Path, ItemPrediction> into) {
    try {
      List<ItemPrediction> answers = ask.apply(batch);
      IntStream.range(0, batch.size()).forEach(at -> into.put(batch.get(at), answers.get(at)));
    } catch (TrainyardException e) {
      if (!blamesTheFile(e)) {
        throw e;
      } else if (batch.size() == 1) {
        into.put(batch.get(0), refused(batch.get(0), e, texts));
      } else {
        batch.forEach(file -> answer(List.of(file), into));
      }
    }
  }

  /** Whether a refusal can be the fault of a single file. */
  public static boolean blamesTheFile(TrainyardException refusal) {
    return refusal.code() == ErrorCode.INVALID_REQUEST
        || refusal.code() == ErrorCode.INVALID_DATASET
        || refusal.code() == ErrorCode.BODY_TOO_LARGE;
  }

  public static ItemPrediction refused(Path file, TrainyardException refusal, Translations texts) {
    String error = FailureMessage.happened(texts, refusal.problem());
    return ItemPrediction.ofClass(String.valueOf(file.getFileName()), List.of(), null, error);
  }
}
