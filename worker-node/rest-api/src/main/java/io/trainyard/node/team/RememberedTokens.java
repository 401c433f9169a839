package io.trainyard.node.team;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.token.TokenView;
import io.trainyard.store.table.TokenStore;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Map;

/**
 * The table of tokens, with a file for each row and each revocation in the home. A restore or a
 * recovery puts an older table back but leaves these files, so the first read repeats the later
 * revocations. Blocking and thread-safe.
 */
public final class RememberedTokens implements TokenStore {
  private static final String ROW = ".json";
  private static final String REVOKED = ".revoked";

  private final TokenStore table;
  private final Path folder;
  private final Path restoreMark;
  private boolean reconciled;

  public RememberedTokens(TokenStore table, Path home) {
    this.table = table;
    this.folder = home.resolve("token-history");
    this.restoreMark = home.resolve("restored");
  }

  @Override
  public void add(String hash, TokenView token) {
    remember(hash + ROW, Json.bytes(token));
    table.add(hash, token);
  }

  @Override
  public void revoke(String hash) {
    table.revoke(hash);
    remember(hash + REVOKED, new byte[0]);
  }

  @Override
  public Content read() {
    reconcileOnce();
    return table.read();
  }

  private synchronized void reconcileOnce() {
    if (reconciled) {
      return;
    }
    Content stored = table.read();
    stored.revoked().forEach(hash -> remember(hash + REVOKED, new byte[0]));
    for (Map.Entry<String, TokenView> row : stored.valid().entrySet()) {
      reconcile(row.getKey(), row.getValue());
    }
    reconciled = true;
  }

  private void reconcile(String hash, TokenView row) {
    if (!remembers(hash + REVOKED) && !isFromAnotherHome(hash, row)) {
      remember(hash + ROW, Json.bytes(row));
      return;
    }
    if (People.isPerson(row)) {
      addCurrentRole(row.name());
    }
    revoke(hash);
  }

  /** Nobody here knows whether such a token was revoked. A person alone gives no access. */
  private boolean isFromAnotherHome(String hash, TokenView row) {
    // This time is 0 without the file.
    Instant restored = Instant.ofEpochMilli(restoreMark.toFile().lastModified());
    return !People.isPerson(row) && !remembers(hash + ROW) && row.createdAt().isBefore(restored);
  }

  /** A change of a person has replaced their row. A removal has left none. */
  private void addCurrentRole(String person) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + ROW)) {
      for (Path file : files) {
        String hash = file.getFileName().toString().replace(ROW, "");
        TokenView row = Json.read(Files.readAllBytes(file), TokenView.class);
        if (People.isPerson(row) && row.name().equals(person) && !remembers(hash + REVOKED)) {
          table.add(hash, row);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean remembers(String name) {
    return Files.exists(folder.resolve(name));
  }

  private void remember(String name, byte[] content) {
    if (remembers(name)) {
      return;
    }
    try {
      Path part = Files.createTempFile(Files.createDirectories(folder), null, null);
      PatientFiles.move(
          Files.write(part, content), folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
