package io.trainyard.data.idx;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;

/**
 * An IDX file is invalid. The message says in one sentence which file, what is wrong, and where.
 */
public final class InvalidIdxFileException extends TrainyardException {
  /**
   * @param offset of the first invalid byte, in the unpacked file
   * @param fault completes the sentence "The ... file ...", such as "has an unknown type byte 0x7f"
   */
  public InvalidIdxFileException(IdxFileRole role, long offset, String fault) {
    this(
        role,
        offset,
        fault,
        CodedReason.of(ReasonCode.INVALID_IDX_FILE, role.codedValue(), offset, fault));
  }

  InvalidIdxFileException(IdxFileRole role, long offset, String fault, CodedReason reason) {
    super(
        Problem.of(
                ErrorCode.INVALID_DATASET,
                "The " + role.displayName() + " file " + fault + " (byte " + offset + ").",
                role.displayName().replace(' ', '-'),
                null)
            .withReason(reason),
        null);
  }
}
