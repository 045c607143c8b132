# Two custom Java stages: "check" validates and routes orders, and "count" totals them per customer. To run the pipeline
# locally without a cluster, see README.md in this directory.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: orders
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: check
      type: custom
      inputs:
        topics: [orders]
      outputs:
        topics: [accepted-orders, orders-to-review]
      processor:
        className: org.example.CheckOrders
      # Passed to the stage's init() method. On a cluster, substitute the address of the real service.
      config:
        riskService: http://127.0.0.1:8099
      onPoison:
        deadLetterTopic: invalid-orders
      template:
        image: registry.example/team/orders:1
    - name: count
      type: custom
      inputs:
        topics: [accepted-orders]
      outputs:
        topics: [customer-totals]
      processor:
        className: org.example.CountOrders
      template:
        image: registry.example/team/orders:1
