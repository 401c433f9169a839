package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Says that a worker is ready to start its ranks, or that they have ended.
 *
 * @param direct the address and the port at which it may use the script's own back end, if any
 * @param exit null before the end. It comes at once, whereas the end waits for the files
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RankReport(@Nullable String direct, @Nullable ScriptEnd exit) {
  /** EX_TEMPFAIL: the ranks have ended because of their worker or the network. */
  public static final int EXIT_CODE_OF_LOSS = 75;

  public RankReport {
    ScriptLimits.require(
        direct == null || direct.matches("(\\d{1,3}\\.){3}\\d{1,3}:\\d{1,5}"),
        "direct",
        "The address must be one of IPv4, with a port.");
  }

  /**
   * What the ranks of a worker start with.
   *
   * @param ticket their secret for the hub; null while another worker is not ready
   * @param direct where rank 0 listens, if all workers may use the script's own back end
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Answer(@Nullable String ticket, @Nullable String direct) {}
}
