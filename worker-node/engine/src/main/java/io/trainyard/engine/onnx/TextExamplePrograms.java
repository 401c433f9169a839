package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.engine.encoder.HashedWords;
import io.trainyard.engine.encoder.TextEmbedding;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Adds the inputs for texts to the example programs of a table, which collect theirs in {@code
 * inputs}.
 */
final class TextExamplePrograms {
  private static final String PYTHON =
      """
      texts = sys.argv[1:] or [{examples}]
      texts = [text.strip().encode()[:size].decode(errors="ignore") for text, size in zip(texts, [{sizes}])]
      inputs["{prefix}lengths"] = np.array([[len(text.encode()) for text in texts]], np.float32)
      words = inputs["{prefix}words"] = np.zeros((1, {size}), np.float32)
      for column, text in enumerate(texts):
          found = [f" {word} " for word in re.findall(r"[^\\W_]+|[!-/:-@\\[-`{-~]", text.lower())]
          parts = found + [word[i:i + 4] for word in found for i in range(len(word) - 3)]
          hashes = {zlib.crc32(part.encode()) for part in parts}
          for value in hashes:
              words[0, (value + column) % {size}] += (-{length} if value >> 31 else {length}) / len(hashes) ** 0.5
      """;

  private static final String PYTHON_TOKENS =
      """
      tokenizer = Tokenizer.from_file("tokenizer.json")
      tokenizer.no_padding()
      tokenizer.enable_truncation({tokens})
      for column, text in enumerate(texts):
          inputs[f"{prefix}tokens{column}"] = np.array([tokenizer.encode(text).ids], np.int64)
      """;

  private static final String JAVA_SCRIPT_IMPORTS =
      """
      import { readFile } from "node:fs/promises";
      import { Tokenizer } from "@huggingface/tokenizers";
      """;

  private static final String JAVA_SCRIPT =
      """
      const given = process.argv.length > 2 ? process.argv.slice(2) : [{examples}];
      const texts = [{sizes}].map((size, column) =>
          new TextDecoder().decode(Buffer.from(given[column].trim()).subarray(0, size), { stream: true }));
      inputs.{prefix}lengths = new ort.Tensor("float32", texts.map((text) => Buffer.byteLength(text)), [1, texts.length]);
      const words = new Float32Array({size});
      texts.forEach((text, column) => {
        const hashes = new Set();
        for (const [found] of text.toLowerCase().matchAll(/[\\p{L}\\p{N}]+|[!-\\/:-@\\[-`\\{-~]/gu)) {
          const word = [" ", ...found, " "];
          hashes.add(crc32.str(word.join("")));
          for (let i = 0; i + 4 <= word.length; i++) hashes.add(crc32.str(word.slice(i, i + 4).join("")));
        }
        for (const hash of hashes) words[(hash + column) & ({size} - 1)] += (hash < 0 ? -{length} : {length}) / Math.sqrt(hashes.size);
      });
      inputs.{prefix}words = new ort.Tensor("float32", words, [1, {size}]);
      """;

  private static final String JAVA_SCRIPT_TOKENS =
      """
      const rules = JSON.parse(await readFile("tokenizer.json", "utf8"));
      const tokenizer = new Tokenizer(rules, {});
      texts.forEach((text, column) => {
        // JavaScript has another small sigma for the end of a word.
        const { ids } = tokenizer.encode(rules.normalizer.lowercase ? text.replaceAll("\\u03a3", "\\u03c3") : text);
        ids.splice({tokens} - 1, ids.length - {tokens}); // a long text keeps the mark of its end
        inputs["{prefix}tokens" + column] = new ort.Tensor("int64", ids.map(BigInt), [1, ids.length]);
      });
      """;

