package dev.requorum.fabric8.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The endpoint of a bucket")
@Tag("unit")
class BucketEndpointsTest {

  @ParameterizedTest
  @CsvSource({
    "'',",
    "minio.example.com:9000, https://minio.example.com:9000",
    "httpd.example.com, https://httpd.example.com",
    "http://minio:9000/, http://minio:9000",
    "https://gateway.example.com/storage/s3, https://gateway.example.com/storage/s3"
  })
  @DisplayName("uses TLS unless it says otherwise, and keeps its path")
  void url(String given, String url) {
    assertThat(BucketEndpoints.url(given).orElse(null)).isEqualTo(url);
  }

  @ParameterizedTest(name = "{0} at {1}: {2}")
  @CsvSource({
    "backups, '', false",
    "backups, https://s3.example.com, false",
    "backups, https://10.0.0.1.example.com, false",
    "etcd.example.com, '', true",
    "backups, 10.0.0.1, true",
    "backups, http://10.0.0.1:9000/s3, true",
    "backups, http://[fd00::1]:9000, true"
  })
  @DisplayName("is followed by the bucket if no host name can begin with it")
  void pathStyle(String bucket, String endpoint, boolean needed) {
    assertThat(BucketEndpoints.needsPathStyle(bucket, BucketEndpoints.url(endpoint)))
        .isEqualTo(needed);
  }
}
