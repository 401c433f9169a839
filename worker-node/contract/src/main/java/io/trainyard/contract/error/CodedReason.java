package io.trainyard.contract.error;

import io.trainyard.contract.internal.text.Sentences;
import java.util.List;
import java.util.stream.Stream;

/**
 * A reason that clients can word in the language of their users.
 *
 * @param code the name of a {@link ReasonCode}. An imported run can have any code; if it is
 *     unknown, use the sentence beside it
 * @param values what the text contains, in the order that the code defines
 */
public record CodedReason(String code, List<Object> values) {
  public CodedReason {
    values = List.copyOf(values);
  }

  public static CodedReason of(ReasonCode code, Object... values) {
    return new CodedReason(code.name(), List.of(values));
  }

  /**
   * The text of a code of this version in English. The sentence that comes with a reason can be
   * more specific, so clients should show that one.
   *
   * @param details what only the English of REST names; they are numbered after the values
   */
  public String sentence(Object... details) {
    return Sentences.PLAIN.get(
        "reason." + code, Stream.concat(values.stream(), Stream.of(details)).toArray());
  }
}
