package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** One entry of a Secret or ConfigMap that contains certificates. */
@ValidationRule(
    value = "(has(self.name) || has(self.secretName)) && (has(self.key) || has(self.certificate))",
    message = "set name and key")
public class CertificateRef extends ApiObject {

  @JsonPropertyDescription(
      "Secret or ConfigMap, the kind of the object that contains the certificates.")
  @Default("Secret")
  public CertificateRefKind kind;

  @JsonPropertyDescription(
      "Name of the Secret or ConfigMap. It must be in the namespace of the pipeline.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String name;

  @JsonPropertyDescription(
      "Key of the entry, such as ca.crt. The entry contains one or more certificates in PEM "
          + "format.")
  @Pattern(FieldFormats.DATA_KEY)
  @Size(min = 1, max = 253)
  public String key;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use name.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String secretName;

  @Deprecated
  @JsonPropertyDescription("Deprecated: use key.")
  @Pattern(FieldFormats.DATA_KEY)
  @Size(min = 1, max = 253)
  public String certificate;

  public enum CertificateRefKind {
    @JsonProperty("Secret")
    SECRET,
    @JsonProperty("ConfigMap")
    CONFIG_MAP
  }
}
