package io.trainyard.localcluster.sharing;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/** How many computers an invitation admits, and for how many minutes. */
public record InvitationLimits(int computers, int minutes) {
  public static final int MAX_COMPUTERS = 50;
  public static final InvitationLimits DEFAULT = new InvitationLimits(1, 24 * 60);

  public InvitationLimits {
    if (computers < 1 || computers > MAX_COMPUTERS || minutes < 1 || minutes > 7 * 24 * 60) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "An invitation is for 1 to 50 computers, and lasts 1 to 10080 minutes (7 days).");
    }
  }
}
