# A single Kafka broker for evaluation, without TLS. Port 9092 requires no authentication, and port 9095 accepts the
# SCRAM-SHA-512 user "demo" with the password "demo-password". Data is stored in an emptyDir volume and is lost when the
# pod is deleted.
apiVersion: v1
kind: Service
metadata:
  name: kafka-bootstrap
spec:
  selector:
    app: kafka
  ports:
    - name: open
      port: 9092
    - name: scram
      port: 9095
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kafka
spec:
  selector:
    matchLabels:
      app: kafka
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app: kafka
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: kafka
          image: hamstring-broker:0.9.0
          # The advertised address, the data directory, and the broker settings that add port 9095.
          args:
            - kafka-bootstrap.$(NAMESPACE).svc:9092
            - /var/lib/hamstring
            - listeners=CLIENTS://:9092,SCRAM://:9095,INTERNAL://127.0.0.1:9093,CONTROLLER://127.0.0.1:9094
            - advertised.listeners=CLIENTS://kafka-bootstrap.$(NAMESPACE).svc:9092,SCRAM://kafka-bootstrap.$(NAMESPACE).svc:9095,INTERNAL://127.0.0.1:9093
            - listener.security.protocol.map=CLIENTS:PLAINTEXT,SCRAM:SASL_PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
            - sasl.enabled.mechanisms=SCRAM-SHA-512
            - listener.name.scram.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
            - hamstring.scram.users=SCRAM-SHA-512=[name=demo,password=demo-password]
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - containerPort: 9092
            - containerPort: 9095
          readinessProbe:
            tcpSocket:
              port: 9092
            periodSeconds: 2
          resources:
            requests:
              cpu: 100m
              memory: 640Mi
            limits:
              # Leaves headroom for the send and show commands, which run in the same container.
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/hamstring
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: data
          emptyDir: {}
        - name: tmp
          emptyDir: {}
