package io.trainyard.contract.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a computer has for queued scripts.
 *
 * @param people whose scripts its owner allows; empty while scripts are off
 * @param gpus as nvidia-smi lists them
 * @param obstacle null while it can take a further script
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptOffer(List<String> people, List<Gpu> gpus, @Nullable Obstacle obstacle) {
  public static final ScriptOffer NONE = new ScriptOffer(List.of(), List.of(), null);

  public ScriptOffer {
    people = List.copyOf(people);
    gpus = List.copyOf(gpus);
  }

  /** Why a computer takes no further script for now. */
  public enum Obstacle {
    DISK_FULL,
    /** Trainyard is about to stop there, also for a backup. */
    STOPPING
  }

  /**
   * A graphics card.
   *
   * @param id its index or the name of a MIG device, by which CUDA_VISIBLE_DEVICES names it
   * @param memoryBytes 0 if the driver does not tell
   */
  public record Gpu(String id, String name, long memoryBytes) {}
}
