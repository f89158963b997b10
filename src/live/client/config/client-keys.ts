// A key can have its values after `=`: a range, or words. With `~`, the case of the words doesn't matter.
const JAVA = `
  acks=-1|0|1|all allow.auto.create.topics=~true|false auto.commit.interval.ms=0..2147483647 auto.offset.reset
  batch.size=0..2147483647 bootstrap.resolve.timeout.ms=0.. bootstrap.servers buffer.memory=0..
  buffer.memory.allocation.strategy=~full|incremental check.crcs=~true|false
  client.dns.lookup=resolve_canonical_bootstrap_servers_only|use_all_dns_ips client.id client.rack
  compression.gzip.level=..2147483647 compression.lz4.level=1..17 compression.type=gzip|lz4|none|snappy|zstd
  compression.zstd.level=-131072..22 config.providers connections.max.idle.ms=.. default.api.timeout.ms=0..2147483647
  delivery.timeout.ms=0..2147483647 enable.auto.commit=~true|false enable.idempotence=~true|false
  enable.metrics.push=~true|false exclude.internal.topics=~true|false fetch.max.bytes=0..2147483647
  fetch.max.wait.ms=0..2147483647 fetch.min.bytes=0..2147483647 group.id group.instance.id
  group.protocol=~classic|consumer group.remote.assignor heartbeat.interval.ms=..2147483647 interceptor.classes
  internal.throw.on.fetch.stable.offset.unsupported=~true|false isolation.level=read_committed|read_uncommitted
  key.deserializer key.serializer linger.ms=0.. max.block.ms=0.. max.in.flight.requests.per.connection=1..2147483647
  max.partition.fetch.bytes=0..2147483647 max.poll.interval.ms=1..2147483647 max.poll.records=1..2147483647
  max.request.size=0..2147483647 metadata.cluster.check.enable=~true|false metadata.max.age.ms=0..
  metadata.max.idle.ms=5000.. metadata.recovery.rebootstrap.trigger.ms=0..
  metadata.recovery.strategy=~none|rebootstrap metric.reporters metrics.num.samples=1..2147483647
  metrics.recording.level=DEBUG|INFO|TRACE metrics.sample.window.ms=0.. partition.assignment.strategy
  partitioner.adaptive.partitioning.enable=~true|false partitioner.availability.timeout.ms=0.. partitioner.class
  partitioner.ignore.keys=~true|false partitioner.rack.aware=~true|false receive.buffer.bytes=-1..2147483647
  reconnect.backoff.max.ms=0.. reconnect.backoff.ms=0.. request.timeout.ms=0..2147483647 retries=0..2147483647
  retry.backoff.max.ms=0.. retry.backoff.ms=0.. sasl.client.callback.handler.class sasl.jaas.config
  sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin=.. sasl.kerberos.service.name
  sasl.kerberos.ticket.renew.jitter sasl.kerberos.ticket.renew.window.factor sasl.login.callback.handler.class
  sasl.login.class sasl.login.connect.timeout.ms=..2147483647 sasl.login.read.timeout.ms=..2147483647
  sasl.login.refresh.buffer.seconds=0..3600 sasl.login.refresh.min.period.seconds=0..900
  sasl.login.refresh.window.factor sasl.login.refresh.window.jitter sasl.login.retry.backoff.max.ms=..
  sasl.login.retry.backoff.ms=.. sasl.mechanism sasl.oauthbearer.allow.unverified.audience=~true|false
  sasl.oauthbearer.allow.unverified.issuer=~true|false sasl.oauthbearer.assertion.algorithm=~es256|rs256
  sasl.oauthbearer.assertion.claim.aud sasl.oauthbearer.assertion.claim.exp.seconds=0..86400
  sasl.oauthbearer.assertion.claim.iss sasl.oauthbearer.assertion.claim.jti.include=~true|false
  sasl.oauthbearer.assertion.claim.nbf.seconds=0..3600 sasl.oauthbearer.assertion.claim.sub
  sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
  sasl.oauthbearer.assertion.private.key.passphrase sasl.oauthbearer.assertion.template.file
  sasl.oauthbearer.client.credentials.client.id sasl.oauthbearer.client.credentials.client.secret
  sasl.oauthbearer.clock.skew.seconds=..2147483647 sasl.oauthbearer.expected.audience sasl.oauthbearer.expected.issuer
  sasl.oauthbearer.header.urlencode=~true|false sasl.oauthbearer.jwks.endpoint.refresh.ms=..
  sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms=.. sasl.oauthbearer.jwks.endpoint.retry.backoff.ms=..
  sasl.oauthbearer.jwks.endpoint.url sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.jwt.validator.class
  sasl.oauthbearer.scope sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name
  sasl.oauthbearer.token.endpoint.url security.protocol=~plaintext|sasl_plaintext|sasl_ssl|ssl security.providers
  send.buffer.bytes=-1..2147483647 session.timeout.ms=..2147483647 share.acknowledgement.mode share.acquire.mode
  socket.connection.setup.timeout.max.ms=.. socket.connection.setup.timeout.ms=.. ssl.cipher.suites
  ssl.enabled.protocols ssl.endpoint.identification.algorithm ssl.engine.factory.class ssl.key.password
  ssl.keymanager.algorithm ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.location ssl.keystore.password
  ssl.keystore.type ssl.protocol ssl.provider ssl.secure.random.implementation ssl.trustmanager.algorithm
  ssl.truststore.certificates ssl.truststore.location ssl.truststore.password ssl.truststore.type
  transaction.timeout.ms=..2147483647 transaction.two.phase.commit.enable=~true|false transactional.id
  value.deserializer value.serializer
`;

