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
automountServiceAccountToken: false
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  name: "hamstring-operator"
  namespace: "a"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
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
kind: "Role"
metadata:
  name: "hamstring-operator"
  namespace: "b"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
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
kind: "RoleBinding"
metadata:
  name: "hamstring-operator"
  namespace: "a"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
roleRef:
  apiGroup: "rbac.authorization.k8s.io"
  kind: "Role"
  name: "hamstring-operator"
subjects:
- kind: "ServiceAccount"
  name: "hamstring-operator"
  namespace: "ops"
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  name: "hamstring-operator"
  namespace: "b"
  labels:
    app.kubernetes.io/instance: "hamstring"
    app.kubernetes.io/managed-by: "Helm"
    app.kubernetes.io/name: "hamstring-operator"
    app.kubernetes.io/version: "VERSION"
    helm.sh/chart: "hamstring-operator-VERSION"
roleRef:
  apiGroup: "rbac.authorization.k8s.io"
  kind: "Role"
  name: "hamstring-operator"
subjects:
- kind: "ServiceAccount"
  name: "hamstring-operator"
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
  annotations:
    example.org/hook: "test"
    helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"
spec:
  automountServiceAccountToken: false
  restartPolicy: "Never"
  enableServiceLinks: false
  securityContext:
    fsGroup: 10001
    runAsGroup: 10001
    runAsNonRoot: true
    runAsUser: 10001
    seccompProfile:
      type: "RuntimeDefault"
  volumes:
  - name: "tmp"
    emptyDir:
      sizeLimit: "64Mi"
  containers:
  - name: "check"
    args:
    - "check"
    - "http://hamstring-operator.ops.svc:8080/readyz"
    image: "hamstring-operator:VERSION"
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
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: "hamstring-operator"
      app.kubernetes.io/instance: "hamstring"
  strategy:
    type: "Recreate"
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: "hamstring"
        app.kubernetes.io/name: "hamstring-operator"
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
    spec:
      serviceAccountName: "hamstring-operator"
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: "RuntimeDefault"
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: "hamstring"
                  app.kubernetes.io/name: "hamstring-operator"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
      containers:
      - name: "operator"
        image: "hamstring-operator:VERSION"
        imagePullPolicy: "IfNotPresent"
        env:
        - name: "HAMSTRING_WORKER_IMAGE"
          value: "hamstring-worker:VERSION"
        - name: "HAMSTRING_WATCH_NAMESPACES"
          value: "a,b"
        - name: "HAMSTRING_POLL_INTERVAL"
          value: "5s"
        - name: "HAMSTRING_HTTP_PORT"
          value: "8080"
        - name: "HAMSTRING_LEADER_ELECTION"
          value: "off"
        - name: "HAMSTRING_LOG_LEVEL"
          value: "INFO"
        - name: "HAMSTRING_LOG_FORMAT"
          value: "json"
        - name: "HAMSTRING_POD_NAME"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.name"
        - name: "HAMSTRING_POD_NAMESPACE"
          valueFrom:
            fieldRef:
              fieldPath: "metadata.namespace"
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
      volumes:
      - name: "tmp"
        emptyDir:
          sizeLimit: "64Mi"
