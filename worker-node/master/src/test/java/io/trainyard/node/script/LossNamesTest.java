package io.trainyard.node.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossNamesTest {
  @ParameterizedTest
  @CsvSource({
    "accuracy loss val/loss, loss, val/loss",
    "Loss/test Loss/train, Loss/train, Loss/test",
    "trainLoss valLoss, trainLoss, valLoss",
    "epoch train_loss_step val_loss_step val_loss_epoch train_loss_epoch, train_loss_step, val_loss_epoch",
    "loss grad_norm learning_rate eval_loss eval_runtime train_loss total_flos, loss, eval_loss",
    "test_loss val_loss train_loss, train_loss, val_loss",
    "box_loss cls_loss train/total_loss, train/total_loss,",
    "mse_loss val_mse_loss, mse_loss, val_mse_loss",
    "loss_scale best_val_loss loss_weight,,",
    "lossless glossary interval_loss_x d_loss,,",
    "d_loss g_loss,,",
    "auto/loss auto/lr val_loss, auto/loss, val_loss",
    "auto/loss train/mse_loss, train/mse_loss,",
    "auto/loss box_loss cls_loss, auto/loss,",
    "auto/loss/Encoder, auto/loss/Encoder,",
    "auto/loss auto/loss/Generator auto/loss/Discriminator,,",
    "mse error,,"
  })
  void recognisesTheLosses(String names, @Nullable String training, @Nullable String validation) {
    assertThat(LossNames.of(List.of(names.split(" ", -1)), Map.of()))
        .isEqualTo(new LossNames(training, validation));
  }

  @Test
  void settingsOverruleTheGuess() {
    Map<String, String> config =
        Map.of("trainyard.loss", "mse", "trainyard.validation_loss", "none");

    assertThat(LossNames.of(List.of("loss", "mse", "val_loss"), config))
        .isEqualTo(new LossNames("mse", null));
  }
}
