# Your own stages in Java: one checks and routes orders, one counts them per customer. README.md in this folder shows how to
# run them without a cluster.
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
      # The stage gets these values in init(). On a cluster, use the address of your service.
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
