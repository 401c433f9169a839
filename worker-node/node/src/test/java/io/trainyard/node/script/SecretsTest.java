package io.trainyard.node.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
  @ParameterizedTest
  @CsvSource({
    "hf_token, ***",
    "wandb.apiKey, ***",
    "PASSWORD, ***",
    "client_secret, ***",
    "backend_token, ***",
    "max_tokens, x",
    "eos_token, x",
    "tokenizer.pad_token, x"
  })
  void theNameDecides(String name, String shown) {
    assertThat(Secrets.masked(name, "x")).isEqualTo(shown);
  }

  @Test
  void onlyTheCommandOfATrackedScriptIsMasked() {
    List<String> words =
        List.of("a.py --hf-token x=y --password=x --use-token --lr 1 HF_TOKEN=x".split(" "));
    ScriptJob job = new ScriptJob("0".repeat(64), null, 0, null, null);

    assertThat(String.join(" ", command(words, null)))
        .isEqualTo("a.py --hf-token *** --password=*** --use-token --lr 1 HF_TOKEN=***");
    assertThat(command(words, job)).isEqualTo(words);
  }

  private static List<String> command(List<String> words, @Nullable ScriptJob job) {
    return Secrets.masked(new ScriptRequest(new ScriptSpec(words, null, null, job), null, null))
        .script()
        .command();
  }
}
