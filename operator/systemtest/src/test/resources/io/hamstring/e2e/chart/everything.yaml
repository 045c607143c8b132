---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  name: "hamstring-operator"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: "hamstring-operator"
      app.kubernetes.io/instance: "hamstring"
  policyTypes:
  - "Ingress"
  - "Egress"
  ingress:
  - ports:
    - port: "http"
      protocol: "TCP"
    from:
    - namespaceSelector:
        matchLabels:
          name: "monitoring"
  egress:
  - ports:
    - port: 9092
      protocol: "TCP"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  name: "hamstring-operator"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: "AlwaysAllow"
  selector:
    matchLabels:
      app.kubernetes.io/name: "hamstring-operator"
      app.kubernetes.io/instance: "hamstring"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  name: "hamstring-operator"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
    example.org/role: "reader"
automountServiceAccountToken: false
imagePullSecrets:
- name: "one"
- name: "two"
---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  name: "hamstring-operator-test-pipeline"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/hook: "test"
    helm.sh/hook-weight: "-2"
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
automountServiceAccountToken: false
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  name: "ops-hamstring-operator-view"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    team: "security"
  annotations:
    example.org/owner: "someone"
rules:
- apiGroups:
  - "hamstring.io"
  resources:
  - "hamstringpipelines"
  verbs:
  - "get"
  - "list"
  - "watch"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  name: "ops-hamstring-operator-edit"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    team: "security"
  annotations:
    example.org/owner: "someone"
rules:
- apiGroups:
  - "hamstring.io"
  resources:
  - "hamstringpipelines"
  verbs:
  - "create"
  - "delete"
  - "deletecollection"
  - "patch"
  - "update"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  name: "ops-hamstring-operator"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
rules:
- apiGroups:
  - "hamstring.io"
  resources:
  - "hamstringpipelines"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - "hamstring.io"
  resources:
  - "hamstringpipelines/status"
  verbs:
  - "get"
  - "patch"
- apiGroups:
  - "hamstring.io"
  resources:
  - "hamstringpipelines/finalizers"
  verbs:
  - "update"
- apiGroups:
  - ""
  resources:
  - "configmaps"
  - "serviceaccounts"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "pods"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - ""
  resources:
  - "events"
  verbs:
  - "create"
  - "patch"
- apiGroups:
  - "apps"
  resources:
  - "deployments"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "apps"
  resources:
  - "replicasets"
  verbs:
  - "list"
- apiGroups:
  - "policy"
  resources:
  - "poddisruptionbudgets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRoleBinding"
metadata:
  name: "ops-hamstring-operator"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
roleRef:
  apiGroup: "rbac.authorization.k8s.io"
  kind: "ClusterRole"
  name: "ops-hamstring-operator"
subjects:
- kind: "ServiceAccount"
  name: "hamstring-operator"
  namespace: "ops"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  name: "hamstring-operator-secrets"
  namespace: "security"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
rules:
- apiGroups:
  - ""
  resources:
  - "secrets"
  resourceNames:
  - "kafka-ca"
  verbs:
  - "get"
  - "list"
  - "watch"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  name: "hamstring-operator-lease"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
rules:
- apiGroups:
  - "coordination.k8s.io"
  resources:
  - "leases"
  verbs:
  - "create"
- apiGroups:
  - "coordination.k8s.io"
  resources:
  - "leases"
  resourceNames:
  - "hamstring-operator"
  verbs:
  - "get"
  - "update"
  - "patch"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  name: "hamstring-operator-test-pipeline"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/hook: "test"
    helm.sh/hook-weight: "-2"
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
rules:
- apiGroups:
  - "hamstring.io"
  resources:
  - "hamstringpipelines"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "delete"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  name: "hamstring-operator-secrets"
  namespace: "security"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
roleRef:
  apiGroup: "rbac.authorization.k8s.io"
  kind: "Role"
  name: "hamstring-operator-secrets"
subjects:
- kind: "ServiceAccount"
  name: "hamstring-operator"
  namespace: "ops"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  name: "hamstring-operator-lease"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
