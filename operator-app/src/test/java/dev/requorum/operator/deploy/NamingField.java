package dev.requorum.operator.deploy;

import dev.requorum.resources.world.OperatorWorld;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A row of naming-fields.txt. */
record NamingField(String path, String manifest) {

  static List<NamingField> limited() {
    return OperatorWorld.read("operator-app/src/test/resources/naming-fields.txt")
        .replace("CLAIMS", "storageSpec: {volumeSizeRequest: 1Gi}")
        .replace("SIDECAR", "name: first, image: 'example.com/team-image:1'")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> List.of(line.split(" \\| ")))
        .map(cells -> new NamingField(cells.get(0), cells.get(1)))
        .toList();
  }

  /** What it names: a secret, account, issuer, image or claim. */
  String kind() {
    return Stream.of("secret", "account", "issuer", "image")
        .filter(path.toLowerCase(Locale.ROOT)::contains)
        .findFirst()
        .orElse("claim");
  }

  String naming(String name) {
    return manifest.replace("NAME", name);
  }

  @Override
  public String toString() {
    return path;
  }
}
