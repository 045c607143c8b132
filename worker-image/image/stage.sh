#!/usr/bin/env bash
# Prepares the parts of an image that are not the program's jars: a Java runtime, the C library and a class archive.
#
#   stage.sh TARGET MAIN BASE ARCHIVE TRAINING CLASSPATH
#
# TARGET/image/app contains the jars as in the image's /app. The script writes to TARGET/image/app and TARGET/image/root.
# BASE is scratch, or a base image with its own C library. ARCHIVE is true or false, because the archive differs in each build.
# TRAINING is a program in CLASSPATH. It runs the image's program once, which shows the classes for the archive.
#
# BASE_HAS_JAVA=true   BASE also has Java, so nothing is copied from this machine
# BASE_FOLDER=FOLDER   what .ci/release-images found in BASE, and a program "java" that runs the Java of BASE
set -euo pipefail

target=$1 main=$2 base=$3 archive=$4 training=$5 training_path=$6
# Maven calls this script for every module that uses the exec plugin, also for those without an image.
[ "$main" != none ] || exit 0
java_home=${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v javac)")")")}
app=$target/image/app root=$target/image/root java=$target/image/root/opt/java
jars=/opt/hamstring/jars
base_has_java=${BASE_HAS_JAVA:-false} base_folder=${BASE_FOLDER:-none}

# Without these options, Java warns about the compression libraries and Netty. The class archive must be created with the same.
library_access=(--enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow)

fail() {
  echo "stage.sh: $*" >&2
  exit 1
}

if [[ $base_has_java = true && ${base%@*} =~ :(1[7-9]|2[0-4])[0-9._]*-(jre|jdk) ]]; then
  fail "$base has Java ${BASH_REMATCH[1]}; use a base with Java 25 or later, such as eclipse-temurin:25-jre"
fi
[ -n "$(ls "$app"/libs/*.jar 2>/dev/null)" ] || fail "no jars in $app/libs"

# The program's own jar.
mkdir -p "$app/classpath"
rm -f "$app"/classpath/*
for jar in "$target"/*.jar; do
  case $jar in *-tests.jar | *-sources.jar) ;; *) cp "$jar" "$app/classpath/" ;; esac
done

modules=java.base,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml
modules=$modules,jdk.httpserver,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.security.jgss,jdk.unsupported,jdk.zipfs

# Security providers that are in Java's list but not in the modules above. Java would search for them on the class path and
# create every provider there. BouncyCastle's took the operator two seconds.
absent='XMLDSig SunPCSC SunPKCS11'

# A worker runs its users' code and agents, so it gets every module of the JDK except development tools and previews.
if [[ $main == io.hamstring.worker.* ]]; then
  tools='compiler|editpad|graal|hotspot|incubator|internal|jartool|javadoc|jconsole|jdeps|jdi|jlink|jpackage|jshell|jstatd'
  modules=$("$java_home/bin/java" --list-modules | cut -d@ -f1 | grep -vE "^jdk\.($tools)(\.|$)" | paste -sd, -)
  absent=''
fi

# Native code in jars, such as zstd, Snappy and ONNX Runtime, needs these libraries even where the JVM does not.
native_libraries='libdl.so.2 libgcc_s.so.1 libm.so.6 libpthread.so.0 libresolv.so.2 librt.so.1 libstdc++.so.6 libutil.so.1 libz.so.1'

providers() {
  awk -v absent=" $absent " -F= '
    !/^security\.provider\.[0-9]+=/ { print; next }
    !index(absent, " " $2 " ") { print "security.provider." ++n "=" $2 }' "$1"
}

runtime() {
  [ "$(uname -s)" = Linux ] || fail "only Linux can give an image its own Java; add -Dhamstring.image.jre=eclipse-temurin:25-jre"
  [ -x "$java_home/bin/jlink" ] || fail "$java_home has no jlink; set JAVA_HOME to a JDK"
  mkdir -p "$root/tmp"
  "$java_home/bin/jlink" --add-modules "$modules" --no-header-files --no-man-pages --output "$java"
  providers "$java/conf/security/java.security" >"$target/image/java.security"
  mv "$target/image/java.security" "$java/conf/security/java.security"
  # On Debian the JDK's list of trusted certificates is only a link to this file.
  if [ -e /etc/ssl/certs/java/cacerts ]; then cp /etc/ssl/certs/java/cacerts "$java/lib/security/cacerts"; fi
}

# Java has the same path in all images. Jib cannot write a symbolic link, so only a release has one.
forward_to_java_of_base() {
  mkdir -p "$java/bin"
  printf '#!/bin/sh\nexec java "$@"\n' >"$java/bin/java"
}

# Copies the shared libraries that the runtime needs, with the paths that it expects.
library() {
  local wanted from to
  for wanted in "$java/bin/java" "$java"/lib/*.so "$java/lib/server/libjvm.so"; do
    # A container has no display and no sound.
    case ${wanted##*/} in libawt_xawt.so | libjawt.so | libsplashscreen.so | libjsound.so) continue ;; esac
    LD_LIBRARY_PATH=$java/lib:$java/lib/server ldd "$wanted"
  done | grep -oE '/[^ ]+' | grep -v "^$java" | sort -u | while read -r from; do
    case $from in *:) continue ;; esac
    to=$root$from
    [ -e "$to" ] || { mkdir -p "$(dirname "$to")" && cp -L "$from" "$to"; }
  done
  printf 'root:x:0:0:root:/:/sbin/nologin\nhamstring:x:10001:0:hamstring:/tmp:/sbin/nologin\n' >"$root/etc/passwd"
  printf 'root:x:0:\n' >"$root/etc/group"
  printf 'hosts: files dns\n' >"$root/etc/nsswitch.conf"
}

