package io.hamstring.operator.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The limits that the operator's administrator sets for all pipelines. */
public record PipelinePolicy(
    List<TokenFileBinding> tokenFiles, List<IdentityScope> awsMskIam, PodRestrictions pods) {

  public static final PipelinePolicy NONE =
      new PipelinePolicy(List.of(), List.of(), PodRestrictions.NONE);

  /** The system property with the URLs from which Kafka clients may get access tokens. */
  public static final String ALLOWED_URLS_PROPERTY =
      "org.apache.kafka.sasl.oauthbearer.allowed.urls";

  public PipelinePolicy {
    tokenFiles = List.copyOf(tokenFiles);
    awsMskIam = List.copyOf(awsMskIam);
  }

  /**
   * Reads the policy from environment variables, which contain chart values as JSON.
   *
   * @throws IllegalArgumentException with the name of an invalid variable
   */
  public static PipelinePolicy of(Map<String, String> variables) {
    return new PipelinePolicy(
        read(variables, "HAMSTRING_TOKEN_FILES", TokenFileBinding[].class)
            .map(Arrays::asList)
            .orElse(List.of()),
        read(variables, "HAMSTRING_AWS_MSK_IAM", IdentityScope[].class)
            .map(Arrays::asList)
            .orElse(List.of()),
        read(variables, "HAMSTRING_WORKER_RESTRICTIONS", PodRestrictions.class)
            .orElse(PodRestrictions.NONE));
  }

  /** The policy of an operator whose chart has these values. */
  public static PipelinePolicy ofValues(JsonNode chart) {
    return of(
        Map.of(
            "HAMSTRING_TOKEN_FILES", chart.at("/kafka/tokenFiles").toString(),
            "HAMSTRING_AWS_MSK_IAM", chart.at("/kafka/awsMskIam").toString(),
            "HAMSTRING_WORKER_RESTRICTIONS", chart.at("/worker/restrictions").toString()));
  }

  private static <T> Optional<T> read(Map<String, String> variables, String name, Class<T> type) {
    var text = variables.getOrDefault(name, "");
    try {
      return text.isBlank()
          ? Optional.empty()
          : Optional.ofNullable(Mappers.JSON.readValue(text, type));
    } catch (JsonProcessingException invalid) {
      var reason =
          invalid.getCause() instanceof IllegalArgumentException cause
              ? cause.getMessage()
              : invalid.getOriginalMessage();
      throw new IllegalArgumentException(name + ": " + reason, invalid);
    }
  }

  /**
   * Returns the resolution unchanged, or an invalid one that lists every violation of this policy.
   */
  public SpecResolution check(SpecResolution resolution) {
    if (resolution.pipeline().isEmpty()) {
      return resolution;
    }
    var pipeline = resolution.pipeline().get();
    var problems = new ProblemCollector();
    if (!allowsAwsIdentity(pipeline)) {
      problems.add(
          "spec.kafka",
          ("uses aws-msk-iam, but the operator is not allowed to use its AWS identity for the"
                  + " namespace '%s' and the brokers %s")
              .formatted(pipeline.namespace(), pipeline.kafka().bootstrapServers()),
          "ask the administrator to list the namespace and each host:port in one entry of the"
              + " chart value kafka.awsMskIam");
    }
    if (!allowsTokenFile(pipeline)) {
      problems.add(
          "spec.kafka",
          "has a tokenFile that the operator is not allowed to use for this namespace and"
              + " these brokers",
          "ask the administrator to add them to the chart value kafka.tokenFiles, or set"
              + " other credentials in spec.kafka.admin.authentication");
    }
    pods.check(pipeline, problems);
    return problems.hasProblems()
        ? SpecResolution.invalid(problems.problems(), resolution.specWarnings())
        : resolution;
  }

  /**
   * Whether the operator is allowed to use the credentials in the pipeline's spec with the
   * pipeline's brokers.
   */
  public boolean allowsKafkaAccess(Pipeline pipeline) {
    return allowsAwsIdentity(pipeline) && allowsTokenFile(pipeline);
  }

  private boolean allowsAwsIdentity(Pipeline pipeline) {
    return pipeline.access().operator().security().credentials().mechanism()
            != Mechanism.AWS_MSK_IAM
        || awsMskIam.stream().anyMatch(scope -> scope.allows(pipeline));
  }

  private boolean allowsTokenFile(Pipeline pipeline) {
    var tokens = pipeline.access().operator().security().credentials().tokens();
    if (tokens == null) {
      return true;
    }
    var bindings = bindingsOf(tokens.url());
    return bindings.isEmpty() || bindings.stream().anyMatch(binding -> binding.allows(pipeline));
  }

  /**
   * Returns a warning for each token file in {@code allowedUrls} that any pipeline can use, because
   * no {@link TokenFileBinding} restricts it.
   *
   * @param allowedUrls the value of {@link #ALLOWED_URLS_PROPERTY}
   */
  public List<String> warnings(String allowedUrls) {
    return Stream.of(allowedUrls.split(","))
        .map(String::strip)
        .filter(url -> url.startsWith("file:") && bindingsOf(url).isEmpty())
        .map(
            url ->
                "a token file is unrestricted, so any pipeline can make the operator send"
                    + " the token in "
                    + url
                    + " to any address; bind it to namespaces and brokers with the chart value"
                    + " kafka.tokenFiles")
        .toList();
  }

  /**
   * The {@link TokenFileBinding}s of the token file at {@code url}. An exact match suffices,
   * because Kafka compares the allowed URLs as text and therefore rejects other spellings of the
   * same path.
   */
  private List<TokenFileBinding> bindingsOf(String url) {
    return tokenFiles.stream().filter(binding -> url.equals("file://" + binding.path())).toList();
  }
}
