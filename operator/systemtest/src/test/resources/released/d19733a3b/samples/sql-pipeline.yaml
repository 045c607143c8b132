# Sums orders exactly once into the table defined in totals.sql. To run the pipeline locally without a cluster, see
# README.md in this directory. On a cluster, first create the table and the Secret:
#   kubectl create secret generic shop-database --from-literal=password=…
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
      config:
        riskService: http://127.0.0.1:8099
      onPoison:
        deadLetterTopic: invalid-orders
      template:
        image: registry.example/team/orders:1
    - name: totals
      type: sql
      inputs:
        topics: [accepted-orders]
      config:
        url: jdbc:postgresql://shop-database:5432/shop
        username: orders
        password: {name: shop-database, key: password}
        statement: |
          INSERT INTO customer_totals AS totals (customer, orders, cents)
          VALUES (:value.customer, 1, :value.cents)
          ON CONFLICT (customer) DO UPDATE
          SET orders = totals.orders + 1, cents = totals.cents + EXCLUDED.cents
      onPoison:
        deadLetterTopic: unbooked-orders
