#!/usr/bin/env bash
# Lays out all files of the operator's image, the same for every way of building it: a Java runtime of just the modules that the
# jars need, with an archive of the classes that the operator loads, the shared libraries that it needs, the few files in /etc that
# the C library wants, and the jars. There is no shell in it, and nothing that the operator may write to.
#
#   root.sh OUT JAR    OUT is replaced. JAR is the operator's, with its libraries in lib beside it
#
# $JAVA_HOME, or the javac on the PATH, names the JDK (17 or newer) whose runtime it is. For this machine's architecture, unless
# $ARM64_ROOT names a directory with Debian's JDK and C library for arm64 and with QEMU, as scripts/release unpacks them.
set -euo pipefail

say() { printf 'image: %s\n' "$*"; }
die() {
  printf 'image: %s\n' "$*" >&2
  exit 1
}

[ $# = 2 ] || die "usage: root.sh OUT JAR"
out=$1
jar=$(realpath "$2")
here=$(cd "$(dirname "$0")" && pwd)
options=$here/../../operator-app/src/main/image/jvm.options
[ "$(uname -s)" = Linux ] || die "this needs Linux: the image holds this machine's runtime"
javac=${JAVA_HOME:+$JAVA_HOME/bin/javac}
javac=$(command -v "${javac:-javac}") || die "there is no JDK: set JAVA_HOME to one (17 or newer)"
jdk=$(dirname "$(dirname "$(readlink -f "$javac")")")
for tool in jlink java jar keytool; do
  [ -x "$jdk/bin/$tool" ] || die "$jdk is no whole JDK: bin/$tool is missing"
done
[ -d "$jdk/jmods" ] || "$jdk/bin/jlink" --help | grep -q 'linking from run-time image enabled' \
  || die "$jdk has no jmods: install those (Fedora, RHEL: java-17-openjdk-jmods), or another JDK"
command -v ldd >/dev/null || die "'ldd' is missing: install the C library's tools (Debian: libc-bin)"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
system=${ARM64_ROOT:-}
emulator=() jmods=() ldd=(ldd)
if [ -n "$system" ]; then
  qemu=$system/usr/bin/qemu-aarch64-static
  # With the libraries of the image, to see that they are enough. Newer processors take longer to emulate.
  emulator=("$qemu" -cpu cortex-a72 -L "$(realpath -m "$out")")
  jmods=(--module-path "$system/usr/lib/jvm/java-17-openjdk-arm64/jmods")
  ldd=("$qemu" -L "$system" -0 /lib/ld-linux-aarch64.so.1 "$system/lib/ld-linux-aarch64.so.1" --list)
fi

# Those of the list that this JDK has.
needed_modules() {
  "$jdk/bin/java" --list-modules | cut -d @ -f 1 | sort >"$scratch/modules"
  sed -n 's/^+ *\([a-z.]*\).*/\1/p' "$1" | sort | comm -12 - "$scratch/modules" | paste -s -d ,
}

# Those of Java, and of OpenDAL and zstd, which have their own in a jar. So that names can be resolved, also what older C libraries load for that only
# then. By the paths that the loader looks for them under, as plain files.
needed_libraries() {
  local java=$1 library
  mkdir "$scratch/native"
  for library in "$out"/app/libs/{opendal,zstd-jni}-*.jar; do (cd "$scratch/native" && "$jdk/bin/jar" xf "$library" native linux); done
  find "$java/bin" "$java/lib" "$scratch/native" -type f \( -name '*.so' -o -perm -100 \) -print0 \
    | LD_LIBRARY_PATH=$java/lib:$java/lib/server xargs -0 -n 1 "${ldd[@]}" \
    | awk '$2 == "=>" && $3 ~ /^\// { print $3 } $1 ~ /^\// && $2 ~ /^\(/ { print $1 }' \
    | grep -v "^$java/" | sort -u >"$scratch/libraries"
  cat "$scratch/libraries"
  for library in libnss_dns.so.2 libnss_files.so.2 libresolv.so.2; do
    library=$(dirname "$(grep -m 1 '/libc\.so\.6$' "$scratch/libraries")")/$library
    if [ -e "$system$library" ]; then printf '%s\n' "$library"; fi
  done
}

# The class path, as the manifest of the jar names it. Java uses its archive only if all jars have the same paths, sizes and times as
# when it was made. So the paths are relative, and all jars get the time that jib gives them.
lay_out_jars() {
  local classpath library
  mkdir -p "$out/app/classpath" "$out/app/libs"
  cp "$jar" "$out/app/classpath"
  classpath=classpath/$(basename "$jar")
  (cd "$scratch" && "$jdk/bin/jar" xf "$jar" META-INF/MANIFEST.MF)
  for library in $(tr -d '\r' <"$scratch/META-INF/MANIFEST.MF" | sed ':a; N; $!ba; s/\n //g' | sed -n 's/^Class-Path: //p'); do
    cp "$(dirname "$jar")/$library" "$out/app/libs"
    classpath+=:libs/$(basename "$library")
  done
  find "$out/app" -name '*.jar' -exec touch -d @1 {} +
  { cat "$options"; printf -- '-cp %s\n' "$classpath"; } >"$out/app/jvm.options"
}

record_classes_of_pods() {
  local data=$scratch/data
  mkdir "$data"
  tar -xzf "$here/../../pod-programs/src/test/resources/dev/requorum/programs/disk/3.6.16.tar.gz" -C "$data"
  "$jdk/bin/javac" -proc:none -cp "$out/app/libs/*" -d "$data" "$here/DiskRehearsal.java"
  "${emulator[@]}" "$scratch/java/bin/java" -Xshare:off "-XX:DumpLoadedClassList=$scratch/of-pods" "@$options" \
    -cp "$out/app/libs/*:$data" DiskRehearsal "$data" >"$scratch/pods.log" 2>&1 ||
    die "a command of the pods failed in its rehearsal: $(tail -n 3 "$scratch/pods.log")"
}

# Records what the operator loads until it has looked at a cluster, and what the pods of a rebuild load. Archives that in place of the
# few classes of Java's own.
archive_classes() {
  local archive=$scratch/java/lib/server/classes.jsa
  "$jdk/bin/keytool" -genkeypair -alias server -keyalg EC -dname CN=localhost -storetype PKCS12 -storepass rehearsal \
    -keystore "$scratch/keys" 2>"$scratch/keys.log" || die "no key could be made: $(cat "$scratch/keys.log")"
  (
    cd "$out/app"
    "$jdk/bin/java" -cp 'classpath/*:libs/*' "$here/Rehearsal.java" "$scratch/keys" \
      "${emulator[@]}" "$scratch/java/bin/java" -Xshare:off "-XX:DumpLoadedClassList=$scratch/of-operator" \
      @jvm.options dev.requorum.operator.OperatorMain
  ) >"$scratch/rehearsal.log" 2>&1 || die "the operator did not look at the cluster of its rehearsal: $(tail -n 3 "$scratch/rehearsal.log")"
  record_classes_of_pods
  # Each list numbers its classes from 0.
  sed -E '/ source: /d; s/ id: [0-9]+$//' "$scratch/of-operator" "$scratch/of-pods" | awk '!seen[$0]++' >"$scratch/classes"
  (cd "$out/app" && "${emulator[@]}" "$scratch/java/bin/java" @jvm.options -Xshare:dump "-XX:SharedClassListFile=$scratch/classes" \
    "-XX:SharedArchiveFile=$archive") >"$scratch/dump.log" 2>&1 || die "the class data archive could not be made: $(tail -n 3 "$scratch/dump.log")"
}

rm -rf "$out"
mkdir -p "$out/etc" "$out/opt"
out=$(cd "$out" && pwd)
modules=$(needed_modules "$here/modules")
say "Java runtime from ${system:-$jdk}: $modules"
"$jdk/bin/jlink" "${jmods[@]}" --add-modules "$modules" --strip-java-debug-attributes --no-man-pages --no-header-files \
  --dedup-legal-notices=error-if-not-same-content --output "$scratch/java"
# Java looks for a provider that it lacks on the class path, and loads BouncyCastle for that: 15 MB at each start.
sed -i -E '/^security\.provider\./{/=(SUN|SunRsaSign|SunEC|SunJSSE|SunJCE)$/!d}' "$scratch/java/conf/security/java.security"
lay_out_jars
needed_libraries "$scratch/java" | sort -u | while read -r library; do
  mkdir -p "$out$(dirname "$library")"
  cp -L "$system$library" "$out$library"
  chmod 755 "$out$library"
done
archive_classes
# The operator starts no programs and makes no keys with keytool. The API server and etcd use their own CAs, and reading the public
# ones would take 0.2 s at each start.
rm -f "$scratch"/java/lib/{jexec,jspawnhelper,security/cacerts} "$scratch/java/bin/keytool"
cp -RL "$scratch/java" "$out/opt/java"

cat >"$out/etc/passwd" <<'PASSWD'
root:x:0:0:root:/:/nonexistent
nonroot:x:65532:65532:nonroot:/:/nonexistent
PASSWD
cat >"$out/etc/group" <<'GROUP'
root:x:0:
nonroot:x:65532:
GROUP
echo 'hosts: files dns' >"$out/etc/nsswitch.conf"
chmod -R u=rwX,go=rX "$out"
say "root file system in $out: $(du -sm "$out" | cut -f 1) MB"