const LIBRDKAFKA = `
  acks allow.auto.create.topics=~true|false|t|f|1|0 api.version.fallback.ms=0..604800000
  api.version.request=~true|false|t|f|1|0 api.version.request.timeout.ms=1..300000
  auto.commit.enable=~true|false|t|f|1|0 auto.commit.interval.ms=0..86400000
  auto.offset.reset=~smallest|earliest|beginning|largest|latest|end|error batch.num.messages=1..1000000
  batch.size=1..2147483647 bootstrap.servers broker.address.family=~any|v4|v6 broker.address.ttl=0..86400000
  broker.version.fallback builtin.features check.crcs=~true|false|t|f|1|0
  client.dns.lookup=~use_all_dns_ips|resolve_canonical_bootstrap_servers_only client.id client.rack
  client.software.name client.software.version compression.codec=~none|gzip|snappy|lz4|zstd
  compression.level=-1..12 compression.type=~none|gzip|snappy|lz4|zstd connections.max.idle.ms=0..2147483647
  consume.callback.max.messages=0..1000000 coordinator.query.interval.ms=1..3600000 debug
  delivery.report.only.error=~true|false|t|f|1|0 delivery.timeout.ms=0..2147483647
  enable.auto.commit=~true|false|t|f|1|0 enable.auto.offset.store=~true|false|t|f|1|0
  enable.gapless.guarantee=~true|false|t|f|1|0 enable.idempotence=~true|false|t|f|1|0
  enable.metrics.push=~true|false|t|f|1|0 enable.partition.eof=~true|false|t|f|1|0
  enable.random.seed=~true|false|t|f|1|0 enable.sasl.oauthbearer.unsecure.jwt=~true|false|t|f|1|0
  enable.ssl.certificate.verification=~true|false|t|f|1|0 enabled_events=0..2147483647
  fetch.error.backoff.ms=0..300000 fetch.max.bytes=0..2147483135 fetch.message.max.bytes=1..1000000000
  fetch.min.bytes=0..2147483647 fetch.queue.backoff.ms=0..300000 fetch.wait.max.ms=0..300000 group.id
  group.instance.id group.protocol=~classic|consumer group.protocol.type group.remote.assignor
  heartbeat.interval.ms=1..3600000 https.ca.location https.ca.pem internal.termination.signal=0..128
  isolation.level=~read_uncommitted|read_committed linger.ms=0..900000 log.connection.close=~true|false|t|f|1|0
  log.queue=~true|false|t|f|1|0 log.thread.name=~true|false|t|f|1|0 log_level=0..7 max.in.flight=1..1000000
  max.in.flight.requests.per.connection=1..1000000 max.partition.fetch.bytes=1..1000000000
  max.poll.interval.ms=1..86400000 max.poll.records=1..2147483647 message.copy.max.bytes=0..1000000000
  message.max.bytes=1000..1000000000 message.send.max.retries=0..2147483647 message.timeout.ms=0..2147483647
  metadata.broker.list metadata.max.age.ms=1..86400000 metadata.recovery.rebootstrap.trigger.ms=0..2147483647
  metadata.recovery.strategy=~none|rebootstrap msg_order_cmp offset.store.method offset.store.path
  offset.store.sync.interval.ms=-1..86400000 partition.assignment.strategy plugin.library.paths
  partitioner=random|consistent|consistent_random|murmur2|murmur2_random|fnv1a|fnv1a_random
  produce.offset.report=~true|false|t|f|1|0 queue.buffering.backpressure.threshold=1..1000000
  queue.buffering.max.kbytes=1..2147483647 queue.buffering.max.messages=0..2147483647 queue.buffering.max.ms=0..900000
  queued.max.messages.kbytes=1..2097151 queued.min.messages=1..10000000 queuing.strategy=~fifo|lifo
  receive.message.max.bytes=1000..2147483647 reconnect.backoff.jitter.ms=0..3600000
  reconnect.backoff.max.ms=0..3600000 reconnect.backoff.ms=0..3600000 request.required.acks
  request.timeout.ms=1..900000 retries=0..2147483647 retry.backoff.max.ms=1..300000 retry.backoff.ms=1..300000
  sasl.kerberos.keytab sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin=0..86400000
  sasl.kerberos.principal sasl.kerberos.service.name sasl.mechanism sasl.mechanisms
  sasl.oauthbearer.assertion.algorithm=~rs256|es256 sasl.oauthbearer.assertion.claim.aud
  sasl.oauthbearer.assertion.claim.exp.seconds=1..2147483647 sasl.oauthbearer.assertion.claim.iss
  sasl.oauthbearer.assertion.claim.jti.include=~true|false|t|f|1|0
  sasl.oauthbearer.assertion.claim.nbf.seconds=0..2147483647 sasl.oauthbearer.assertion.claim.sub
  sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.jwt.template.file
  sasl.oauthbearer.assertion.private.key.file sasl.oauthbearer.assertion.private.key.passphrase
  sasl.oauthbearer.assertion.private.key.pem sasl.oauthbearer.client.credentials.client.id
  sasl.oauthbearer.client.credentials.client.secret sasl.oauthbearer.client.id sasl.oauthbearer.client.secret
  sasl.oauthbearer.config sasl.oauthbearer.extensions
  sasl.oauthbearer.grant.type=~client_credentials|urn:ietf:params:oauth:grant-type:jwt-bearer
  sasl.oauthbearer.metadata.authentication.type=~none|azure_imds|aws_iam sasl.oauthbearer.method=~default|oidc
  sasl.oauthbearer.scope sasl.oauthbearer.sub.claim.name sasl.oauthbearer.token.endpoint.url sasl.password
  sasl.username security.protocol=~plaintext|ssl|sasl_plaintext|sasl_ssl session.timeout.ms=1..3600000
  share.acknowledgement.mode socket.blocking.max.ms=1..60000 socket.connection.setup.timeout.ms=1000..2147483647
  socket.keepalive.enable=~true|false|t|f|1|0 socket.max.fails=0..1000000 socket.nagle.disable=~true|false|t|f|1|0
  socket.receive.buffer.bytes=0..100000000 socket.send.buffer.bytes=0..100000000 socket.timeout.ms=10..300000
  ssl.ca.certificate.stores ssl.ca.location ssl.ca.pem ssl.certificate.location ssl.certificate.pem ssl.cipher.suites
  ssl.crl.location ssl.curves.list ssl.endpoint.identification.algorithm=~none|https ssl.engine.id ssl.engine.location
  ssl.key.location ssl.key.password ssl.key.pem ssl.keystore.location ssl.keystore.password ssl.providers
  ssl.sigalgs.list statistics.interval.ms=0..86400000 sticky.partitioning.linger.ms=0..900000 topic.blacklist
  topic.metadata.propagation.max.ms=0..3600000 topic.metadata.refresh.fast.cnt=0..1000
  topic.metadata.refresh.fast.interval.ms=1..60000 topic.metadata.refresh.interval.ms=-1..3600000
  topic.metadata.refresh.sparse=~true|false|t|f|1|0 transaction.timeout.ms=1000..2147483647 transactional.id
`;

/** The settings of Java's producer and consumer in Kafka 4.4, with their values. @source ConfigDef */
export const JAVA_KEYS: ReadonlyMap<string, string | undefined> = parseKeys(JAVA);
/** The settings of librdkafka 2.15, with their values. @source CONFIGURATION.md, and `kcat -X list` */
export const KCAT_KEYS: ReadonlyMap<string, string | undefined> = parseKeys(LIBRDKAFKA);
/** The settings that decide where and how a client connects. */
export const CONNECTION_KEY: RegExp = /^(?:bootstrap\.servers|metadata\.broker\.list|security\.protocol|sasl\.|ssl\.)/;

/** Whether Java's client or librdkafka has a setting. */
export function isClientKey(key: string): boolean {
  return JAVA_KEYS.has(key) || KCAT_KEYS.has(key);
}

function parseKeys(table: string): Map<string, string | undefined> {
  return new Map(table.match(/\S+/g)!.map((entry) => entry.split("=") as [string, string | undefined]));
}
