package io.trainyard.node.http.security;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.node.team.Caller;
import io.trainyard.node.team.People;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the token of a person. Event loop only.
 *
 * @param people null on a worker, which forwards such requests to a master
 */
record PersonCheck(@Nullable People people) {

  /** Returns empty unless the request has one token, which looks like that of a person. */
  static Optional<String> secretOf(HttpServerRequest request) {
    return TokenCheck.bearerToken(request).filter(secret -> secret.startsWith(Person.TOKEN_PREFIX));
  }

  /** Returns the caller, or empty on a worker; throws UNAUTHORIZED. */
  Optional<Caller> check(HttpServerRequest request) {
    return people == null
        ? Optional.empty()
        : Optional.of(
            secretOf(request).flatMap(people::withSecret).orElseThrow(() -> refused(request)));
  }

  static TrainyardException refused(HttpServerRequest request) {
    TokenCheck.challenge(request);
    return Denial.NOT_INVITED.of(ErrorCode.UNAUTHORIZED);
  }
}
