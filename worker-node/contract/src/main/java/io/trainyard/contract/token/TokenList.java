package io.trainyard.contract.token;

import java.util.List;

/** The predict tokens that are not revoked, newest first. */
public record TokenList(List<TokenView> tokens) {
  public TokenList {
    tokens = List.copyOf(tokens);
  }
}
