apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.org
spec:
  group: example.org
  scope: Namespaced
  names: {kind: Widget, plural: widgets, singular: widget, shortNames: [wd], categories: [all]}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Size, type: integer, jsonPath: .spec.size}
        - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                size: {type: integer}
                period: {type: string, x-kubernetes-validations: [{rule: 'true', message: wrong}]}
                parts:
                  type: array
                  items: {type: object, properties: {name: {type: string}, count: {type: integer}}}
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
            status:
              type: object
              x-kubernetes-preserve-unknown-fields: true
