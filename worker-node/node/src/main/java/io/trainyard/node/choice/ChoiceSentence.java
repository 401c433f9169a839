package io.trainyard.node.choice;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.ModelChoice;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences that explain a choice. The {@link ReasonCode} of the same name has the values. */
enum ChoiceSentence {
  CHOSE_PHOTO_ENCODER,
  CHOSE_FAST_ENCODER,
  CHOSE_TEXT_ENCODER,
  CHOSE_STORED_ENCODER,
  CHOSE_GIVEN_ENCODER,
  CHOSE_FOR_DRAWINGS,
  CHOSE_FOR_PLAIN_PICTURES,
  CHOSE_FOR_SETTING,
  CHOSE_FOR_TABLE,
  CHOSE_FOR_RECORDINGS,
  CHOSE_FOR_OTHER_ITEMS,
  CHOSE_WITHOUT_WEIGHTS,
  TRAINS_FOLDS,
  ENCODING_SECONDS,
  ENCODING_MINUTES,
  PICTURES_SMALL_FOR_ENCODER,
  CNN_MAY_BE_BETTER;

  /** A sentence with its values, in English and as a code. */
  record Filled(String text, CodedReason coded) {}

  /** The sentence with a code that explains a choice. */
  static ChoiceSentence of(ReasonCode code) {
    return valueOf(code.name());
  }

  Filled with(Object... values) {
    CodedReason coded = CodedReason.of(ReasonCode.valueOf(name()), values);
    return new Filled(coded.sentence(), coded);
  }

  static ModelChoice append(ModelChoice choice, Filled sentence) {
    return new ModelChoice(
        choice.reason() + " " + sentence.text(),
        Stream.concat(choice.codedReasons().stream(), Stream.of(sentence.coded())).toList());
  }

  static ModelChoice join(List<Filled> sentences) {
    return new ModelChoice(
        sentences.stream().map(Filled::text).collect(Collectors.joining(" ")),
        sentences.stream().map(Filled::coded).toList());
  }
}
