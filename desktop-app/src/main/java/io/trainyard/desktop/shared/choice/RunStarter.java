package io.trainyard.desktop.shared.choice;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.choice.LongRunQuestion.Shorter;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts every run of the window. Before a long one, it asks and offers a quick run. Its calls
 * block, so use it in background tasks.
 */
public record RunStarter(PageContext context) {
  private static final Duration QUICK = Duration.ofMinutes(5);

  /** Returns the id of the run. Without a model type, the master chooses one. */
  public String submit(@Nullable ModelType model, TaskRequest request) {
    return submit(model, request, request.withTime(TimeText.QUICK));
  }

  /** The same for a request that states defaults, which its quick run must leave out. */
  public String submit(@Nullable ModelType model, TaskRequest request, TaskRequest quick) {
    TaskRequest chosen =
        statesTime(request.additional())
            ? request
            : confirmed(
                request, quick, asked -> runs().preview(model, asked), TaskRequest::withEpochs);
    return (model == null ? runs().submit(chosen) : runs().submit(model, chosen)).runId();
  }

  public RunView vary(String runId, CloneRequest changes) {
    return runs()
        .vary(runId, statesTime(changes.additional()) ? changes : confirmed(runId, changes));
  }

  /** A user who has just chosen a time needs no question about it. */
  private static boolean statesTime(Map<String, Object> additional) {
    return !TimeText.in(additional).equals(TimeText.STANDARD);
  }

  /** More epochs take as long as a clone with that many. */
  public RunView proceed(String runId, ContinueRequest request) {
    return runs()
        .proceed(
            runId,
            confirmed(
                request,
                null,
                asked -> runs().previewClone(runId, CloneRequest.SAME.withEpochs(asked.epochs())),
                (asked, epochs) -> new ContinueRequest(epochs, asked.from())));
  }

  public RunView retry(String runId) {
    CloneRequest chosen = confirmed(runId, CloneRequest.SAME);
    return chosen.equals(CloneRequest.SAME) ? runs().retry(runId) : runs().vary(runId, chosen);
  }

  /** The master's estimate; zero if it has none. */
  public Duration timeOf(@Nullable ModelType model, TaskRequest request) {
    return timeOf(preview(() -> runs().preview(model, request)));
  }

  private CloneRequest confirmed(String runId, CloneRequest changes) {
    return confirmed(
        changes,
        changes.withTime(TimeText.QUICK),
        asked -> runs().previewClone(runId, asked),
        CloneRequest::withEpochs);
  }

  /**
   * Returns the request, or a shorter one if the user prefers that. It has fewer epochs if the
   * timed one is missing, can follow no time, or is long itself.
   */
  private <R> R confirmed(
      R request,
      @Nullable R timed,
      Function<R, NetworkPreview> previews,
      BiFunction<R, Integer, R> withEpochs) {
    Optional<NetworkPreview> full = preview(() -> previews.apply(request));
    Duration time = timeOf(full);
    if (!LongRunQuestion.isLong(time)) {
      return request;
    }
    Translations texts = context.texts();
    Duration budget =
        timeOf(
            Optional.ofNullable(timed)
                .flatMap(asked -> preview(() -> previews.apply(asked)))
                .filter(NetworkPreview::hasTimeBudget));
    if (timed != null && !budget.isZero() && !LongRunQuestion.isLong(budget)) {
      Shorter offer = shorter(budget, texts.get("training.long.quick"));
      return new LongRunQuestion(context).takesShorter(time, Optional.of(offer)) ? timed : request;
    }
    int epochs = full.map(NetworkPreview::hyperparameters).orElseThrow().epochs();
    int fewer = (int) Math.max(1, epochs * QUICK.toSeconds() / time.toSeconds());
    R quick = withEpochs.apply(request, fewer);
    // Fewer epochs do not shorten a run that spends its time on encoding.
    Optional<Shorter> offer =
        Optional.of(timeOf(preview(() -> previews.apply(quick))))
            .filter(
                less -> !less.isZero() && less.multipliedBy(3).compareTo(time.multipliedBy(2)) < 0)
            .map(less -> shorter(less, texts.get("training.long.epochs", fewer, epochs)));
    return new LongRunQuestion(context).takesShorter(time, offer) ? quick : request;
  }

  private Shorter shorter(Duration time, String difference) {
    Translations texts = context.texts();
    return new Shorter(texts.get("training.quick", texts.formats().expected(time)), difference);
  }

  private static Duration timeOf(Optional<NetworkPreview> preview) {
    return Duration.ofSeconds(preview.map(NetworkPreview::expectedSeconds).orElse(0L));
  }

  /** Empty if the master refuses the settings, which the submission then reports. */
  private static Optional<NetworkPreview> preview(Supplier<NetworkPreview> call) {
    try {
      return Optional.of(call.get());
    } catch (TrainyardException e) {
      if (e.code().type() != ErrorType.USER) {
        throw e; // The run may take hours, so it must not start without the question.
      }
      return Optional.empty();
    }
  }

  private RunsClient runs() {
    return context.client().runs();
  }
}
