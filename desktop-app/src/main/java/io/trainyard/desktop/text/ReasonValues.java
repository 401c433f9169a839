package io.trainyard.desktop.text;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.label.BoxRefusal;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Prepares the values of reasons for the texts, which users read. */
record ReasonValues(Translations texts) {
  /** The reasons whose first value is the key of a hyperparameter. */
  private static final Set<String> ABOUT_SETTINGS =
      names(
          ReasonCode.SETTING_NOT_ALLOWED,
          ReasonCode.SETTING_NEEDS_VALIDATION,
          ReasonCode.SETTING_NEEDS_PICTURES,
          ReasonCode.SETTING_NEEDS_CLASSES,
          ReasonCode.SETTING_NEEDS_BOXES,
          ReasonCode.SETTING_NOT_WITH_TAGS,
          ReasonCode.SETTING_NOT_WITH_ENCODER,
          ReasonCode.SETTING_NEEDS_VALUES,
          ReasonCode.SETTING_WITHOUT_RANGE,
          ReasonCode.SETTING_RANGE_REVERSED);

  /** The reasons whose last value is an import note in English. */
  private static final Set<String> WITH_NOTE =
      Set.of(
          ReasonCode.FAULTY_ITEMS.name(),
          ReasonCode.INVALID_PICTURE.name(),
          BoxRefusal.FAULTY.code());

  private static Set<String> names(ReasonCode... codes) {
    return Arrays.stream(codes).map(ReasonCode::name).collect(Collectors.toUnmodifiableSet());
  }

  Object[] of(CodedReason reason) {
    List<Object> values = new ArrayList<>(reason.values());
    values.replaceAll(ReasonValues::shortened);
    if (!values.isEmpty() && ABOUT_SETTINGS.contains(reason.code())) {
      HyperparameterCatalog.find(values.get(0).toString())
          .ifPresent(definition -> name(definition, values));
    } else if (!values.isEmpty() && WITH_NOTE.contains(reason.code())) {
      int last = values.size() - 1;
      values.set(last, texts.importNotes().ofFault(values.get(last).toString()));
    } else if (values.size() >= 2 && reason.code().equals(ReasonCode.DIVERGED.name())) {
      values.set(0, loss(values.get(0).toString()));
      if (values.size() == 2) {
        // No network was kept; the text needs a number to choose its remedy.
        values.add(0);
      }
    }
    return values.toArray();
  }

  /** A loss arrives as a text with all its digits, or as a word such as NaN. */
  private String loss(String text) {
    return text.matches("\\d+\\.\\d+(E\\d)?")
        ? texts.formats().loss(Double.parseDouble(text))
        : text;
  }

  /** Replaces the key by the name, and adds the allowed values. */
  private void name(HyperparameterDefinition<?> hyperparameter, List<Object> values) {
    HyperparameterTexts words = new HyperparameterTexts(texts);
    values.set(0, words.label(hyperparameter));
    values.add(words.allowed(hyperparameter.type()));
  }

  /** Shortens the id of a dataset without a name. */
  private static Object shortened(Object value) {
    return value instanceof String text ? DatasetNames.NONE.of(text, null) : value;
  }
}
