package io.trainyard.contract.encoder;

import java.util.List;

/** The files of each encoder, pinned by commit and hash. */
final class EncoderFiles {
  static final List<WeightsFile> DINOV2_SMALL =
      List.of(
          new WeightsFile(
              "facebook/dinov2-small",
              "ed25f3a31f01632728cabb09d1542f84ab7b0056",
              "model.safetensors",
              88_249_960,
              "ae1e99fcefd534ed978cdeb8326f08030c96e28b7a81ffcbc98a857c84d14be1"));

  static final List<WeightsFile> RESNET18 =
      List.of(
          new WeightsFile(
              "timm/resnet18.a1_in1k",
              "491b427b45c94c7fb0e78b5474cc919aff584bbf",
              "model.safetensors",
              46_807_446,
              "80c49dee3da4822c009c5a7fe591e9223c5a2cfcf95a4067ca4dfb5a7b89c612"));

  static final List<WeightsFile> MINILM =
      List.of(
          new WeightsFile(
              "sentence-transformers/all-MiniLM-L6-v2",
              "1110a243fdf4706b3f48f1d95db1a4f5529b4d41",
              "model.safetensors",
              90_868_376,
              "53aa51172d142c89d9012cce15ae4d6cc0ca6895895114379cacb4fab128d9db"),
          new WeightsFile(
              "sentence-transformers/all-MiniLM-L6-v2",
              "1110a243fdf4706b3f48f1d95db1a4f5529b4d41",
              "tokenizer.json",
              466_247,
              "be50c3628f2bf5bb5e3a7f17b1f74611b2561a3a27eeab05e5aa30f411572037"));

  static final List<WeightsFile> MULTILINGUAL_MINILM =
      List.of(
          new WeightsFile(
              "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2",
              "e8f8c211226b894fcb81acc59f3b34ba3efd5f42",
              "model.safetensors",
              470_641_600,
              "eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b"),
          new WeightsFile(
              "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2",
              "e8f8c211226b894fcb81acc59f3b34ba3efd5f42",
              "tokenizer.json",
              9_081_518,
              "2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8"));

  static final List<WeightsFile> CHRONOS_2 =
      List.of(
          new WeightsFile(
              "amazon/chronos-2",
              "915ec4364a8c2ad819c5cbfaf17fb092943969b0",
              "model.safetensors",
              477_930_472,
              "ddcda3c7508bf2528087723e98a20707cc04b7f370ae275a9fd88078ddba4f42"));

  static final List<WeightsFile> WHISPER_TINY =
      List.of(
          new WeightsFile(
              "openai/whisper-tiny",
              "169d4a4341b33bc18d8881c4b69c2e104e1cc0af",
              "model.safetensors",
              151_061_672,
              "7ebd0e69e78190ffe1438491fa05cc1f5c1aa3a4c4db3bc1723adbb551ea2395"));

  private EncoderFiles() {}
}