# Copies the libraries for native code to the folder of the C library.
libraries_for_jars() {
  local folder name from
  folder=$(dirname "$(ldd "$java/bin/java" | awk '$1 == "libc.so.6" { print $3 }')")
  for name in $native_libraries; do
    from=$folder/$name
    [ -e "$from" ] || from=/usr$folder/$name
    [ -e "$from" ] || fail "$folder has no $name; install it, or set hamstring.image.base to an image that has it"
    cp -L "$from" "$root$folder/$name"
  done
}

# The image sets LANG to this locale. Without its files, Java falls back to ASCII for text and for file names.
utf8_locale() {
  local from
  for from in /usr/lib/locale/C.utf8 /usr/lib/locale/C.UTF-8; do
    [ -d "$from" ] || continue
    mkdir -p "$root/usr/lib/locale"
    cp -RL "$from" "$root$from"
    return
  done
  fail "/usr/lib/locale has no locale C.UTF-8; install it, or set hamstring.image.base to an image that has it"
}

# The packages of the IAM login's libraries. WorkerClassPath has the same list for the local run.
login_packages='software/amazon/|org/apache/hc/|org/reactivestreams/'

# The paths are relative because the class path must be identical when the archive is created and when it is used.
class_path() {
  (cd "$app" && find classpath libs -name '*.jar' ! -exec grep -qE "$login_packages" {} \; -print | LC_ALL=C sort | tr '\n' ':')
}

# These follow the user's jars, so that a stage keeps its own versions.
aws_class_path() {
  (cd "$app" && find libs -name '*.jar' -exec grep -qE "$login_packages" {} \; -print | LC_ALL=C sort | sed 's/^/:/' | tr -d '\n')
}

# The release of the image's Java, such as 25. If nothing has looked into the base, its tag tells it, or else it counts as 25.
java_release() {
  local file=$java_home/release tag='^[^@]*:(1[7-9]|[2-9][0-9])([^0-9/][^/]*)?$'
  [ "$base_has_java" != true ] || file=$base_folder/release
  if [ "$file" != none/release ]; then
    sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$file"
  elif [[ ${base%@*} =~ $tag ]]; then
    echo "${BASH_REMATCH[1]}"
  else
    echo 25
  fi
}

# The JDK reads these settings for the first HTTP server of a process, which a Java agent can create before main.
http_server_options() {
  case $main in
    io.hamstring.worker.*)
      sed -n 's/^[^#]/-D&/p' "$(dirname "$0")/../stage-support/src/main/resources/io/hamstring/support/runtime/http-server.properties"
      ;;
    io.hamstring.operator.*) echo -Dsun.net.httpserver.nodelay=true ;;
  esac
}

