package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.model.Explanation;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.contract.model.LayerImages;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Asks where a model looks, and what its layers compute. A run that still trains answers with its
 * newest checkpoint. Blocking; thread-safe; failures are TrainyardExceptions.
 */
public final class ExplanationsClient {
  /** This is longer than the master's own time limit. */
  private static final Duration TIMEOUT = Duration.ofSeconds(130);

  private final Calls calls;

  ExplanationsClient(Calls calls) {
    this.calls = calls;
  }

  /**
   * Where a model looks in a picture.
   *
   * @param label the class or tag to explain; null for the model's answer
   * @param step null for the whole work. To show progress, ask for step 1, 2 and so on, up to
   *     {@link Explanation#steps}; each takes about a second
   */
  public Explanation explain(
      String model, PictureFile picture, @Nullable String label, @Nullable Integer step) {
    return explain(picture.sentWith(Call.of(Route.MODEL_EXPLANATION, model)), label, step);
  }

  /** The same for the words in the texts of a row, or for the values of a picture. */
  public Explanation explain(
      String model, ItemRequest item, @Nullable String label, @Nullable Integer step) {
    return explain(Call.of(Route.MODEL_EXPLANATION, model).json(item), label, step);
  }

  private Explanation explain(Call call, @Nullable String label, @Nullable Integer step) {
    return calls.json(
        call.query("label", label).query("step", step).within(TIMEOUT).asRepeatable(),
        Explanation.class);
  }

  /** What each layer makes of a picture. */
  public LayerImages activations(String model, PictureFile picture) {
    Call call = picture.sentWith(Call.of(Route.MODEL_ACTIVATIONS, model));
    return calls.json(call.within(TIMEOUT).asRepeatable(), LayerImages.class);
  }

  /** The filters of the first layer; no layers unless the network itself receives pictures. */
  public LayerImages filters(String model) {
    return calls.json(Call.of(Route.MODEL_FILTERS, model).within(TIMEOUT), LayerImages.class);
  }
}
