package io.trainyard.contract.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.SteerRequest;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemedyTest {

  @Test
  void theCommandAndTheRequestSayTheSame() throws IOException {
    Remedy longer = sent(Remedy.moreEpochs(10));
    Remedy changed = sent(Remedy.cloneWith(Map.of("keep", "best", "dropout", 0.3)));
    Remedy fresh = sent(Remedy.trainWith(Map.of("dataset", "9c1f", "encoder", "resnet18")));

    assertThat(longer.command("3f2a")).contains("trainyard continue 3f2a --epochs 10");
    assertThat(longer.continueRequest()).contains(new ContinueRequest(10, null));
    assertThat(longer.cloneRequest()).isEmpty();
    assertThat(changed.command("3f2a"))
        .contains("trainyard clone 3f2a --set dropout=0.3 --set keep=best");
    assertThat(changed.cloneRequest().orElseThrow().additional()).isEqualTo(changed.request());
    assertThat(fresh.command("3f2a")).contains("trainyard train --dataset 9c1f --encoder resnet18");
  }

  @Test
  void anUnknownActionHasNoCommand() {
    assertThat(new Remedy("prune", Map.of()).command("3f2a")).isEmpty();
  }

  @Test
  void aValueStaysOneWordOfTheCommand() {
    assertThat(Remedy.cloneWith(Map.of("name", "a; $b `c` %d% \"e\\!")).command("3f2a"))
        .contains("trainyard clone 3f2a --set \"name=a_ _b _c_ _d_ _e__\"");
  }

  @Test
  void layersAreQuoted() {
    assertThat(
            Remedy.cloneWith(Map.of("layers", "dense 8, residual(dense 8, relu)")).command("3f2a"))
        .contains("trainyard clone 3f2a --set \"layers=dense 8, residual(dense 8, relu)\"");
  }

  @Test
  void aSteeringOffersANewRunToo() throws IOException {
    Remedy steer = sent(Remedy.steer(Map.of("learningRate", 0.0002)));

    assertThat(steer.steerRequest()).contains(new SteerRequest(0.0002, null));
    assertThat(steer.alternatives())
        .map(remedy -> remedy.command("3f2a").orElseThrow())
        .containsExactly(
            "trainyard steer 3f2a --learning-rate 0.0002",
            "trainyard clone 3f2a --set learningRate=0.0002");
    assertThat(Remedy.moreEpochs(3).alternatives()).containsExactly(Remedy.moreEpochs(3));
  }

  private static Remedy sent(Remedy remedy) throws IOException {
    return Json.readStrict(Json.bytes(remedy), Remedy.class);
  }
}
