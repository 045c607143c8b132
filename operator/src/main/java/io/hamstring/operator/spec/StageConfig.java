package io.hamstring.operator.spec;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.api.v1alpha1.CertificateRef;
import io.hamstring.api.v1alpha1.CertificateRef.CertificateRefKind;
import io.hamstring.api.v1alpha1.ClickHouseSpec;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec.MonitoringSpec;
import io.hamstring.api.v1alpha1.SecretKeyRef;
import io.hamstring.api.v1alpha1.StageSpec;
import io.hamstring.contract.StageType;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.operator.spec.SecretKeyReference.Content;
import io.hamstring.operator.spec.StageGraph.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The {@code config} of a stage for its workers. Names of files replace references to Secrets, and
 * a monitoring stage gets the settings of its server.
 *
 * @param files the Secret key behind each file
 */
record StageConfig(
    Map<String, Object> settings,
    FormatSettings formats,
    SortedMap<String, SecretKeyReference> files) {

  private static final String WEBHOOK = "webhook";
  private static final String CERTIFICATES = "trustedCertificates";

  /**
   * @param monitoring {@code spec.monitoring}, which only a monitoring stage needs
   */
  static StageConfig of(
      Node node, MonitoringSpec monitoring, FormatResolver formats, ProblemCollector problems) {
    var settings = settings(node.spec());
    var files = new SecretFiles();
    if (node.type() == StageType.MONITORING) {
      addClickHouse(settings, monitoring.clickhouse, files);
    } else if (node.type() == StageType.ALERTER && settings.get(WEBHOOK) instanceof Map<?, ?> map) {
      var webhook = new LinkedHashMap<String, Object>();
      map.forEach((key, value) -> webhook.put(key.toString(), value));
      var references =
          new References(webhook, "config.webhook.", "webhook-", node, files, problems);
      references.replaceUnlessText("url");
      references.replace("authorization");
      references.replaceCertificates();
      settings.put(WEBHOOK, webhook);
    } else if (node.type() == StageType.SQL) {
      var references = new References(settings, "config.", "database-", node, files, problems);
      references.replaceUnlessText("username");
      references.replace("password");
      references.replaceCertificates();
    }
    return new StageConfig(settings, formats.resolve(node, files), files.byName());
  }

  private static Map<String, Object> settings(StageSpec stage) {
    var config = stage.config == null ? Mappers.JSON.createObjectNode() : stage.config;
    var map =
        Mappers.JSON.convertValue(config, new TypeReference<LinkedHashMap<String, Object>>() {});
    map.values().removeIf(Objects::isNull);
    if (stage.processor != null && stage.processor.container != null) {
      map.putIfAbsent("sidecar", Map.of("port", WorkerPodConstants.SIDECAR_PORT));
    }
    return map;
  }

  private static void addClickHouse(
      Map<String, Object> settings, ClickHouseSpec server, SecretFiles files) {
    var field = "spec.monitoring.clickhouse.";
    settings.put("url", server.url);
    settings.put("database", server.database);
    settings.put("connectTimeout", server.connectTimeout);
    settings.put("operationTimeout", server.operationTimeout);
    settings.put("batchSize", server.batchSize);
    settings.put("kafkaBatchSize", server.kafkaBatchSize);
    if (server.username != null) {
      settings.put("username", server.username);
    } else if (server.usernameSecret != null) {
      settings.put(
          "usernameFile",
          files.add(
              "clickhouse-username", server.usernameSecret, field + "usernameSecret", Content.ANY));
    }
    if (server.passwordSecret != null) {
      settings.put(
          "passwordFile",
          files.add(
              "clickhouse-password",
              server.passwordSecret,
              field + "passwordSecret",
              Content.PASSWORD));
    }
    var certificates =
        files.addCertificates(
            "clickhouse-trusted", server.trustedCertificates, field + "trustedCertificates");
    if (!certificates.isEmpty()) {
      settings.put("certificateFiles", certificates);
    }
  }

  /** A section of the config in which files replace the references to Secrets. */
  private record References(
      Map<String, Object> section,
      String path,
      String filePrefix,
      Node node,
      SecretFiles files,
      ProblemCollector problems) {

    void replaceUnlessText(String field) {
      if (section.get(field) instanceof Map<?, ?>) {
        replace(field);
      }
    }

    void replace(String field) {
      var value = section.get(field);
      if (value instanceof Map<?, ?> map
          && map.size() == 2
          && map.get("name") instanceof String name
          && map.get("key") instanceof String key) {
        var entry = new SecretKeyRef();
        entry.name = name;
        entry.key = key;
        section.remove(field);
        section.put(
            field + "File", files.add(filePrefix + field, entry, named(field), Content.PASSWORD));
      } else if (value != null) {
        problems.add(
            node.path() + "." + path + field,
            "does not refer to a Secret key",
            "use {name: <Secret>, key: <key in the Secret>}");
      }
    }

    void replaceCertificates() {
      var certificates = section.remove(CERTIFICATES);
      if (certificates == null) {
        return;
      }
      var entries = certificateRefs(Mappers.JSON.valueToTree(certificates));
      if (entries.isEmpty()) {
        problems.add(
            node.path() + "." + path + CERTIFICATES,
            "is not a list of Secret or ConfigMap keys",
            "use [{kind: <Secret or ConfigMap>, name: <its name>, key: ca.crt}]");
      }
      section.put(
          "certificateFiles",
          files.addCertificates(filePrefix + "trusted", entries, named(CERTIFICATES)));
    }

    private SpecField named(String field) {
      return new SpecField(node.name(), path + field);
    }
  }

  /** Reads a list of references; empty if one of them is not valid. */
  private static List<CertificateRef> certificateRefs(JsonNode list) {
    var entries = new ArrayList<CertificateRef>();
    for (var item : list) {
      var kind = item.path("kind").asText("Secret");
      var entry = new CertificateRef();
      entry.kind =
          kind.equals("Secret") ? CertificateRefKind.SECRET : CertificateRefKind.CONFIG_MAP;
      entry.name = item.path("name").asText();
      entry.key = item.path("key").asText();
      if (!List.of("Secret", "ConfigMap").contains(kind)
          || entry.name.isEmpty()
          || entry.key.isEmpty()
          || item.size() != (item.has("kind") ? 3 : 2)) {
        return List.of();
      }
      entries.add(entry);
    }
    return entries;
  }
}