  private static final String JAVA =
      """
          String[] texts = args.length > 0 ? args : new String[] {{examples}};
          int[] sizes = {{sizes}};
          float[] lengths = new float[sizes.length], words = new float[{size}];
          for (int column = 0; column < sizes.length; column++) {
            var bytes = java.nio.ByteBuffer.allocate(sizes[column]);
            UTF_8.newEncoder().encode(java.nio.CharBuffer.wrap(texts[column].strip()), bytes, true);
            lengths[column] = bytes.position();
            texts[column] = UTF_8.decode(bytes.flip()).toString();
            var parts = new ArrayList<String>();
            var found = java.util.regex.Pattern.compile("[\\\\p{L}\\\\p{N}]+|[!-/:-@\\\\[-`{-~]").matcher(texts[column].toLowerCase(Locale.ROOT));
            while (found.find()) {
              parts.add(" " + found.group() + " ");
              int[] word = (" " + found.group() + " ").codePoints().toArray();
              for (int i = 0; i + 4 <= word.length; i++) parts.add(new String(word, i, 4));
            }
            var hashes = new HashSet<Integer>();
            for (String part : parts) {
              var crc = new java.util.zip.CRC32();
              crc.update(part.getBytes(UTF_8));
              hashes.add((int) crc.getValue());
            }
            for (int hash : hashes) words[Math.floorMod(hash + column, {size})] += (hash < 0 ? -{length} : {length}) / Math.sqrt(hashes.size());
          }
          inputs.put("{prefix}lengths", OnnxTensor.createTensor(runtime, new float[][] {lengths}));
          inputs.put("{prefix}words", OnnxTensor.createTensor(runtime, new float[][] {words}));
      """;

  private static final String JAVA_TOKENS =
      """
          System.setProperty("ai.djl.offline", "true"); // or DJL reports its use over the network
          var tokenizer = ai.djl.huggingface.tokenizers.HuggingFaceTokenizer.newInstance(
              java.nio.file.Path.of("tokenizer.json"), Map.of("padding", "false", "maxLength", "{tokens}"));
          for (int column = 0; column < sizes.length; column++) {
            inputs.put("{prefix}tokens" + column, OnnxTensor.createTensor(runtime, new long[][] {tokenizer.encode(texts[column]).getIds()}));
          }
      """;

  private final TextEmbedding step;

  TextExamplePrograms(TextEmbedding step) {
    this.step = step;
  }

  ExamplePrograms addTo(ExamplePrograms table) {
    return table
        .precededBy(
            "import re\nimport sys\nimport zlib\n"
                + ifEncoder("from tokenizers import Tokenizer\n"),
            "import crc32 from \"crc-32\";\n" + ifEncoder(JAVA_SCRIPT_IMPORTS),
            "import static java.nio.charset.StandardCharsets.UTF_8;\n\n")
        .followedBy(
            code(PYTHON, PYTHON_TOKENS, examples()),
            code(JAVA_SCRIPT, JAVA_SCRIPT_TOKENS, examples()),
            code(JAVA, JAVA_TOKENS, ExampleRowCode.ascii(examples())));
  }

  private String code(String words, String tokens, String examples) {
    String code =
        (words + ifEncoder(tokens))
            .replace("{prefix}", new TextInputs(step).prefix())
            .replace("{sizes}", ofEachText(text -> String.valueOf(text.bytes())))
            .replace("{size}", String.valueOf(HashedWords.SIZE))
            .replace("{length}", String.valueOf(HashedWords.LENGTH))
            .replace(
                "{tokens}", String.valueOf(step.encoder().map(TextEmbedding::maxTokens).orElse(0)))
            .replace("{examples}", examples);
    return "\n" + code + "\n";
  }

  private String examples() {
    return ofEachText(text -> ExampleRowCode.text(text.example()));
  }

  private String ofEachText(Function<TextColumn, String> code) {
    return step.table().texts().stream().map(code).collect(Collectors.joining(", "));
  }

  private String ifEncoder(String code) {
    return step.encoder().isPresent() ? code : "";
  }
}
