# MySQL with a replica for reads; the service has its addresses in its own file.
services:
  site: {build: ./site, ports: ["80:8080"], mem_limit: 1g}
  source:
    image: mysql:8
    command: --max-connections=40 --skip-log-bin --log-bin=binlog
    volumes: ["./conf.d:/etc/mysql/conf.d"]
  reader:
    image: bitnami/mysql:8.0
    environment: [MYSQL_REPLICATION_MODE=slave, MYSQL_MASTER_HOST=source, MYSQL_EXTRA_FLAGS=--wait_timeout=60]
  spare: {image: "mariadb:11"}
