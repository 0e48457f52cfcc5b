# ShopApplication, on the Spring Boot and JDBC libraries of a service's image, and a container for psql.
apiVersion: v1
kind: Pod
metadata:
  name: SECRET_NAME
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  enableServiceLinks: false
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: shop
      image: IMAGE_region-service
      command:
        - bash
        - -c
        - |
          printf -v libraries ':%s' lib/spring-{aop,beans,context,core,expression,jdbc,tx}-[0-9]* \
            lib/spring-boot{,-autoconfigure,-jdbc,-persistence,-sql,-transaction}-[0-9]* \
            lib/{HikariCP,commons-logging,jakarta.annotation-api,jspecify}-[0-9]* \
            lib/{micrometer-{commons,observation},postgresql,slf4j-api,snakeyaml}-[0-9]*
          exec java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "/app$libraries" shop.ShopApplication
      env: [{name: SPRING_CONFIG_IMPORT, value: /run/secrets/postgresql/shop/application.yaml}]
      volumeMounts:
        - &database {name: database, mountPath: /run/secrets/postgresql/shop, readOnly: true}
        - {name: application, mountPath: /app/shop, readOnly: true}
      securityContext: &restricted {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    - name: psql
      image: IMAGE_node-agent
      command: [sleep, infinity]
      volumeMounts: [*database]
      securityContext: *restricted
  volumes:
    - {name: database, secret: {secretName: SECRET_NAME}}
    - {name: application, configMap: {name: SECRET_NAME}}