arguments() {
  http_server_options >"$app/java.args"
  printf '%s\n' "${library_access[@]}" "-XX:Flags=jvm.flags" -cp "$(class_path)$jars/*$(aws_class_path)" "$main" >>"$app/java.args"
  # Defaults, which JDK_JAVA_OPTIONS can override.
  printf '%s\n' MaxRAMPercentage=66 -UsePerfData +ExitOnOutOfMemoryError +ErrorFileToStderr >"$app/jvm.flags"
  # Pods have no CPU limit, so the JVM would choose the number of compiler threads by the node. Each needs much memory.
  # The collector's threads cost little, and a limit for them could conflict with a user's ConcGCThreads.
  echo CICompilerCount=2 >>"$app/jvm.flags"
  if [[ $main == io.hamstring.operator.* ]]; then
    # From Java 27 on, G1 is the default on each machine, and its threshold has a new name.
    local threshold=G1IHOP
    if [[ $(java_release) -lt 27 ]]; then
      threshold=InitiatingHeapOccupancyPercent
      # The serial collector would delay fencing by a second in a large fleet. This selects G1, unless the user names a collector.
      echo +AlwaysActAsServerClassMachine >>"$app/jvm.flags"
    fi
    echo +UseStringDeduplication >>"$app/jvm.flags"
    # The heap follows what it holds, instead of growing to its maximum. With adaptive marking, it would never shrink.
    printf '%s\n' MinHeapFreeRatio=10 MaxHeapFreeRatio=30 -G1UseAdaptiveIHOP GCTimeRatio=1 >>"$app/jvm.flags"
    # The heap shrinks until it is this full. With a lower threshold, G1 would mark without a break.
    echo "$threshold=70" >>"$app/jvm.flags"
    # G1 ignores MaxNewSize in this file.
    printf '%s\n' +UnlockExperimentalVMOptions G1MaxNewSizePercent=15 >>"$app/jvm.flags"
  fi
  # A third of the initial heap is the young generation, which would otherwise stay too small for records in flight.
  # With more, a small pod would have no room for the rest of the JVM, because an initial heap is used before it is collected.
  [[ $main != io.hamstring.worker.* ]] || echo InitialRAMPercentage=40 >>"$app/jvm.flags"
  case $main in
    io.hamstring.worker.* | io.hamstring.operator.*) grep -v '^#' "$(dirname "$0")/compiler.flags" >>"$app/jvm.flags" ;;
  esac
  if [ "$archive" = true ]; then
    echo SharedArchiveFile=classes.jsa >>"$app/jvm.flags"
    # By default, Java moves the archive to a random address. That changes most of its pages, so the kernel cannot reclaim them.
    printf '%s\n' +UnlockDiagnosticVMOptions ArchiveRelocationMode=0 >>"$app/jvm.flags"
  fi
}

archive() {
  local path loaded=$target/image/loaded.txt trained=$java/bin/java dumper=(setarch -R "$java/bin/java")
  # Any Java can list the classes, but an archive works only with the Java that wrote it.
  [ "$base_has_java" != true ] || trained=$java_home/bin/java dumper=("$base_folder/java")
  # The archive also stores the jars' modification times, and Jib sets those in the image to one second after 1970.
  find "$app" -name '*.jar' -exec touch -d @1 {} +
  path=$(class_path)
  (
    cd "$app"
    "$java_home/bin/java" -Xmx512m -cp "$training_path" "$training" \
      "$trained" -Xshare:off "-XX:DumpLoadedClassList=$loaded" @java.args
  ) >"$target/image/training.log" 2>&1 || fail "cannot run $main; see $target/image/training.log"
  # Generated classes have a source, and cannot be archived.
  sed '/^#/d; / source: /d; s/ id: .*//' "$loaded" >"$app/classes.txt"
  (
    cd "$app"
    "${dumper[@]}" "${library_access[@]}" -Xshare:dump -XX:SharedClassListFile=classes.txt \
      -XX:SharedArchiveFile=classes.jsa -cp "${path%:}"
  ) >"$target/image/archive.log" 2>&1 || fail "cannot create the class archive; see $target/image/archive.log"
  mv "$app/classes.txt" "$target/image"
  chmod 644 "$app/classes.jsa"
}

notices() {
  local bills=("$target/bom.json")
  # That jar contains libraries that are no dependencies of the image's module.
  ! compgen -G "$app/libs/hamstring-formats-*" >/dev/null || bills+=("$(dirname "$0")/../formats/target/bom.json")
  "$java_home/bin/java" -XX:TieredStopAtLevel=1 -cp "$app/libs/*" "$(dirname "$0")/ThirdPartyNotices.java" \
    "$app" "$(printf '%s:' "$app"/libs/*.jar)" "${bills[@]}"
}

# Adds Java and the C library, or all that the base contains, to the list of the jars.
bill_of_materials() {
  local parts=()
  [ "$base_has_java" = true ] || parts+=("--java=$java/release")
  if [ "$base" = scratch ]; then
    parts+=("--glibc=$(getconf GNU_LIBC_VERSION | cut -d' ' -f2)")
  else
    parts+=("--base=$base")
  fi
  [ "$base_folder" = none ] || parts+=("--java=$base_folder/release" "--packages=$base_folder")
  "$java_home/bin/java" -XX:TieredStopAtLevel=1 -cp "$app/libs/*" "$(dirname "$0")/BillOfMaterials.java" \
    "$app/bom.json" "$app/bom.json" "${parts[@]}"
}

rm -rf "$root" "$app"/{classes.jsa,bom.json,THIRD-PARTY-NOTICES.txt}
mkdir -p "$root$jars" "$root/etc/hamstring" "$root/var/lib/hamstring"
if [ "$base_has_java" != true ]; then
  runtime
elif [ "$base_folder" = none ]; then
  forward_to_java_of_base
  archive=false
fi
if [ "$base" = scratch ]; then
  library
  libraries_for_jars
  utf8_locale
fi
arguments "$@"
[ "$archive" != true ] || archive
if [ -e "$target/bom.json" ]; then
  notices
  bill_of_materials
fi
du -sh "$root" "$app" >&2
