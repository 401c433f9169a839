package io.trainyard.localcluster.doctor;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import org.jspecify.annotations.Nullable;

/**
 * The result of one check of this computer.
 *
 * @param check the stable name of the check
 * @param found one sentence without a full stop
 * @param remedy a command that helps; null if nothing needs to be done
 */
@JsonPropertyOrder({"check", "verdict", "found", "remedy"})
public record DoctorFinding(
    String check,
    @JsonProperty("verdict") CheckStatus status,
    String found,
    @Nullable String remedy) {
  /** Only if this check is OK does the report say that the computer can train. */
  public static final String NATIVE_LIBRARIES = "Maths";

  public static DoctorFinding ok(String check, String found) {
    return new DoctorFinding(check, CheckStatus.OK, found, null);
  }

  public static DoctorFinding warning(String check, String found, @Nullable String remedy) {
    return new DoctorFinding(check, CheckStatus.WARNING, found, remedy);
  }

  public static DoctorFinding fails(String check, String found, @Nullable String remedy) {
    return new DoctorFinding(check, CheckStatus.FAILS, found, remedy);
  }
}
