package io.hamstring.e2e.cluster;

/** A quota for the pods of one stage, which a priority class of this name selects. */
record PodQuota(Kubernetes kubernetes, String name) {

  static PodQuota create(Kubernetes kubernetes, String name) {
    kubernetes.kubectl("create priorityclass " + name + " --value=0");
    return new PodQuota(kubernetes, name);
  }

  String stageField() {
    return "template: {priorityClassName: " + name + "}";
  }

  /** Returns when Kubernetes has counted the present pods. */
  void limitToOnePod() {
    kubernetes.apply(
        """
        {apiVersion: v1, kind: ResourceQuota, metadata: {name: %1$s}, spec: {hard: {pods: 1},
          scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [%1$s]}]}}}
        """
            .formatted(name));
    kubernetes.kubectl(
        "wait resourcequota/" + name + " --for=jsonpath={.status.used.pods} --timeout=1m");
  }
}
