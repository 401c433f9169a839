package io.trainyard.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.trainyard.contract.run.ModelType;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/** With default hyperparameters, the networks are those of version 0.1.0 to the bit. */
class DefaultNetworksTest {
  /**
   * The hash of {@link #matrixProduct} where the parameters were computed: with one maths thread,
   * as in the build.
   */
  private static final String MATRIX_PRODUCT =
      "140e5ee107a773c73a844db5fde46ffebad011119069b6dcd2f280a3d31711c2";

  /** 2 is AVX2, and 3 is AVX-512. */
  private static final Map<String, String> CNN_BY_AVX_LEVEL =
      Map.of(
          "2", "b01ac7b0837710f2d7af5f0e99bdcae8a9d5425f110ad5c0d5b0689d53e4d00c",
          "3", "e8bcd7975f04e04e42d0e0495a94cc075392e7a9a4ccd2d70473ff8394593dcd");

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

  @ParameterizedTest
  @CsvSource({
    "MLP, 0712c576b7cbaf71ddb425caffa328f1fad9dfe374589b98b0f5c68a25c231f8",
    "LSTM, f6b9d03c538ecc6fa9fbfcc7828de9984c040a37e9665bbabbd99f0c79cd9514"
  })
  void learnTheParametersOfEarlierVersions(ModelType model, String hash) throws Exception {
    assumeTrue(
        matrixProduct().equals(MATRIX_PRODUCT),
        "this processor or number of maths threads rounds in another way");

    assertThat(afterFiveSteps(model).parameterHash()).isEqualTo(hash);
  }

  /** oneDNN adds in another order with each instruction set, even where OpenBLAS does not. */
  @Test
  @EnabledOnOs(architectures = {"amd64", "x86_64"})
  void learnTheConvolutionsOfEarlierVersions() throws Exception {
    String avx =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
            .getVMOption("UseAVX")
            .getValue();
    String hash = CNN_BY_AVX_LEVEL.get(avx);
    assumeTrue(hash != null, "this processor has neither AVX2 nor AVX-512");

    learnTheParametersOfEarlierVersions(ModelType.CNN, Objects.requireNonNull(hash));
  }

  private static Network afterFiveSteps(ModelType model) {
    Network network = RandomBatches.network(model);
    for (int i = 0; i < 5; i++) {
      network.learn(RandomBatches.batch(network, 16, i));
    }
    return network;
  }

  private static String matrixProduct() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    float[] values = new float[64 * 784];
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) random.nextDouble();
    }
    INDArray matrix = Nd4j.createFromArray(values).reshape(64, 784);
    float[] product = matrix.mmul(matrix.transpose()).dup('c').data().asFloat();
    ByteBuffer bytes = ByteBuffer.allocate(product.length * Float.BYTES);
    bytes.asFloatBuffer().put(product);
    return sha256(bytes.array());
  }

  private static String sha256(byte[] bytes) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }
}
