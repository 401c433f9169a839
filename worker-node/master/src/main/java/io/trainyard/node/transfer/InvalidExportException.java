package io.trainyard.node.transfer;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import org.jspecify.annotations.Nullable;

/** The file is not an export, or it is damaged or forged. Nothing of it was stored. */
final class InvalidExportException extends TrainyardException {
  /**
   * @param fault a predicate whose subject is "The file"
   */
  InvalidExportException(String fault) {
    this(fault, null);
  }

  InvalidExportException(String fault, @Nullable Throwable cause) {
    super(ErrorCode.INVALID_EXPORT, "The file " + fault + ".", cause);
  }
}
