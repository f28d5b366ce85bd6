package dev.requorum.programs.fetch;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Packs files as streams, as programs in Go do: no header says how large the content is. */
final class Packing {

  record Entry(String name, byte[] content) {}

  private Packing() {}

  static byte[] gzip(byte[] content) throws IOException {
    var file = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(file)) {
      out.write(content);
    }
    return file.toByteArray();
  }

  static byte[] zstd(byte[] content) throws IOException {
    var file = new ByteArrayOutputStream();
    try (OutputStream out = new ZstdOutputStreamNoFinalizer(file).setChecksum(true)) {
      out.write(content);
    }
    return file.toByteArray();
  }

  static byte[] zip(Entry... entries) throws IOException {
    var file = new ByteArrayOutputStream();
    try (var out = new ZipOutputStream(file)) {
      for (Entry entry : entries) {
        out.putNextEntry(new ZipEntry(entry.name()));
        out.write(entry.content());
      }
    }
    return file.toByteArray();
  }

  /** As zip packs its standard input: with the sizes of zip64, however small it is. */
  static byte[] zipOfPipe(byte[] content) throws IOException {
    var file = new ByteArrayOutputStream();
    try (var out = new ZipArchiveOutputStream(file)) {
      out.setUseZip64(Zip64Mode.Always);
      out.putArchiveEntry(new ZipArchiveEntry("-"));
      out.write(content);
      out.closeArchiveEntry();
    }
    return file.toByteArray();
  }

  /** With the padding of GNU tar. */
  static byte[] tar(Entry... entries) throws IOException {
    var file = new ByteArrayOutputStream();
    try (var out = new TarArchiveOutputStream(file, 10_240)) {
      for (Entry entry : entries) {
        var header = new TarArchiveEntry(entry.name());
        header.setSize(entry.content().length);
        out.putArchiveEntry(header);
        out.write(entry.content());
        out.closeArchiveEntry();
      }
    }
    return file.toByteArray();
  }
}
