package io.trainyard.node.choice;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.ModelChoice;
import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences that explain a choice. {@link ReasonCode} says which values each one takes. */
enum ChoiceSentence {
  CHOSE_PHOTO_ENCODER(
      ReasonCode.CHOSE_PHOTO_ENCODER,
      "Chose the pretrained encoder {0} with a small MLP, because it learns pictures from few examples."),
  CHOSE_FAST_ENCODER(
      ReasonCode.CHOSE_FAST_ENCODER,
      "Chose the fast pretrained encoder {0} with a small MLP, because the more accurate {1} would take about {2} minutes."),
  CHOSE_TEXT_ENCODER(
      ReasonCode.CHOSE_TEXT_ENCODER,
      "Chose the pretrained encoder {0} with a small MLP, because the dataset has {1,choice,0#texts that are not in English|1#English texts}."),
  CHOSE_STORED_ENCODER(
      ReasonCode.CHOSE_STORED_ENCODER,
      "Chose the pretrained encoder {0} with a small MLP, because the weights of {1} cannot be fetched."),
  CHOSE_GIVEN_ENCODER(ReasonCode.CHOSE_GIVEN_ENCODER, "Chose a small MLP for the encoder {0}."),
  CHOSE_FOR_DRAWINGS(
      ReasonCode.CHOSE_FOR_DRAWINGS,
      "Chose the {0}, because drawings are learned best from scratch."),
  CHOSE_FOR_PLAIN_PICTURES(
      ReasonCode.CHOSE_FOR_PLAIN_PICTURES,
      "Chose the {0}, because there are enough of these tiny or grey pictures to learn from scratch."),
  CHOSE_FOR_SETTING(
      ReasonCode.CHOSE_FOR_SETTING,
      "Chose the {0} from scratch, because the setting \"{1}\" rules out a pretrained encoder."),
  CHOSE_FOR_TABLE(ReasonCode.CHOSE_FOR_TABLE, "Chose the {0}, because the dataset is a table."),
  CHOSE_FOR_RECORDINGS(
      ReasonCode.CHOSE_FOR_RECORDINGS,
      "Chose fixed random convolutions with a small MLP, because they learn recordings from few examples."),
  CHOSE_FOR_OTHER_ITEMS(
      ReasonCode.CHOSE_FOR_OTHER_ITEMS,
      "Chose the {0}, because no pretrained encoder suits these items."),
  CHOSE_WITHOUT_WEIGHTS(
      ReasonCode.CHOSE_WITHOUT_WEIGHTS,
      "Chose the {0} from scratch, which is less accurate than a pretrained encoder. {1}"),
  TRAINS_FOLDS(
      ReasonCode.TRAINS_FOLDS,
      "It trains {0} folds and averages them, because the dataset is small."),
  ENCODING_SECONDS(
      ReasonCode.ENCODING_SECONDS, "Encoding {0} items takes about {1} s the first time."),
  ENCODING_MINUTES(
      ReasonCode.ENCODING_MINUTES, "Encoding {0} items takes about {1} minutes the first time."),
  PICTURES_SMALL_FOR_ENCODER(
      ReasonCode.PICTURES_SMALL_FOR_ENCODER,
      "The stored pictures have only {0} x {1} pixels; if the originals are larger, add them again for a better model."),
  CNN_MAY_BE_BETTER(
      ReasonCode.CNN_MAY_BE_BETTER,
      "If they are drawings or scans, `trainyard train cnn` may be better.");

  private final ReasonCode code;
  private final String pattern;

  ChoiceSentence(ReasonCode code, String pattern) {
    this.code = code;
    this.pattern = pattern;
  }

  /** A sentence with its values, in English and as a code. */
  record Filled(String text, CodedReason coded) {}

  /** The sentence with a code that explains a choice. */
  static ChoiceSentence of(ReasonCode code) {
    return valueOf(code.name());
  }

  Filled with(Object... values) {
    return new Filled(
        new MessageFormat(pattern, Locale.US).format(values), CodedReason.of(code, values));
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
