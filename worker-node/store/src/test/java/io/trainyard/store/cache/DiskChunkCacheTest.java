package io.trainyard.store.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskChunkCacheTest {
  @TempDir Path folder;

  @Test
  void fetchesAChunkOnceAndSendsNoneBack() {
    Far far = new Far();
    assertThat(at(1, far).get("a")).contains(new byte[] {'a'});
    at(2, far).put("b", new byte[] {7}).join();

    assertThat(at(3, far).get("a")).contains(new byte[] {'a'});
    assertThat(at(4, far).get("b")).contains(new byte[] {7});
    assertThat(far.requests).containsExactly("a");
  }

  @Test
  void dropsTheLeastRecentlyUsedAndTheDamaged() {
    Far far = new Far();
    List<String> reads = List.of("a", "b", "a", "c", "a", "b");
    for (int second = 0; second < reads.size(); second++) {
      assertThat(at(second, far).get(reads.get(second))).isPresent();
    }
    at(8, far).evict("a").join();

    assertThat(at(9, far).get("a")).isPresent();
    assertThat(far.requests).containsExactly("a", "b", "c", "b", "evict a", "a");
  }

  @Test
  void worksWithoutAFolder() throws IOException {
    Files.createFile(folder.resolve("chunks"));

    assertThat(at(1, new Far()).get("a")).isPresent();
  }

  private DiskChunkCache at(int second, Far far) {
    return new DiskChunkCache(
        far,
        folder.resolve("chunks"),
        2,
        Clock.fixed(Instant.ofEpochSecond(1_000 + second), java.time.ZoneOffset.UTC));
  }

  private static final class Far implements ChunkCache {
    final List<String> requests = new ArrayList<>();

    @Override
    public Optional<byte[]> get(String id) {
      requests.add(id);
      return Optional.of(id.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public CompletableFuture<Boolean> put(String id, byte[] bytes) {
      return CompletableFuture.completedFuture(requests.add("put " + id));
    }

    @Override
    public CompletableFuture<Boolean> evict(String id) {
      return CompletableFuture.completedFuture(requests.add("evict " + id));
    }

    @Override
    public Optional<Set<String>> findCached(Collection<String> ids) {
      return Optional.empty();
    }

    @Override
    public String describeReads(long hits, long misses) {
      return "";
    }
  }
}
