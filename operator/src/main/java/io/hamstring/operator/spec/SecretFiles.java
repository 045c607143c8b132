package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.CertificateRef;
import io.hamstring.api.v1alpha1.CertificateRef.CertificateRefKind;
import io.hamstring.api.v1alpha1.SecretKeyRef;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import io.hamstring.operator.spec.SecretKeyReference.Kind;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the entries of Secrets and ConfigMaps that workers read as files. */
final class SecretFiles {

  private final SortedMap<String, SecretKeyReference> files = new TreeMap<>();

  SortedMap<String, SecretKeyReference> byName() {
    return files;
  }

  String add(String file, SecretKeyRef entry, String path, Content content) {
    return add(file, entry, SpecField.at(path), content);
  }

  String add(String file, SecretKeyRef entry, SpecField field, Content content) {
    files.put(file, new SecretKeyReference(entry.name, entry.key, field, content));
    return file;
  }

  /** Adds certificates, which may be null, and returns the names of their files. */
  List<String> addCertificates(String name, List<CertificateRef> entries, String path) {
    return addCertificates(name, entries, SpecField.at(path));
  }

  List<String> addCertificates(String name, List<CertificateRef> entries, SpecField field) {
    var names = new ArrayList<String>();
    for (int i = 0; entries != null && i < entries.size(); i++) {
      var entry = entries.get(i);
      var kind = entry.kind == CertificateRefKind.CONFIG_MAP ? Kind.CONFIG_MAP : Kind.SECRET;
      names.add(name + "-" + i + ".crt");
      files.put(
          names.get(i),
          new SecretKeyReference(
              new Source(kind, entry.name), entry.key, field.item(i), Content.CERTIFICATES));
    }
    return names;
  }
}
