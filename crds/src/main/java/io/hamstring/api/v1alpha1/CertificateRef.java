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
      "Kind of the object that contains the certificates: Secret or ConfigMap.")
  @Default("Secret")
  public CertificateRefKind kind;

  @JsonPropertyDescription("Name of a Secret or ConfigMap in the pipeline's namespace.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String name;

  @JsonPropertyDescription("Key that contains one or more PEM certificates, such as ca.crt.")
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
