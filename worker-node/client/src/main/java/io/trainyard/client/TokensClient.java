package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenList;
import io.trainyard.contract.token.TokenRequest;

/**
 * Requests about predict tokens. A client that is configured with such a token can call only {@code
 * predict}, {@code predictions}, {@code predictPictures}, {@code predictTable} and {@code inputs}
 * of {@link ModelsClient}. Blocking; thread-safe; failures are TrainyardExceptions.
 */
public final class TokensClient {
  private final Calls calls;

  TokensClient(Calls calls) {
    this.calls = calls;
  }

  /** Creates a token. Only this answer has its secret. */
  public NewToken create(TokenRequest request) {
    return calls.json(Call.of(Route.TOKEN_CREATE).json(request), NewToken.class);
  }

  public TokenList list() {
    return calls.json(Call.of(Route.TOKENS), TokenList.class);
  }

  /** Revokes the token with this id or name for good. */
  public void revoke(String token) {
    calls.done(Call.of(Route.TOKEN_REVOKE, token));
  }
}
