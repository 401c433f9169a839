package io.trainyard.contract.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
  @ParameterizedTest
  @CsvSource({
    "hf_token, ***",
    "wandb.apiKey, ***",
    "wandb_key, ***",
    "PASSWORD, ***",
    "db.passwd, ***",
    "client_secret, ***",
    "backend_token, ***",
    "max_tokens, x",
    "eos_token, x",
    "label_key, x",
    "tokenizer.pad_token, x"
  })
  void theNameDecides(String name, String shown) {
    assertThat(Secrets.masked(name, "x")).isEqualTo(shown);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres://user:password@host/db | postgres://user:***@host/db
          redis://:p@ss@host:6379 | redis://:***@host:6379
          https://0123456789abcdef01@example.org/a.git | https://***@example.org/a.git
          https://example.org/a?x=1&token=abc&y=2 | https://example.org/a?x=1&token=***&y=2
          {"lr": 1, "api_key": "a b"} | {"lr": 1, "api_key": ***}
          Authorization: Bearer abc | Authorization: ***
          use hf_abcdefghijklmnopqrstuvwxyz | use ***
          HF_TOKEN=x python a.py --lr 1 --wandb-key y; ls | HF_TOKEN=*** python a.py --lr 1 --wandb-key ***; ls
          a --team-key 0123456789abcdef0123 | a --team-key ***
          """)
  void aSecretIsFoundInsideASettingOrAWordOfACommand(String text, String shown) {
    assertThat(Secrets.masked("db", text)).isEqualTo(shown);
    assertThat(Secrets.masked(List.of("sh", "-c", text))).containsExactly("sh", "-c", shown);
    assertThat(Secrets.masked("db", shown)).isEqualTo(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://localhost:8080/a@b",
        "ssh://git@example.org/a.git",
        "the next token is",
        "--use-token --lr 1",
        "--sort-key validation_accuracy_top5",
        "hf_hub_download_with_retries"
      })
  void otherTextsStay(String text) {
    assertThat(Secrets.masked("note", text)).isEqualTo(text);
  }

  @Test
  void theSwitchForTheHooksIsNoSecret() {
    ScriptJob job = new ScriptJob("0".repeat(64), null, 0, null, null, ScriptJob.NO_HOOKS, null);

    assertThat(job.masked().variables()).isEqualTo(ScriptJob.NO_HOOKS);
  }

  @Test
  void aQueuedScriptIsShownWithoutItsSecretsAndTheValuesOfItsVariables() {
    List<String> words =
        List.of("a --hf-token x=y --password=x&y --use-token --lr 1 --wandb-key k".split(" "));
    ScriptJob job =
        new ScriptJob("0".repeat(64), null, 0, null, null, Map.of("A", "private"), null);

    ScriptSpec shown = ScriptView.of(new ScriptSpec(words, null, null, job, null)).spec();

    assertThat(String.join(" ", shown.command()))
        .isEqualTo("a --hf-token *** --password=*** --use-token --lr 1 --wandb-key ***");
    assertThat(shown.job()).extracting("env").isEqualTo(Map.of("A", "***"));
    assertThat(job.toString()).doesNotContain("private");
  }

  @Test
  void theTitleHasNoSecret() {
    List<String> words = List.of("sh", "-c", "HF_TOKEN=abc python a.py");

    assertThat(new ScriptSpec(words, null, null, null, null).title()).doesNotContain("abc");
  }

  @Test
  void outputLosesTheKnownValuesAndKeepsItsNumbers() {
    UnaryOperator<String> hide =
        Secrets.hiding(
            List.of("a.py", "--wandb-key", "k3y", "--db", "postgres://u:pw@h"),
            Map.of("A", "abc", "SEED", "1", "PIN_SECRET", "42", "PEM", "first line\nsecond line"));

    assertThat(hide.apply("k3y pw abc abcd epoch 1 42 0.425 xsecond linex ftp://a:b@c token: 5"))
        .isEqualTo("*** *** *** abcd epoch 1 *** 0.425 x***x ftp://a:***@c token: 5");
  }
}
