package io.trainyard.contract.internal.text;

import io.trainyard.contract.error.CodedReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words the clauses that say how rows became series. */
public final class ReadingSentence {
  private ReadingSentence() {}

  public static String of(List<CodedReason> clauses, Sentences texts) {
    return clauses.stream()
        .flatMap(clause -> clause(clause, texts).stream())
        .collect(Collectors.joining("; ", "", "."));
  }

  private static Optional<String> clause(CodedReason clause, Sentences texts) {
    List<Object> values = clause.values();
    String key = "reading." + clause.code();
    return switch (clause.code()) {
      case "SUM", "MEAN", "COUNT", "LAST", "VALUE" ->
          texts
              .find("reading.each." + values.get(1))
              .flatMap(each -> texts.find(key, values.get(0), each));
      case "CLOSED_DAYS" -> texts.find(key, days(values, texts));
      default -> texts.find(key, values.toArray());
    };
  }

  private static String days(List<Object> numbers, Sentences texts) {
    List<String> days = numbers.stream().map(day -> texts.get("reading.day", day)).toList();
    int last = days.size() - 1;
    return last == 0
        ? days.get(0)
        : texts.get("reading.and", String.join(", ", days.subList(0, last)), days.get(last));
  }
}
