package io.trainyard.engine.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.engine.encoder.TextEmbedding.CutTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CutTextsTest {
  /** Each word is a token, and two more mark the start and the end. */
  private static final String TOKENIZER =
      """
      {"version": "1.0", "pre_tokenizer": {"type": "Whitespace"},
       "post_processor": {"type": "BertProcessing", "cls": ["[CLS]", 1], "sep": ["[SEP]", 2]},
       "model": {"type": "WordLevel", "unk_token": "word", "vocab": {"word": 0, "[CLS]": 1, "[SEP]": 2}}}
      """;

  @Test
  void countsTheTextsThatLoseATokenButNotOneThatJustFits(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("tokenizer.json"), TOKENIZER);

    CutTexts found =
        CutTexts.count(
            Encoder.MINILM,
            any -> file,
            IntStream.of(0, 3, 254, 255, 800).mapToObj("word "::repeat).iterator());

    assertThat(found).isEqualTo(new CutTexts(2, 4, 256));
  }
}