roleRef:
  apiGroup: "rbac.authorization.k8s.io"
  kind: "Role"
  name: "hamstring-operator-lease"
subjects:
- kind: "ServiceAccount"
  name: "hamstring-operator"
  namespace: "ops"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  name: "hamstring-operator-test-pipeline"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/hook: "test"
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
roleRef:
  apiGroup: "rbac.authorization.k8s.io"
  kind: "Role"
  name: "hamstring-operator-test-pipeline"
subjects:
- kind: "ServiceAccount"
  name: "hamstring-operator-test-pipeline"
  namespace: "ops"
---
apiVersion: "v1"
kind: "Service"
metadata:
  name: "hamstring-operator"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
spec:
  selector:
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/instance: "hamstring"
  ports:
  - name: "http"
    port: 8080
    targetPort: "http"
    protocol: "TCP"
---
apiVersion: "v1"
kind: "Pod"
metadata:
  name: "hamstring-operator-test-health"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/hook: "test"
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
spec:
  automountServiceAccountToken: false
  restartPolicy: "Never"
  enableServiceLinks: false
  imagePullSecrets:
  - name: "one"
  - name: "two"
  securityContext:
    fsGroup: 10001
    runAsGroup: 10001
    runAsNonRoot: true
    runAsUser: 10001
    seccompProfile:
      type: "RuntimeDefault"
  nodeSelector:
    kubernetes.io/os: "linux"
  tolerations:
  - key: "control"
    operator: "Exists"
  volumes:
  - name: "tmp"
    emptyDir:
      sizeLimit: "64Mi"
  containers:
  - name: "check"
    args:
    - "check"
    - "http://hamstring-operator.ops.svc:8080/readyz"
    image: "registry.example/operator@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    imagePullPolicy: "IfNotPresent"
    resources:
      limits:
        memory: "1536Mi"
      requests:
        cpu: "100m"
        memory: "384Mi"
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - "ALL"
      readOnlyRootFilesystem: true
    volumeMounts:
    - name: "tmp"
      mountPath: "/tmp"
---
apiVersion: "v1"
kind: "Pod"
metadata:
  name: "hamstring-operator-test-pipeline"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/hook: "test"
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
spec:
  serviceAccountName: "hamstring-operator-test-pipeline"
  automountServiceAccountToken: true
  restartPolicy: "Never"
  enableServiceLinks: false
  imagePullSecrets:
  - name: "one"
  - name: "two"
  securityContext:
    fsGroup: 10001
    runAsGroup: 10001
    runAsNonRoot: true
    runAsUser: 10001
    seccompProfile:
      type: "RuntimeDefault"
  nodeSelector:
    kubernetes.io/os: "linux"
  tolerations:
  - key: "control"
    operator: "Exists"
  volumes:
  - name: "tmp"
    emptyDir:
      sizeLimit: "64Mi"
  containers:
  - name: "try"
    args:
    - "try"
    - "ops"
    - "kafka:9092"
    - "180s"
    image: "registry.example/operator@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    imagePullPolicy: "IfNotPresent"
    resources:
      limits:
        memory: "1536Mi"
      requests:
        cpu: "100m"
        memory: "384Mi"
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - "ALL"
      readOnlyRootFilesystem: true
    volumeMounts:
    - name: "tmp"
      mountPath: "/tmp"
