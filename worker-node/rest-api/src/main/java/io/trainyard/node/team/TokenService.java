package io.trainyard.node.team;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.token.NewToken;
import io.trainyard.contract.token.TokenList;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.contract.token.TokenView;
import io.trainyard.node.service.Tokens;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Creates, checks and revokes predict tokens. Thread-safe. */
public record TokenService(TokenRows rows) implements Tokens {
  static final int MAX_TOKENS = 1000;

  @Override
  public synchronized NewToken create(TokenRequest request) {
    checkRoom(request.name());
    return rows.add(PREFIX, request.name(), request.label(), null);
  }

  private void checkRoom(String name) {
    List<TokenView> tokens = list().tokens();
    if (tokens.stream().anyMatch(token -> token.name().equals(name))) {
      throw TrainyardException.ofField(
          ErrorCode.NAME_TAKEN,
          "name",
          "A token is already called \"" + name + "\"; revoke it or choose another name.");
    }
    if (tokens.size() >= MAX_TOKENS) {
      throw new TrainyardException(
          ErrorCode.INVALID_REQUEST,
          "A cluster has at most " + MAX_TOKENS + " tokens; revoke one first.");
    }
  }

  @Override
  public TokenList list() {
    rows.load();
    return new TokenList(
        rows.all()
            .filter(row -> row.grant() == null)
            .sorted(Comparator.comparing(TokenView::createdAt).reversed())
            .toList());
  }

  @Override
  public void revoke(String token) {
    rows.load();
    // Two masters can have given one name at the same moment.
    if (!rows.revoke(row -> row.id().equals(token) && !People.isPerson(row))
        && !rows.revoke(row -> row.name().equals(token) && row.grant() == null)) {
      throw new TrainyardException(
          ErrorCode.TOKEN_NOT_FOUND,
          "No token has this id or name; `trainyard token list` shows them.");
    }
  }

  @Override
  public Optional<TokenView> withSecret(String secret) {
    return rows.withSecret(secret);
  }
}
