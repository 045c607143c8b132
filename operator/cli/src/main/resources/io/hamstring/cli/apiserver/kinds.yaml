# The built-in kinds, described like those of a CustomResourceDefinition.
- group: ''
  names: {kind: Namespace, plural: namespaces, shortNames: [ns]}
  versions: [{name: v1, subresources: {status: {}}}]
- group: ''
  scope: Namespaced
  names: {kind: Pod, plural: pods, shortNames: [po]}
  versions:
    - name: v1
      subresources: {status: {}, log: {}}
      additionalPrinterColumns:
        - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
        - {name: Status, type: string, jsonPath: .status.phase}
        - {name: Restarts, type: integer, jsonPath: '.status.containerStatuses[0].restartCount'}
        - {name: IP, type: string, jsonPath: .status.podIP}
- group: ''
  scope: Namespaced
  names: {kind: ConfigMap, plural: configmaps, shortNames: [cm]}
  versions: [{name: v1}]
- group: ''
  scope: Namespaced
  names: {kind: Secret, plural: secrets}
  versions: [{name: v1}]
- group: ''
  scope: Namespaced
  names: {kind: Service, plural: services, shortNames: [svc]}
  versions: [{name: v1, subresources: {status: {}}}]
- group: ''
  scope: Namespaced
  names: {kind: ServiceAccount, plural: serviceaccounts, shortNames: [sa]}
  versions: [{name: v1}]
- group: ''
  scope: Namespaced
  names: {kind: Event, plural: events, shortNames: [ev]}
  versions:
    - name: v1
      additionalPrinterColumns:
        - {name: Type, type: string, jsonPath: .type}
        - {name: Reason, type: string, jsonPath: .reason}
        - {name: Object, type: string, jsonPath: .involvedObject.name}
        - {name: Message, type: string, jsonPath: .message}
- group: apps
  scope: Namespaced
  names: {kind: Deployment, plural: deployments, shortNames: [deploy]}
  versions:
    - name: v1
      subresources: {status: {}, scale: {}}
      additionalPrinterColumns:
        - {name: Ready, type: integer, jsonPath: .status.readyReplicas}
        - {name: Up-to-date, type: integer, jsonPath: .status.updatedReplicas}
        - {name: Desired, type: integer, jsonPath: .spec.replicas}
- group: apiextensions.k8s.io
  names: {kind: CustomResourceDefinition, plural: customresourcedefinitions, shortNames: [crd]}
  versions: [{name: v1, subresources: {status: {}}}]
- group: policy
  scope: Namespaced
  names: {kind: PodDisruptionBudget, plural: poddisruptionbudgets, shortNames: [pdb]}
  versions: [{name: v1, subresources: {status: {}}}]
- group: networking.k8s.io
  scope: Namespaced
  names: {kind: NetworkPolicy, plural: networkpolicies, shortNames: [netpol]}
  versions: [{name: v1}]
- group: rbac.authorization.k8s.io
  names: {kind: ClusterRole, plural: clusterroles}
  versions: [{name: v1}]
- group: rbac.authorization.k8s.io
  names: {kind: ClusterRoleBinding, plural: clusterrolebindings}
  versions: [{name: v1}]
- group: rbac.authorization.k8s.io
  scope: Namespaced
  names: {kind: Role, plural: roles}
  versions: [{name: v1}]
- group: rbac.authorization.k8s.io
  scope: Namespaced
  names: {kind: RoleBinding, plural: rolebindings}
  versions: [{name: v1}]
- group: coordination.k8s.io
  scope: Namespaced
  names: {kind: Lease, plural: leases}
  versions:
    - name: v1
      additionalPrinterColumns:
        - {name: Holder, type: string, jsonPath: .spec.holderIdentity}
