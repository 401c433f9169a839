package io.trainyard.node.service;

import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenList;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import java.util.Optional;

/** The predict tokens of the cluster. Failures are TrainyardExceptions. */
public interface Tokens {
  /** The beginning of each secret, by which workers and scanners for leaked secrets know it. */
  String PREFIX = "typ_";

  /** Creates a token. Blocking. */
  NewToken create(TokenRequest request);

  /** Lists the tokens. Blocking. */
  TokenList list();

  /** Revokes the token with this id or name. Blocking. */
  void revoke(String token);

  /** Returns the token with this secret, unless it is revoked. Does not block. */
  Optional<TokenView> withSecret(String secret);
}
