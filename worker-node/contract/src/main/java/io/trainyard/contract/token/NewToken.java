package io.trainyard.contract.token;

/**
 * A predict token that was just created.
 *
 * @param secret what programs send as the bearer token. The cluster keeps only its hash, so no
 *     other answer has it
 */
public record NewToken(TokenView token, String secret) {
  @Override
  public String toString() {
    return "NewToken[token=" + token + ", secret=hidden]";
  }
}
