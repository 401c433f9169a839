package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ModelType;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With default hyperparameters, the networks have the layers of version 0.1.0. */
class DefaultNetworksTest {
  @ParameterizedTest
  @CsvSource({
    "MLP, 98075db258a4d1de849c16c770ee7b8a1b7579152952c17156a214e561350775",
    "CNN, 759fa326a0f69972968b41e6774c1c8d72e90a30d170c6e2aeed00cff1312e79",
    "LSTM, 608070de5826bc3d1a39976e7294565afc409f11f01ac0ecd51d2180964c8ea5"
  })
  void haveTheConfigurationOfEarlierVersions(ModelType model, String hash) throws Exception {
    String json = afterFiveSteps(model).dl4jConfigurationJson();

    assertThat(sha256(json.getBytes(StandardCharsets.UTF_8))).isEqualTo(hash);
  }

  private static Network afterFiveSteps(ModelType model) {
    Network network = RandomBatches.network(model);
    for (int i = 0; i < 5; i++) {
      network.trainStep(RandomBatches.batch(network, 16, i));
    }
    return network;
  }

  private static String sha256(byte[] bytes) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }
}
