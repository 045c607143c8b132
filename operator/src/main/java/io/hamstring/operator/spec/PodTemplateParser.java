package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.hamstring.api.v1alpha1.StageSpec.ProcessorSpec;
import io.hamstring.api.v1alpha1.WorkerTemplate;
import io.hamstring.contract.names.WorkerPodConstants;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Parses and checks the pod settings in a spec. */
final class PodTemplateParser {

  /** Limits the length of a quantity, because parsing a number takes quadratic time. */
  private static final int MAX_QUANTITY_LENGTH = 100;

  private static final ObjectMapper STRICT =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .annotationIntrospector(new WithoutCatchAll())
          .build();

  /**
   * Disables the catch-all setter of the fabric8 types, which would silently accept a misspelled
   * field.
   */
  private static final class WithoutCatchAll extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    @Override
    public Boolean hasAnySetter(Annotated annotated) {
      return Boolean.FALSE;
    }
  }

  /** Fields of a template that are settings of the worker container, and not of the pod. */
  private static final Set<String> CONTAINER_FIELDS =
      Set.of(
          "env",
          "envFrom",
          "image",
          "imagePullPolicy",
          "resources",
          "securityContext",
          "volumeMounts");

  private static final String REMOVE = "remove it";

  private PodTemplateParser() {}

  /** Reads a stage's pod overrides. {@code common}, the template for all stages, may be null. */
  static WorkerPodOverrides read(
      WorkerTemplate common, StageGraph.Node stage, ProblemCollector problems) {
    var sidecar =
        new Reader(stage.path() + ".processor.container", problems).sidecar(stage.spec().processor);
    var ofAll = tree(common);
    var own = tree(stage.spec().template);
    // Validate each template separately, so that a problem names the template that contains it.
    new Reader("spec.template", problems).check(ofAll);
    new Reader(stage.path() + ".template", problems).check(own);
    return new Reader(stage.path(), new ProblemCollector())
        .read(WorkerPodOverrides.merge(ofAll, own), sidecar);
  }

  /** The pod labels of a template, which may be null. */
  static Map<String, String> labelsOf(WorkerTemplate template) {
    return Reader.texts(tree(template).path("labels"));
  }

  private static JsonNode tree(WorkerTemplate template) {
    return STRICT.valueToTree(template == null ? new WorkerTemplate() : template);
  }

  /** Reads settings that have the format of a Pod, and rejects unknown fields. */
  private record Reader(String path, ProblemCollector problems) {

    private Container sidecar(ProcessorSpec processor) {
      if (processor == null || processor.container == null) {
        return null;
      }
      var container = new Container();
      processor
          .container
          .properties()
          .forEach(field -> set(container, field.getKey(), field.getKey(), field.getValue()));
      if (container.getImage() == null || container.getImage().isBlank()) {
        problems.add(path + ".image", "is missing", "set the image of your processor");
      }
      if (WorkerPodConstants.CONTAINER.equals(container.getName())) {
        problems.add(path + ".name", "is 'worker', which the operator uses", "use another name");
      }
      checkNames(
          "env",
          names(container.getEnv(), EnvVar::getName),
          Set.of(WorkerPodConstants.SIDECAR_PORT_VARIABLE),
          "remove it and set config.sidecar.port");
      checkNames(
          "volumeMounts",
          names(container.getVolumeMounts(), VolumeMount::getMountPath),
          Set.of(),
          REMOVE);
      return container;
    }

    private WorkerPodOverrides read(JsonNode template, Container sidecar) {
      var pod = new PodSpec();
      var worker = new Container();
      for (var field : template.properties()) {
        var name = field.getKey();
        if (CONTAINER_FIELDS.contains(name)) {
          set(worker, name, name, field.getValue());
        } else if (name.equals("podSecurityContext")) {
          set(pod, name, "securityContext", field.getValue());
        } else if (!name.equals("labels") && !name.equals("annotations")) {
          set(pod, name, name, field.getValue());
        }
      }
      return new WorkerPodOverrides(
          texts(template.path("labels")),
          texts(template.path("annotations")),
          pod,
          worker,
          sidecar);
    }

    private static Map<String, String> texts(JsonNode map) {
      var texts = new TreeMap<String, String>();
      map.properties().forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
      return texts;
    }

    private void set(Object target, String field, String targetField, JsonNode value) {
      var withoutNulls = value;
      if (value.isArray()) {
        withoutNulls =
            STRICT
                .createArrayNode()
                .addAll(value.valueStream().filter(item -> !item.isNull()).toList());
      }
      try {
        STRICT
            .readerForUpdating(target)
            .readValue(STRICT.createObjectNode().<JsonNode>set(targetField, withoutNulls));
      } catch (IOException refused) {
        var at = ProblemCollector.pathOf(path, field);
        if (refused instanceof JsonMappingException mapping) {
          at = ProblemCollector.pathOf(at, mapping.getPath().stream().skip(1).toList());
        }
        problems.add(at, "is unknown or has the wrong format", "use the format of a Pod's spec");
      }
    }

    private void check(JsonNode template) {
      var read = read(template, null);
      var pod = read.pod();
      var worker = read.worker();
      var ours = Set.of(WorkerPodConstants.CONTAINER);
      // Duplicate variables are allowed: the last one wins, as in a shell.
      var variables = new LinkedHashSet<>(names(worker.getEnv(), EnvVar::getName));
      var paths = names(worker.getVolumeMounts(), VolumeMount::getMountPath);
      checkNames("labels", read.labels().keySet(), ReservedPodNames.LABELS, REMOVE);
      checkNames("env", variables, ReservedPodNames.VARIABLES, REMOVE);
      checkNames(
          "volumes", names(pod.getVolumes(), Volume::getName), ReservedPodNames.VOLUMES, REMOVE);
      checkNames("volumeMounts", paths, ReservedPodNames.PATHS, REMOVE);
      checkNames("containers", names(pod.getContainers(), Container::getName), ours, REMOVE);
      checkNames(
          "initContainers", names(pod.getInitContainers(), Container::getName), ours, REMOVE);
      if (worker.getResources() != null) {
        checkQuantities("requests", worker.getResources().getRequests());
        checkQuantities("limits", worker.getResources().getLimits());
      }
    }

    /**
     * Rejects reserved and duplicate names. Server-side apply rejects the whole object if one of
     * its lists contains a name twice.
     *
     * @param ours names that the operator sets
     */
    private void checkNames(
        String field, Collection<String> names, Set<String> ours, String remedy) {
      var seen = new HashSet<String>();
      for (var name : names) {
        if (ours.contains(name)) {
          problems.add(
              path + "." + field, "contains '" + name + "', which the operator sets", remedy);
        } else if (!seen.add(name)) {
          problems.add(path + "." + field, "contains '" + name + "' twice", "remove one");
        }
      }
    }

    private void checkQuantities(String field, Map<String, Quantity> quantities) {
      if (quantities != null) {
        quantities.forEach(
            (resource, quantity) -> {
              if (!isValid(quantity)) {
                problems.add(
                    ProblemCollector.pathOf(path + ".resources." + field, resource),
                    "is '" + quantity + "'",
                    "use a quantity such as 500m, 2, 512Mi or 1Gi");
              }
            });
      }
    }

    private static boolean isValid(Quantity quantity) {
      try {
        return quantity != null
            && quantity.toString().length() <= MAX_QUANTITY_LENGTH
            && quantity.getNumericalAmount().signum() >= 0;
      } catch (IllegalArgumentException noQuantity) {
        return false;
      }
    }

    private static <T> List<String> names(List<T> list, Function<T, String> name) {
      return list.stream().map(name).filter(Objects::nonNull).toList();
    }
  }
}
