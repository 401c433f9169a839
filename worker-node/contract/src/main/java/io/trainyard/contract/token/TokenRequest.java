package io.trainyard.contract.token;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ModelLabel;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a predict token.
 *
 * @param name who or what uses the token; 1 to 80 characters
 * @param label the model label whose model the token may ask; null for all models
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenRequest(String name, @Nullable String label) {
  public static final int MAX_NAME_LENGTH = 80;

  public TokenRequest {
    name = name == null ? "" : name.strip();
    if (name.isEmpty()
        || name.length() > MAX_NAME_LENGTH
        || !name.codePoints().allMatch(Words::isPrintable)) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_REQUEST,
          "name",
          "The name of a token must be 1 to " + MAX_NAME_LENGTH + " printable characters.");
    }
    if (label != null) {
      ModelLabel.check(label);
    }
  }
}
