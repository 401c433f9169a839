package io.trainyard.faults;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.acceptance.TestCluster;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.CassandraBlobs;
import io.trainyard.store.cassandra.CassandraEmbeddings;
import io.trainyard.store.cassandra.session.CassandraLogin;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.CassandraSettings;
import io.trainyard.store.embedded.EmbeddedStores;
import io.trainyard.store.kafka.KafkaClients;
import io.trainyard.store.kafka.KafkaLog;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the journal and the blobs where they are stored, without asking a node. */
sealed interface StoreObserver extends AutoCloseable {
  JournalObserver journal();

  BlobStore blobs();

  @Override
  void close();

  record OfFiles(Stores stores, JournalObserver journal) implements StoreObserver {
    static OfFiles open(TestCluster embedded) {
      Path folder = new LocalClusterFolder(embedded.dataFolder()).embeddedStore();
      Stores stores = EmbeddedStores.open(folder, Clock.systemUTC(), new SimpleMeterRegistry());
      return new OfFiles(stores, new JournalObserver(stores.log()));
    }

    @Override
    public BlobStore blobs() {
      return stores.blobs();
    }

    @Override
    public void close() {
      journal.close();
      stores.close();
    }
  }

  record OfServices(KafkaLog log, JournalObserver journal, CassandraSession cassandra)
      implements StoreObserver {
    static OfServices open(TestCluster cluster) {
      ServiceLogin login = cluster.login();
      String brokers = String.join(",", cluster.services(ServiceKind.KAFKA));
      KafkaLog log =
          KafkaLog.open(
              new KafkaClients(brokers, "journal-observer", login.kafkaClient()),
              Optional.empty(),
              Duration.ofMinutes(1));
      List<InetSocketAddress> nodes =
          cluster.services(ServiceKind.CASSANDRA).stream()
              .map(address -> URI.create("cql://" + address))
              .map(uri -> new InetSocketAddress(uri.getHost(), uri.getPort()))
              .toList();
      CassandraSettings settings =
          new CassandraSettings(
              nodes,
              "dc1",
              nodes.size(),
              new CassandraLogin(login.user(), login.password()),
              false);
      return new OfServices(
          log,
          new JournalObserver(log),
          CassandraSession.open(settings, FaultTestCluster.TIMEOUT, new SimpleMeterRegistry()));
    }

    @Override
    public BlobStore blobs() {
      return new BlobStore(
          new CassandraBlobs(cassandra, Clock.systemUTC(), new SimpleMeterRegistry()),
          new CassandraEmbeddings(cassandra),
          Clock.systemUTC(),
          new SimpleMeterRegistry());
    }

    @Override
    public void close() {
      journal.close();
      log.close();
      cassandra.close();
    }
  }
}
