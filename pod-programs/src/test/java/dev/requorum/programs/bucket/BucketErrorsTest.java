package dev.requorum.programs.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.task.Destination;
import java.util.Map;
import org.apache.opendal.OpenDALException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A failed request")
@Tag("unit")
class BucketErrorsTest {

  private static final Destination BUCKET =
      new Destination(
          "bucket etcd-backups", "the key in Secret s3", "s3", Map.of("region", "eu-central-1"));
  private static final Destination CLAIM = new Destination("claim backups", "", "fs", Map.of());

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PermissionDenied | SignatureDoesNotMatch | The request signature we calculated does not match. | the bucket etcd-backups refused the key in Secret s3 (SignatureDoesNotMatch)
          PermissionDenied | InvalidAccessKeyId | The AWS Access Key Id you provided does not exist in our records. | the bucket etcd-backups refused the key in Secret s3 (InvalidAccessKeyId)
          NotFound | XAdminUserNotFound | No user exists with the provided access key ID. | the bucket etcd-backups refused the key in Secret s3 (No user exists with the provided access key ID.)
          PermissionDenied | AccessDenied | Forbidden: Invalid signature | the bucket etcd-backups refused the key in Secret s3 (Forbidden: Invalid signature)
          Unexpected | AuthorizationHeaderMalformed | the region \\"eu-central-1\\" is wrong; expecting \\"us-east-1\\" | the bucket etcd-backups is not in region eu-central-1: set s3.region to us-east-1
          Unexpected | AuthorizationHeaderMalformed | Authorization header malformed, unexpected scope: 20261224/eu-central-1/s3/aws4_request | the bucket etcd-backups is not in region eu-central-1: set s3.region
          ConfigInvalid | NoSuchBucket | The specified bucket does not exist. | there is no bucket etcd-backups at http://127.0.0.1:7070. Create it, or correct its name
          Unexpected | InsufficientStorage | No space left on device. | the bucket etcd-backups is full (InsufficientStorage). Enlarge it, or delete old files
          PermissionDenied | AccessDenied | Forbidden: Bucket size quota is reached | the bucket etcd-backups is full (Forbidden: Bucket size quota is reached). Enlarge it, or delete old files
          Unexpected | InternalError | We encountered an internal error. | cannot read demo.db in the bucket etcd-backups at http://127.0.0.1:7070: InternalError
          """)
  @DisplayName("is explained by the answer of S3")
  void answered(String kind, String code, String message, String words) {
    String said =
        """
                %s (persistent) at list => S3Error { code: "%s", message: "%s", resource: "", request_id: "K765HL5XUFT0KGQU" }

