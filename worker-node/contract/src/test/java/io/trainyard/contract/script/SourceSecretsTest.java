package io.trainyard.contract.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceSecretsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "api_key = \"hunter\"",
        "self.api_key: str = 'a hunter'",
        "os.environ[\"WANDB_API_KEY\"] = \"hunter\"",
        "os.environ.setdefault('HF_TOKEN', 'hunter')",
        "key = os.getenv(\"GEMINI_KEY\", \"hunter\")",
        "parser.add_argument(\"--token\", default=\"hunter\")",
        "wandb.login(key=\"hunter\")",
        "get(url, auth=('me', 'hunter'))",
        "headers = {\"Authorization\": f\"Bearer hunter\"}",
        "\"    \\\"apiKey\\\": \\\"hunter\\\",\\n\",",
        "password: a long hunter; phrase",
        "SECRET_KEY_BASE := hunter",
        "DB_PASS=hunter",
        "<password>hunter</password>",
        "ENV HF_TOKEN hunter",
        "python train.py --api-key hunter",
        "curl -u me:hunter https://example.org",
        "url = 'postgres://me:hunter@host/db'",
        "url = 'https://hooks.slack.com/services/T0/B0/hunter'",
        "password: |\n  hunter\n\n  hunter",
        "api_keys:\n- hunter",
        "token = (\n    'hunter'\n)",
        "secret = \"\"\"\nhunter\nhunter\"\"\"",
        "TOKEN = \\\n'hunter'",
        "-----BEGIN RSA PRIVATE KEY-----\nhunter\nhunter==\n-----END RSA PRIVATE KEY-----"
      })
  void aSecretIsMaskedAndTheCodeAfterItStays(String source) {
    assertThat(masked(source + "\nlr = 0.1")).doesNotContain("hunter").endsWith("\nlr = 0.1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for token in tokens:\n    count += 1",
        "tokenizer.pad_token = tokenizer.eos_token",
        "max_new_tokens = 20",
        "token = None",
        "sorted(rows, key=lambda row: row['label_key'])",
        "model = Wav2Vec2ForSequenceClassification.from_pretrained('Qwen/Qwen2.5-7B-Instruct')",
        "weights = ResNet50_Weights.IMAGENET1K_V2",
        "if done:\n    pass"
      })
  void ordinaryCodeStays(String source) {
    assertThat(masked(source)).isEqualTo(source);
  }

  @Test
  void randomKeysAreMaskedWithoutAName() {
    Random random = new Random(1);
    byte[] bytes = new byte[30];
    for (int i = 0; i < 1_000; i++) {
      random.nextBytes(bytes);
      assertThat(masked("use('" + HexFormat.of().formatHex(bytes) + "')")).isEqualTo("use('***')");
      assertThat(masked(Base64.getEncoder().encodeToString(bytes))).isEqualTo("***");
    }
  }

  @Test
  @Timeout(20)
  void longLinesAreQuick() {
    Stream.of("a", "token", "sk-", "- ", "A_", "://")
        .map(part -> (part.repeat(1_990 / part.length()) + "\n").repeat(20) + part.repeat(100_000))
        .forEach(source -> assertThat(masked(source)).endsWith("***"));
  }

  private static String masked(String source) {
    return source.lines().map(new SourceSecrets()::masked).collect(Collectors.joining("\n"));
  }
}
