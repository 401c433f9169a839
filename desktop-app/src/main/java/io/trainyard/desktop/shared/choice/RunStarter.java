package io.trainyard.desktop.shared.choice;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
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
    TaskRequest chosen =
        confirmed(request, asked -> runs().preview(model, asked), TaskRequest::withEpochs);
    return (model == null ? runs().submit(chosen) : runs().submit(model, chosen)).runId();
  }

  /** The same, where the page has a quick run on offer already. */
  public String submit(
      @Nullable ModelType model, TaskRequest request, Optional<QuickTraining> offer) {
    QuickTraining quick = offer.filter(known -> !LongRunQuestion.isLong(known.time())).orElse(null);
    if (quick == null) {
      return submit(model, request);
    }
    Shorter shorter =
        new Shorter(quick.title(context.texts()), context.texts().get("training.long.quick"));
    return (new LongRunQuestion(context).takesShorter(timeOf(model, request), Optional.of(shorter))
            ? runs().submit(quick.model(), quick.inPlaceOf(request))
            : model == null ? runs().submit(request) : runs().submit(model, request))
        .runId();
  }

  public RunView vary(String runId, CloneRequest changes) {
    return runs()
        .vary(
            runId,
            confirmed(
                changes, asked -> runs().previewClone(runId, asked), CloneRequest::withEpochs));
  }

  /** More epochs take as long as a clone with that many. */
  public RunView proceed(String runId, ContinueRequest request) {
    return runs()
        .proceed(
            runId,
            confirmed(
                request,
                asked -> runs().previewClone(runId, CloneRequest.SAME.withEpochs(asked.epochs())),
                (asked, epochs) -> new ContinueRequest(epochs, asked.from())));
  }

  public RunView retry(String runId) {
    CloneRequest chosen =
        confirmed(
            CloneRequest.SAME,
            asked -> runs().previewClone(runId, asked),
            CloneRequest::withEpochs);
    return chosen.epochs() == null ? runs().retry(runId) : runs().vary(runId, chosen);
  }

  /** The master's estimate; zero if it has none. */
  public Duration timeOf(@Nullable ModelType model, TaskRequest request) {
    return timeOf(preview(() -> runs().preview(model, request)));
  }

  /** Returns the request, or one with fewer epochs if the user prefers that. */
  private <R> R confirmed(
      R request, Function<R, NetworkPreview> previews, BiFunction<R, Integer, R> withEpochs) {
    Optional<NetworkPreview> full = preview(() -> previews.apply(request));
    Duration time = timeOf(full);
    if (!LongRunQuestion.isLong(time)) {
      return request;
    }
    int epochs = full.map(NetworkPreview::hyperparameters).orElseThrow().epochs();
    int fewer = (int) Math.max(1, epochs * QUICK.toSeconds() / time.toSeconds());
    R quick = withEpochs.apply(request, fewer);
    Translations texts = context.texts();
    // Fewer epochs do not shorten a run that spends its time on encoding.
    Optional<Shorter> offer =
        Optional.of(timeOf(preview(() -> previews.apply(quick))))
            .filter(
                less -> !less.isZero() && less.multipliedBy(3).compareTo(time.multipliedBy(2)) < 0)
            .map(
                less ->
                    new Shorter(
                        texts.get("training.quick", texts.formats().expected(less)),
                        texts.get("training.long.epochs", fewer, epochs)));
    return new LongRunQuestion(context).takesShorter(time, offer) ? quick : request;
  }

  private static Duration timeOf(Optional<NetworkPreview> preview) {
    return Duration.ofSeconds(preview.map(NetworkPreview::expectedSeconds).orElse(0L));
  }

  /** An older master lacks the route, and the submission reports what else the master refuses. */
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
