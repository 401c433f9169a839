package io.trainyard.contract.cluster;

import java.util.List;

/**
 * What a computer has for queued scripts.
 *
 * @param people whose scripts its owner allows; empty while scripts are off
 * @param gpus as nvidia-smi lists them
 */
public record ScriptOffer(List<String> people, List<Gpu> gpus) {
  public static final ScriptOffer NONE = new ScriptOffer(List.of(), List.of());

  public ScriptOffer {
    people = List.copyOf(people);
    gpus = List.copyOf(gpus);
  }

  /**
   * A graphics card.
   *
   * @param id its index or the name of a MIG device, by which CUDA_VISIBLE_DEVICES names it
   * @param memoryBytes 0 if the driver does not tell
   */
  public record Gpu(String id, String name, long memoryBytes) {}
}
