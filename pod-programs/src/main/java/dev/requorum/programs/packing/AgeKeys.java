package dev.requorum.programs.packing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import com.google.common.io.MoreFiles;
import dev.requorum.ports.task.Destination.MountedSecret;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;

/** Keys of age, from files as {@code age-keygen} writes them. No message quotes a secret key. */
public final class AgeKeys {
  /** The entry of a Secret with which new backups are encrypted. All other entries only decrypt. */
  public static final String CURRENT = "key.txt";

  private static final Pattern SECRET_KEY = Pattern.compile("AGE-SECRET-KEY-1[0-9A-Z]+");

  /** The secret keys by their public keys. */
  private final Map<String, String> keys;

  private AgeKeys(Map<String, String> keys) {
    this.keys = keys;
  }

  public static AgeKeys none() {
    return new AgeKeys(Map.of());
  }

  /**
   * The keys for a new backup.
   *
   * @throws BackupFailure if there is none
   */
  public static AgeKeys current(MountedSecret secret) throws IOException {
    AgeKeys found = in(List.of(Path.of(secret.directory(), CURRENT)));
    if (found.keys.isEmpty()) {
      throw new BackupFailure(
          "Secret %1$s does not exist, or has no valid key in %2$s. Make one with age-keygen -o %2$s, and put that file into the Secret"
              .formatted(secret.name(), CURRENT));
    }
    return found;
  }

  /** The same; none if no Secret is named. */
  public static AgeKeys currentIfAny(Optional<MountedSecret> secret) throws IOException {
    return secret.isPresent() ? current(secret.get()) : none();
  }

  /** All keys of those Secrets that exist. */
  public static AgeKeys all(List<MountedSecret> secrets) throws IOException {
    List<Path> files = new ArrayList<>();
    for (MountedSecret secret : secrets) {
      Path directory = Path.of(secret.directory());
      files.addAll(Files.isDirectory(directory) ? MoreFiles.listFiles(directory) : List.of());
    }
    return in(files);
  }

  private static AgeKeys in(List<Path> files) throws IOException {
    Map<String, String> keys = new TreeMap<>();
    for (Path file : files.stream().filter(Files::isRegularFile).toList()) {
      // Windows PowerShell saves text as UTF-16.
      String text = Files.readString(file, ISO_8859_1).replace("\0", "");
      SECRET_KEY
          .matcher(text)
          .results()
          .map(MatchResult::group)
          .forEach(key -> publicKeyOf(key).ifPresent(recipient -> keys.put(recipient, key)));
    }
    return new AgeKeys(keys);
  }

  /** Empty if the key is mistyped. That must not hide the others. */
  private static Optional<String> publicKeyOf(String key) {
    try {
      return Optional.of(
          new X25519KeyFactory()
              .translateKey(new SecretKeySpec(key.getBytes(ISO_8859_1), "X25519"))
              .toString());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Their public keys. */
  public List<String> recipients() {
    return List.copyOf(keys.keySet());
  }

  /** Each of the keys can decrypt the result. That is complete when the stream is closed. */
  OutputStream encrypting(OutputStream out) throws IOException {
    try {
      List<RecipientStanzaWriter> writers = new ArrayList<>();
      for (String recipient : keys.keySet()) {
        writers.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient));
      }
      return Channels.newOutputStream(
          new StandardEncryptingChannelFactory()
              .newEncryptingChannel(Channels.newChannel(out), writers));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot encrypt: " + e.getMessage(), e);
    }
  }

  /** Empty if none of the keys opens the header, which may also be damaged. */
  public Optional<InputStream> decrypting(InputStream in) {
    try {
      return Optional.of(opening(in));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** A file has a whole header, which was made for other keys. */
  public static final class NoKey extends IOException {
    private static final long serialVersionUID = 1L;

    NoKey() {
      super("no key opens it");
    }
  }

  /** Throws {@link NoKey}, or another {@link IOException} if the header is damaged. */
  InputStream opening(InputStream in) throws IOException {
    if (keys.isEmpty()) {
      throw new NoKey();
    }
    try {
      List<RecipientStanzaReader> readers = new ArrayList<>();
      for (String key : keys.values()) {
        readers.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key));
      }
      return Channels.newInputStream(
          new StandardDecryptingChannelFactory()
              .newDecryptingChannel(Channels.newChannel(in), readers));
    } catch (UnsupportedRecipientStanzaException e) {
      throw new NoKey();
    } catch (GeneralSecurityException | IllegalArgumentException | BufferUnderflowException e) {
      throw new IOException("it has no valid header of age", e);
    }
  }
}
