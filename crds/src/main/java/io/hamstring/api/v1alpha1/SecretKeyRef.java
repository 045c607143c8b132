package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** One entry of a Secret in the pipeline's namespace. */
@ValidationRule(
    value = "(has(self.name) || has(self.secretName)) && (has(self.key) || has(self.password))",
    message = "set name and key")
public class SecretKeyRef extends ApiObject {

  @JsonPropertyDescription("Name of a Secret in the pipeline's namespace.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String name;

  @JsonPropertyDescription("Key of the entry in the Secret.")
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
  public String password;
}