                Context:
                   uri: http://127.0.0.1:7070/etcd-backups?list-type=2&prefix=ns%%2F
                   response: Parts { status: 403, version: HTTP/1.1, headers: {"server": "VERSITYGW"} }
                   service: s3
                """;
    assertThat(words(BUCKET, said.formatted(kind, code, message))).isEqualTo(words);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tcp connect error: Connection refused (os error 111) | cannot be reached at https://s3.example.com: Connection refused. Check s3.endpoint, the proxy and network policies
          dns error: failed to lookup address information: Name or service not known | cannot be reached at https://s3.example.com: Name or service not known. Check s3.endpoint
          tunnel error: unsuccessful | cannot be reached at https://s3.example.com: tunnel error: unsuccessful. Check s3.endpoint, the proxy and network policies
          invalid peer certificate: UnknownIssuer | at https://s3.example.com has a certificate that is not trusted (UnknownIssuer). If its CA is not a public one, set s3.caSecret
          invalid peer certificate: Other(OtherError(CaUsedAsEndEntity)) | at https://s3.example.com has a certificate that is not trusted (CaUsedAsEndEntity). If its CA is not a public one, set s3.caSecret
          """)
  @DisplayName("is explained if there was no answer")
  void unsent(String cause, String words) {
    String said =
        """
                Unexpected (persistent) at list => send http request

                Context:
                   url: https://s3.example.com/etcd-backups?list-type=2&prefix=ns%%2F
                   called: http_util::Client::send
                   service: s3

                Source:
                   error sending request for url (https://s3.example.com/etcd-backups?list-type=2&prefix=ns%%2F): client error (Connect): %s

                Backtrace:
                   0: <unknown>
                """;
    assertThat(words(BUCKET, said.formatted(cause))).isEqualTo("the bucket etcd-backups " + words);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the bucket etcd-backups cannot be reached at http://127.0.0.1:7070. Check s3.endpoint, the proxy and network policies \
            | Unexpected (permanent) at  => Unexpected (persistent) at read, context: { url: http://127.0.0.1:7070/etcd-backups/big, called: http_util::Client::send, range: 5- } => send http request, source: error sending request for url (http://127.0.0.1:7070/etcd-backups/big)
          the bucket etcd-backups needs credentials, and there are none: check the key in Secret s3 \
            | PermissionDenied (persistent) at list => no valid credential found and anonymous access is not allowed
          cannot read demo.db in the bucket etcd-backups at http://127.0.0.1:9001: it answered with HTTP status 404. Check s3.endpoint \
            | 'NotFound (persistent) at list => <!DOCTYPE HTML>\n\nContext:\n uri: http://127.0.0.1:9001/etcd-backups\n response: Parts { status: 404 }'
          the claim backups is full (No space left on device). Enlarge it, or delete old files \
            | 'Unexpected (persistent) at write => no storage space\n\nSource:\n No space left on device (os error 28)'
          cannot read demo.db in the claim backups: Permission denied \
            | 'PermissionDenied (persistent) at write => permission denied\n\nSource:\n Permission denied (os error 13)'
          """)
  @DisplayName("is explained in a download, without keys, for other servers, and for volumes")
  void others(String words, String said) {
    assertThat(words(words.contains("claim") ? CLAIM : BUCKET, said)).isEqualTo(words);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http://minio:9000 | error sending request for url (x): dns error: failed to lookup address information: Name or service not known \
            | Check s3.endpoint, or set s3.forcePathStyle
          https://minio.example.com | error sending request for url (x): invalid peer certificate: certificate not valid for name "backups.minio.example.com" \
            | has a certificate for another name. Check s3.endpoint, or set s3.forcePathStyle
          https://minio.example.com | NotFound (persistent) at write => S3Error { code: "NoSuchBucket" } \
            | Create it, or correct its name, or set s3.forcePathStyle
          https://backups.example.com | error sending request for url (x): dns error: failed to lookup address information: Name or service not known \
            | s3.endpoint must not begin with the name of the bucket, unless the rest is the server
          """)
  @DisplayName("names the field if the bucket is looked for in the host name")
  void bucketInHost(String endpoint, String said, String advice) {
    var options =
        Map.of("bucket", "backups", "endpoint", endpoint, "enable_virtual_host_style", "true");

    assertThat(words(BUCKET.withOptions(options), said)).endsWith(advice);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          error sending request for url (https://sts.example.com/?WebIdentityToken=secret): client error (Connect) | https://sts.example.com cannot be reached
          request to AWS STS Services failed: <Error><Message>Not authorized</Message></Error> | Not authorized
          No such file or directory (os error 2) | No such file or directory
          """)
  @DisplayName("blames neither the bucket nor the file if there is no token, and quotes none")
  void noToken(String cause, String why) {
    String said =
        "Unexpected (persistent) at read => loading credential to sign http request\n\nSource:\n   "
            + cause;

    assertThat(words(BUCKET, said)).isEqualTo("there is no token for the key in Secret s3: " + why);
    assertThat(BucketErrors.isMissingFile(new OpenDALException("Unexpected", said))).isFalse();
  }

  @Test
  @DisplayName("is never longer than a condition's message")
  void isShort() {
    assertThat(words(BUCKET, "Unexpected () at => " + "long ".repeat(100))).hasSize(250);
  }

  private static String words(Destination destination, String said) {
    return new BucketErrors(destination)
        .inWords("read demo.db", new OpenDALException("Unexpected", said));
  }
}
