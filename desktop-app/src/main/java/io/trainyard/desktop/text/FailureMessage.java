package io.trainyard.desktop.text;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.NothingChangedException;
import io.trainyard.localcluster.script.NotSentException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Locale;
import java.util.Optional;

/**
 * An exception, explained to users.
 *
 * @param happened what went wrong
 * @param means the consequences for runs, and what to do
 * @param details error code and stack trace
 */
public record FailureMessage(String happened, String means, String details) {

  public static FailureMessage of(Translations texts, Throwable failure) {
    if (failure instanceof TrainyardException known) {
      return new FailureMessage(
          happened(texts, known.problem()), meaning(texts, known.code()), trace(failure));
    }
    if (failure instanceof NothingChangedException refusal) {
      return new FailureMessage(refusal.reason(), texts.get("failure.user"), trace(failure));
    }
    if (failure instanceof NotSentException refusal) {
      String key = "script.notSent." + refusal.why().name().toLowerCase(Locale.ROOT);
      return new FailureMessage(
          texts.get(key, refusal.subject()), texts.get("failure.user"), trace(failure));
    }
    String sentence = String.valueOf(failure.getMessage());
    if (failure instanceof LocalClusterException) {
      return new FailureMessage(
          sentence.split("\n", 2)[0], texts.get("failure.box"), trace(failure));
    }
    return new FailureMessage(
        failure.getClass().getSimpleName() + ": " + sentence,
        texts.get("failure.unknown"),
        trace(failure));
  }

  /**
   * What went wrong, in the language of the window. Rare problems have only an English detail. In
   * other languages, their meaning in general comes first.
   */
  public static String happened(Translations texts, Problem problem) {
    return Optional.ofNullable(problem.codedReason())
        .flatMap(reason -> ReasonTexts.text(texts, reason))
        .orElseGet(() -> withDetail(texts, problem));
  }

  private static String withDetail(Translations texts, Problem problem) {
    String general = texts.sentences().get("error." + problem.code());
    return texts.get("failure.happened", general, problem.detail());
  }

  private static String meaning(Translations texts, ErrorCode code) {
    return switch (code) {
      case MASTER_UNAVAILABLE, NOT_READY -> texts.get("failure.master");
      case KAFKA_UNAVAILABLE -> texts.get("failure.kafka");
      case CASSANDRA_UNAVAILABLE -> texts.get("failure.cassandra");
      case REDIS_UNAVAILABLE -> texts.get("failure.redis");
      case FORBIDDEN -> texts.get("failure.role");
      case UNAUTHORIZED -> texts.get("failure.token");
      case OUTCOME_UNKNOWN -> texts.get("failure.outcome");
      default -> texts.of("failure.", code.type());
    };
  }

  private static String trace(Throwable failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text, true));
    return text.toString();
  }
}
