package io.trainyard.contract.team;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.List;

/** Why a person's request is refused, with the values of {@link CodedReason} in brackets. */
public enum Denial {
  /** A viewer tries to change something (person). */
  NEEDS_MEMBER,
  /** The route is for admins (person). */
  NEEDS_ADMIN,
  /** The route gives access to the services of the cluster. */
  NEEDS_LENDING,
  /** A member tries to change the work of another (its name, its owner). */
  NOT_OWNER,
  /** A member tries to move the label of another's model or predict token (label, its owner). */
  LABEL_OF_ANOTHER,
  /** A member's storage is full (person, megabytes that it would take, megabytes allowed). */
  STORAGE_LIMIT,
  /** The token of a person is unknown or revoked. */
  NOT_INVITED,
  /** The gateway has another certificate than the invitation names (address). */
  OTHER_CERTIFICATE,
  /** The gateway of a shared cluster does not answer (address). */
  HOST_AWAY,
  PERSON_NAME;

  public TrainyardException of(ErrorCode code, Object... values) {
    return TrainyardException.of(code, new CodedReason(name(), List.of(values)));
  }
}
