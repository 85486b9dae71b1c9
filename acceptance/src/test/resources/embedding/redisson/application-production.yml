# ConfiguredServersTest starts the stand-in, and must not write to it.
spring.data.redis.cluster:
  nodes:
    - ${cluster}
    - ${cluster}
    - ${ONLY_IN_PRODUCTION:${cluster}}
