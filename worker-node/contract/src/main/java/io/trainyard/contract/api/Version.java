package io.trainyard.contract.api;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.lang.module.ModuleDescriptor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The version of a program. All programs of a cluster must have the same one, so each states its
 * version in its requests and responses.
 */
public record Version(String text) {
  public static final String HEADER = "Trainyard-Version";
  public static final Version CURRENT = new Version("0.8.0");

  /** Stands for the releases that did not yet state their version. */
  public static final Version UNSTATED = new Version("0.7.0 or earlier");

  private static final Pattern NUMBERS = Pattern.compile("\\d{1,4}\\.\\d{1,4}\\.\\d{1,4}");

  /** Reads what another program has stated; anything but three numbers counts as unstated. */
  public static Version of(@Nullable String stated) {
    return stated != null && NUMBERS.matcher(stated).matches() ? new Version(stated) : UNSTATED;
  }

  public boolean isOlderThan(Version other) {
    return ModuleDescriptor.Version.parse(text)
            .compareTo(ModuleDescriptor.Version.parse(other.text))
        < 0;
  }

  /** Throws UPGRADE_NEEDED, which says what to update, unless both have the same version. */
  public static void requireSame(Version client, Version cluster) {
    if (!client.equals(cluster)) {
      ReasonCode remedy =
          client.isOlderThan(cluster) ? ReasonCode.UPDATE_CLIENT : ReasonCode.UPDATE_CLUSTER;
      throw TrainyardException.of(
          ErrorCode.UPGRADE_NEEDED, CodedReason.of(remedy, client.text, cluster.text));
    }
  }
}
