package io.trainyard.localcluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.CompanyProxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadsCheckTest {
  private final Map<String, String> environment =
      new HashMap<>(
          Map.of(
              "TRAINYARD_MNIST_MIRRORS",
              CompanyProxy.SITE + "/gone," + CompanyProxy.SITE + "/mnist/",
              "HF_ENDPOINT",
              CompanyProxy.SITE));

  @Test
  void leadsStepByStepToDownloadsThatWork(@TempDir Path folder) throws Exception {
    try (CompanyProxy proxy = new CompanyProxy(folder, "")) {
      proxy.files.put("/mnist/t10k-labels-idx1-ubyte.gz", new byte[1]);
      assertThat(examine().found()).startsWith("No proxy is set");

      environment.put("HTTPS_PROXY", "socks5://" + proxy.hostAndPort());
      assertThat(examine().found()).contains("HTTPS_PROXY is not an address");

      environment.put("HTTPS_PROXY", proxy.hostAndPort());
      assertThat(examine().remedy()).startsWith("export SSL_CERT_FILE=");

      environment.put("SSL_CERT_FILE", folder.resolve("keys.p12").toString());
      assertThat(examine().found())
          .contains("keys.p12, which is not a readable file of certificates");

      environment.put("SSL_CERT_FILE", proxy.authorityFile());
      assertThat(examine())
          .extracting(DoctorFinding::status, DoctorFinding::found)
          .containsExactly(
              CheckStatus.WARNING, "Cannot download encoders from mirror.test: it answered 404");

      proxy.files.put("/facebook/dinov2-small/resolve/main/model.safetensors", new byte[1]);
      assertThat(examine())
          .isEqualTo(DoctorFinding.ok("Network", "Downloads work: MNIST, encoders"));
    }
  }

  private DoctorFinding examine() throws InterruptedException {
    return new DownloadsCheck(environment, Optional.empty()).examine(false);
  }
}