---
apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  name: "hamstring-operator"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
  annotations:
    example.org/owner: "someone"
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "hamstring-operator"
      app.kubernetes.io/instance: "hamstring"
  strategy:
    type: "RollingUpdate"
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "hamstring"
        app.kubernetes.io/name: "hamstring-operator"
        team: "security"
        tier: "control"
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
        example.org/owner: "someone"
        example.org/scrape: "no"
    spec:
      serviceAccountName: "hamstring-operator"
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      imagePullSecrets:
      - name: "one"
      - name: "two"
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      priorityClassName: "system-cluster-critical"
      nodeSelector:
        kubernetes.io/os: "linux"
      tolerations:
      - key: "control"
        operator: "Exists"
      - effect: "NoExecute"
        key: "node.kubernetes.io/unreachable"
        operator: "Exists"
        tolerationSeconds: 15
      - effect: "NoExecute"
        key: "node.kubernetes.io/not-ready"
        operator: "Exists"
        tolerationSeconds: 15
      affinity:
        nodeAffinity: {}
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: "hamstring"
            app.kubernetes.io/name: "hamstring-operator"
        maxSkew: 1
        topologyKey: "topology.kubernetes.io/zone"
        whenUnsatisfiable: "DoNotSchedule"
      containers:
      - name: "operator"
        image: "registry.example/operator@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
        imagePullPolicy: "IfNotPresent"
        env:
        - name: "HAMSTRING_WORKER_IMAGE"
          value: "registry.example/worker:1.0"
        - name: "HAMSTRING_WORKER_IMAGE_PULL_POLICY"
          value: "Always"
        - name: "HAMSTRING_WORKER_IMAGE_PULL_SECRETS"
          value: "one,two"
        - name: "HAMSTRING_WORKER_DISRUPTION_BUDGETS"
          value: "off"
        - name: "HAMSTRING_POLL_INTERVAL"
          value: "5s"
        - name: "HAMSTRING_HTTP_PORT"
          value: "8080"
        - name: "HAMSTRING_LEADER_ELECTION"
          value: "on"
        - name: "HAMSTRING_LOG_LEVEL"
          value: "DEBUG"
        - name: "HAMSTRING_LOG_FORMAT"
          value: "text"
        - name: "HAMSTRING_POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "HAMSTRING_POD_NAMESPACE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.namespace"
        - name: "JDK_JAVA_OPTIONS"
          value: "-XX:+HeapDumpOnOutOfMemoryError -XX:HeapDumpPath=/tmp -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://login.example.com/token,file:///run/kafka/token\
            \ -Dorg.apache.kafka.sasl.oauthbearer.allowed.files=/run/kafka/token"
        - name: "EXAMPLE_LIMIT"
          value: "1800000"
        - name: "EXAMPLE_KEY"
          valueFrom:
            secretKeyRef:
              key: "word"
              name: "example"
        ports:
        - name: "http"
          containerPort: 8080
          protocol: "TCP"
        startupProbe:
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 2
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: "/livez"
            port: "http"
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        readinessProbe:
          httpGet:
            path: "/readyz"
            port: "http"
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 3
        resources:
          limits:
            memory: "1536Mi"
          requests:
            cpu: "100m"
            memory: "384Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: "tmp"
          mountPath: "/tmp"
        - mountPath: "/more"
          name: "more"
      volumes:
      - name: "tmp"
        emptyDir:
          sizeLimit: "64Mi"
      - emptyDir: {}
        name: "more"
---
apiVersion: "monitoring.coreos.com/v1"
kind: "PodMonitor"
metadata:
  name: "hamstring-operator-workers"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: "hamstring-worker"
  namespaceSelector:
    any: true
  podMetricsEndpoints:
  - port: "http"
    path: "/metrics"
    interval: "30s"
    honorLabels: true
    relabelings:
    - action: "replace"
      sourceLabels:
      - "namespace"
      targetLabel: "hamstring_target_namespace"
    metricRelabelings:
    - action: "replace"
      sourceLabels:
      - "hamstring_target_namespace"
      targetLabel: "namespace"
    - action: "labeldrop"
      regex: "hamstring_target_namespace"
    - action: "drop"
      sourceLabels:
      - "__name__"
      regex: "hamstring_(pipeline|stage|fencing|cluster|operator)_.*|operator_sdk_.*|hamstring:.*|ALERTS.*"
    - action: "drop"
      sourceLabels:
      - "job"
      regex: "hamstring-operator"
---
apiVersion: "monitoring.coreos.com/v1"
kind: "ServiceMonitor"
metadata:
  name: "hamstring-operator"
  namespace: "ops"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
    team: "security"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: "hamstring-operator"
      app.kubernetes.io/instance: "hamstring"
  endpoints:
  - port: "http"
    path: "/metrics"
    interval: "30s"
    honorLabels: true
