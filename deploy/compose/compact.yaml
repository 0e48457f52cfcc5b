# Runs region-service, health-service and failover-service in the container of region-service.
#   docker compose -f docker-compose.yml -f deploy/compose/compact.yaml up --wait --remove-orphans
# See docs/getting-started/compose.md.
services:
  region:
    image: holdfast/control-plane:dev
    build:
      args: {SERVICE: control-plane}
    environment:
      SPRING_PROFILES_ACTIVE: ${COMPOSE_PROFILES:+monitoring}
    networks:
      default: {aliases: [health, failover]}
    # Compose stops services in reverse order, so `down` does not trigger a failover.
    depends_on:
      db-1: {condition: service_started}
      db-2: {condition: service_started}
      db-3: {condition: service_started}

  health: !reset
  failover: !reset

  declare: {image: holdfast/control-plane:dev}
  declared: {image: holdfast/control-plane:dev}
