package io.hamstring.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.Map;

/** Settings for worker pods. */
public class WorkerTemplate extends ApiObject {

  @JsonPropertyDescription("Labels added to the pods and generated objects.")
  @Size(max = 64)
  public Map<String, String> labels;

  @JsonPropertyDescription("Additional pod annotations.")
  @Size(max = 64)
  public Map<String, String> annotations;

  @JsonPropertyDescription(
      "Worker container image. Defaults to the worker image configured in the operator.")
  @Size(min = 1, max = 1024)
  public String image;

  @JsonPropertyDescription("Image pull policy: Always, IfNotPresent or Never.")
  public ImagePullPolicy imagePullPolicy;

  @JsonPropertyDescription("Image pull Secrets, as in a Pod: a list of {name}.")
  public JsonNode imagePullSecrets;

  @JsonPropertyDescription(
      "Worker container resources, as in a Pod: {requests: {cpu, memory}, limits: {memory}}. If"
          + " cpu is not specified, the request defaults to 100m. If memory is not specified, the"
          + " request and limit default to 384Mi. An empty object removes these defaults.")
  public JsonNode resources;

  @JsonPropertyDescription(
      "Environment variables of the worker container, as in a Pod: a list of {name, value} "
          + "or {name, valueFrom}.")
  public JsonNode env;

  @JsonPropertyDescription(
      "Secrets and ConfigMaps whose entries become environment variables of the worker "
          + "container, as in a Pod.")
  public JsonNode envFrom;

  @JsonPropertyDescription(
      "Name of an existing ServiceAccount for the pods. By default, the operator creates one per"
          + " pipeline. Use this field or spec.serviceAccount.annotations to assign a cloud"
          + " identity to the workers.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String serviceAccountName;

  @JsonPropertyDescription(
      "Whether to mount a Kubernetes API token in the pods. Workers do not require a token, but"
          + " additional containers might.")
  public Boolean automountServiceAccountToken;

  @JsonPropertyDescription("Containers that run before the worker starts, as in a Pod.")
  public JsonNode initContainers;

  @JsonPropertyDescription("Additional containers in the worker pod, as in a Pod.")
  public JsonNode containers;

  @JsonPropertyDescription("Additional volumes, as in a Pod.")
  public JsonNode volumes;

  @JsonPropertyDescription("Additional volume mounts of the worker container, as in a Pod.")
  public JsonNode volumeMounts;

  @JsonPropertyDescription("Labels that a node must have to run the pods.")
  @Size(max = 64)
  public Map<String, String> nodeSelector;

  @JsonPropertyDescription("Taints that the pods tolerate, as in a Pod.")
  public JsonNode tolerations;

  @JsonPropertyDescription("Node and pod affinity rules, as in a Pod.")
  public JsonNode affinity;

  @JsonPropertyDescription(
      "Constraints for spreading the pods across zones and nodes, as in a Pod.")
  public JsonNode topologySpreadConstraints;

  @JsonPropertyDescription("Priority class of the pods.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String priorityClassName;

  @JsonPropertyDescription("Scheduler of the pods.")
  @Size(min = 1, max = 253)
  public String schedulerName;

  @JsonPropertyDescription("Runtime class of the pods.")
  @Pattern(FieldFormats.OBJECT_NAME)
  @Size(min = 1, max = 253)
  public String runtimeClassName;

  @JsonPropertyDescription(
      "DNS policy of the pods: ClusterFirst, ClusterFirstWithHostNet, Default or None.")
  public DnsPolicy dnsPolicy;

  @JsonPropertyDescription("DNS servers, search domains and options of the pods, as in a Pod.")
  public JsonNode dnsConfig;

  @JsonPropertyDescription("Additional entries for /etc/hosts, as in a Pod.")
  public JsonNode hostAliases;

  @JsonPropertyDescription(
      "Pod security context. The default complies with the restricted Pod Security Standard.")
  public JsonNode podSecurityContext;

  @JsonPropertyDescription(
      "Security context of the worker container. The default complies with the restricted Pod"
          + " Security Standard.")
  public JsonNode securityContext;

  public enum ImagePullPolicy {
    @JsonProperty("Always")
    ALWAYS,
    @JsonProperty("IfNotPresent")
    IF_NOT_PRESENT,
    @JsonProperty("Never")
    NEVER
  }

  public enum DnsPolicy {
    @JsonProperty("ClusterFirst")
    CLUSTER_FIRST,
    @JsonProperty("ClusterFirstWithHostNet")
    CLUSTER_FIRST_WITH_HOST_NET,
    @JsonProperty("Default")
    DEFAULT,
    @JsonProperty("None")
    NONE
  }
}
