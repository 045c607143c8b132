# Orders and payments are merged by shop and sorted by time. Two stages with timers read the result: "unpaid" reports orders
# without a payment, and "totals" sums the orders per five minutes. To run the pipeline locally, see README.md in this directory.
apiVersion: hamstring.io/v1alpha1
kind: HamstringPipeline
metadata:
  name: shops
spec:
  kafka:
    bootstrapServers: kafka-bootstrap:9092
  stages:
    - name: by-shop
      type: repartition
      inputs:
        topics: [orders, payments]
      config:
        key: /shop
        timestamp: /at
      onPoison:
        deadLetterTopic: invalid-events
    - name: sorted
      type: sort
      inputs:
        stages: [by-shop]
      config:
        lateness: 30s
        late: forward
    - name: unpaid
      type: custom
      inputs:
        stages: [sorted]
      outputs:
        topics: [unpaid-orders]
      processor:
        className: org.example.UnpaidOrders
      template:
        image: registry.example/team/shops:1
    - name: totals
      type: custom
      inputs:
        stages: [sorted]
      outputs:
        topics: [shop-totals]
      processor:
        className: org.example.ShopTotals
      template:
        image: registry.example/team/shops:1
