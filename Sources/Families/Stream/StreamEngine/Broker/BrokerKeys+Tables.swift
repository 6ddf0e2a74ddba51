/// The broker settings that Loupe does not implement, so that clients can describe all of them.
///
/// An entry is `name:type=default`. Without `=`, the default is null. A `!` after the type marks a
/// dynamic setting. The types are `b` BOOLEAN, `h` SHORT, `i` INT, `l` LONG, `d` DOUBLE,
/// `s` STRING, `L` LIST, `c` CLASS and `p` PASSWORD.
extension BrokerKeys {
  static let idle = keys(in: idleTable, "only tunes a real broker; has no effect", .idle)
  static let fixed = keys(
    in: nonDefaultTable + " " + fixedTable, "cannot be changed in Loupe", .fixed)

  private static func keys(in table: String, _ summary: String, _ support: ConfigurationKey.Support)
    -> [ConfigurationKey]
  {
    let kinds: [Character: ConfigurationKey.Kind] = [
      "b": .boolean, "h": .number(atLeast: -1, atMost: Int64(Int16.max)),
      "i": .number(atLeast: -1, atMost: Int64(Int32.max)), "l": .number(atLeast: -1, atMost: .max),
      "d": .decimal, "L": .texts, "c": .className, "p": .password,
    ]
    return table.split(whereSeparator: \.isWhitespace).map { entry in
      let sides = entry.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      let head = sides[0].split(separator: ":")
      return ConfigurationKey(
        name: String(head[0]), kind: head[1].first.flatMap { kinds[$0] } ?? .text,
        defaultValue: sides.count > 1 ? String(sides[1]) : "", summary: summary, support: support,
        hasDefault: sides.count > 1, isDynamic: head[1].hasSuffix("!"))
    }
  }

  /// Threads, buffers, metrics and the intervals of background work.
  private static let idleTable = """
    alter.log.dirs.replication.quota.window.num:i=11
    alter.log.dirs.replication.quota.window.size.seconds:i=1 auto.include.jmx.reporter:b=true
    background.threads:i!=10 broker.id.generation.enable:b=true
    connection.failed.authentication.delay.ms:i=100 controlled.shutdown.max.retries:i=3
    controlled.shutdown.retry.backoff.ms:l=5000 controller.quorum.append.linger.ms:i=25
    controller.quorum.election.backoff.max.ms:i=1000 controller.quorum.request.timeout.ms:i=2000
    controller.quorum.retry.backoff.ms:i=20 controller.quota.window.num:i=11
    controller.quota.window.size.seconds:i=1 controller.socket.timeout.ms:i=30000
    delete.records.purgatory.purge.interval.requests:i=1
    fetch.purgatory.purge.interval.requests:i=1000 group.coordinator.threads:i=1
    initial.broker.registration.timeout.ms:i=60000 inter.broker.protocol.version:s=3.7-IV4
    kafka.metrics.polling.interval.secs:i=10 log.cleaner.backoff.ms:l!=15000
    log.cleaner.dedupe.buffer.size:l!=134217728 log.cleaner.io.buffer.load.factor:d!=0.9
    log.cleaner.io.buffer.size:i!=524288
    log.cleaner.io.max.bytes.per.second:d!=1.7976931348623157E308 log.cleaner.threads:i!=1
    log.flush.offset.checkpoint.interval.ms:i=60000
    log.flush.scheduler.interval.ms:l=9223372036854775807
    log.flush.start.offset.checkpoint.interval.ms:i=60000 log.roll.jitter.hours:i=0
    max.incremental.fetch.session.cache.slots:i=1000
    metadata.log.max.record.bytes.between.snapshots:l=20971520
    metadata.log.max.snapshot.interval.ms:l=3600000 metadata.log.segment.bytes:i=1073741824
    metadata.log.segment.ms:l=604800000 metadata.max.idle.interval.ms:i=500
    metadata.max.retention.bytes:l=104857600 metadata.max.retention.ms:l=604800000
    metrics.num.samples:i=2 metrics.recording.level:s=INFO metrics.sample.window.ms:l=30000
    num.io.threads:i!=8 num.network.threads:i!=3 num.recovery.threads.per.data.dir:i!=1
    num.replica.alter.log.dirs.threads:i num.replica.fetchers:i!=1
    offsets.load.buffer.size:i=5242880 offsets.retention.check.interval.ms:l=600000
    offsets.topic.compression.codec:i=0 offsets.topic.segment.bytes:i=104857600
    producer.purgatory.purge.interval.requests:i=1000 queued.max.request.bytes:l=-1
    queued.max.requests:i=500 quota.window.num:i=11 quota.window.size.seconds:i=1
    replica.fetch.backoff.ms:i=1000 replica.fetch.max.bytes:i=1048576 replica.fetch.min.bytes:i=1
    replica.fetch.response.max.bytes:i=10485760 replica.fetch.wait.max.ms:i=500
    replica.high.watermark.checkpoint.interval.ms:l=5000 replica.socket.receive.buffer.bytes:i=65536
    replica.socket.timeout.ms:i=30000 replication.quota.window.num:i=11
    replication.quota.window.size.seconds:i=1 request.timeout.ms:i=30000
    reserved.broker.max.id:i=1000 socket.connection.setup.timeout.max.ms:l=30000
    socket.connection.setup.timeout.ms:l=10000 socket.listen.backlog.size:i=50
    socket.receive.buffer.bytes:i=102400 socket.send.buffer.bytes:i=102400
    telemetry.max.bytes:i=1048576
    transaction.abort.timed.out.transaction.cleanup.interval.ms:i=10000
    transaction.remove.expired.transaction.cleanup.interval.ms:i=3600000
    transaction.state.log.load.buffer.size:i=5242880 transaction.state.log.segment.bytes:i=104857600
    """

  /// Settings for which Loupe's behavior corresponds to a value other than Kafka's default.
  private static let nonDefaultTable = """
    connections.max.idle.ms:l=-1 controlled.shutdown.enable:b=false
    group.initial.rebalance.delay.ms:i=0 leader.imbalance.per.broker.percentage:i=0 log.dir:s=stream
    offsets.topic.num.partitions:i=1 process.roles:L=broker,controller
    sasl.enabled.mechanisms:L!=PLAIN transaction.state.log.min.isr:i=1
    transaction.state.log.num.partitions:i=1
    """

  /// Listeners, security, plug-ins, tiered storage, ZooKeeper, and limits that are built in.
  private static let fixedTable = """
    advertised.listeners:s! alter.config.policy.class.name:c authorizer.class.name:s=
    broker.heartbeat.interval.ms:i=2000 broker.id:i=1 broker.rack:s broker.session.timeout.ms:i=9000
    client.quota.callback.class:c connections.max.reauth.ms:l=0 control.plane.listener.name:s
    controller.listener.names:s controller.quorum.election.timeout.ms:i=1000
    controller.quorum.fetch.timeout.ms:i=2000 controller.quorum.voters:L=
    create.topic.policy.class.name:c delegation.token.expiry.check.interval.ms:l=3600000
    delegation.token.expiry.time.ms:l=86400000 delegation.token.master.key:p
    delegation.token.max.lifetime.ms:l=604800000 delegation.token.secret.key:p
    early.start.listeners:s eligible.leader.replicas.enable:b=false group.consumer.assignors:L
    group.consumer.heartbeat.interval.ms:i=5000 group.consumer.max.heartbeat.interval.ms:i=15000
    group.consumer.max.session.timeout.ms:i=60000 group.consumer.max.size:i=2147483647
    group.consumer.min.heartbeat.interval.ms:i=5000 group.consumer.min.session.timeout.ms:i=45000
    group.consumer.session.timeout.ms:i=45000 group.coordinator.rebalance.protocols:L=classic
    inter.broker.listener.name:s kafka.metrics.reporters:L=
    leader.imbalance.check.interval.seconds:l=300
    listener.security.protocol.map:s!=PLAINTEXT:PLAINTEXT listeners:s!=PLAINTEXT://:9092 log.dirs:s
    max.connection.creation.rate:i!=2147483647 max.connections:i!=2147483647
    max.connections.per.ip:i!=2147483647 max.connections.per.ip.overrides:s!= metadata.log.dir:s
    metric.reporters:L!= node.id:i=1 offsets.commit.required.acks:h=-1
    offsets.commit.timeout.ms:i=5000 offsets.topic.replication.factor:h=1
    password.encoder.cipher.algorithm:s=AES/CBC/PKCS5Padding password.encoder.iterations:i=4096
    password.encoder.key.length:i=128 password.encoder.keyfactory.algorithm:s
    password.encoder.old.secret:p password.encoder.secret:p principal.builder.class:c!
    producer.id.expiration.ms:i!=86400000 remote.log.index.file.cache.total.size.bytes:l!=1073741824
    remote.log.manager.task.interval.ms:l=30000 remote.log.manager.thread.pool.size:i=10
    remote.log.metadata.custom.metadata.max.bytes:i=128 remote.log.metadata.manager.class.name:s
    remote.log.metadata.manager.class.path:s remote.log.metadata.manager.impl.prefix:s=rlmm.config.
    remote.log.metadata.manager.listener.name:s remote.log.reader.max.pending.tasks:i=100
    remote.log.reader.threads:i=10 remote.log.storage.manager.class.name:s
    remote.log.storage.manager.class.path:s remote.log.storage.manager.impl.prefix:s=rsm.config.
    remote.log.storage.system.enable:b=false replica.selector.class:s
    sasl.client.callback.handler.class:c sasl.jaas.config:p!
    sasl.kerberos.kinit.cmd:s!=/usr/bin/kinit sasl.kerberos.min.time.before.relogin:l!=60000
    sasl.kerberos.principal.to.local.rules:L!=DEFAULT sasl.kerberos.service.name:s!
    sasl.kerberos.ticket.renew.jitter:d!=0.05 sasl.kerberos.ticket.renew.window.factor:d!=0.8
    sasl.login.callback.handler.class:c sasl.login.class:c sasl.login.connect.timeout.ms:i
    sasl.login.read.timeout.ms:i sasl.login.refresh.buffer.seconds:h!=300
    sasl.login.refresh.min.period.seconds:h!=60 sasl.login.refresh.window.factor:d!=0.8
    sasl.login.refresh.window.jitter:d!=0.05 sasl.login.retry.backoff.max.ms:l=10000
    sasl.login.retry.backoff.ms:l=100 sasl.mechanism.controller.protocol:s=GSSAPI
    sasl.mechanism.inter.broker.protocol:s!=GSSAPI sasl.oauthbearer.clock.skew.seconds:i=30
    sasl.oauthbearer.expected.audience:L sasl.oauthbearer.expected.issuer:s
    sasl.oauthbearer.jwks.endpoint.refresh.ms:l=3600000
    sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms:l=10000
    sasl.oauthbearer.jwks.endpoint.retry.backoff.ms:l=100 sasl.oauthbearer.jwks.endpoint.url:s
    sasl.oauthbearer.scope.claim.name:s=scope sasl.oauthbearer.sub.claim.name:s=sub
    sasl.oauthbearer.token.endpoint.url:s sasl.server.callback.handler.class:c
    sasl.server.max.receive.size:i=524288 security.inter.broker.protocol:s=PLAINTEXT
    security.providers:s socket.request.max.bytes:i=104857600 ssl.allow.dn.changes:b=false
    ssl.allow.san.changes:b=false ssl.cipher.suites:L!= ssl.client.auth:s!=none
    ssl.enabled.protocols:L!=TLSv1.2,TLSv1.3 ssl.endpoint.identification.algorithm:s!=https
    ssl.engine.factory.class:c! ssl.key.password:p! ssl.keymanager.algorithm:s!=SunX509
    ssl.keystore.certificate.chain:p! ssl.keystore.key:p! ssl.keystore.location:s!
    ssl.keystore.password:p! ssl.keystore.type:s!=JKS ssl.principal.mapping.rules:s=DEFAULT
    ssl.protocol:s!=TLSv1.3 ssl.provider:s! ssl.secure.random.implementation:s!
    ssl.trustmanager.algorithm:s!=PKIX ssl.truststore.certificates:p! ssl.truststore.location:s!
    ssl.truststore.password:p! ssl.truststore.type:s!=JKS
    transaction.partition.verification.enable:b!=true transaction.state.log.replication.factor:h=1
    zookeeper.clientCnxnSocket:s zookeeper.connect:s
    zookeeper.connection.timeout.ms:i zookeeper.max.in.flight.requests:i=10
    zookeeper.metadata.migration.enable:b=false zookeeper.session.timeout.ms:i=18000
    zookeeper.set.acl:b=false zookeeper.ssl.cipher.suites:L zookeeper.ssl.client.enable:b=false
    zookeeper.ssl.crl.enable:b=false zookeeper.ssl.enabled.protocols:L
    zookeeper.ssl.endpoint.identification.algorithm:s=HTTPS zookeeper.ssl.keystore.location:s
    zookeeper.ssl.keystore.password:p zookeeper.ssl.keystore.type:s
    zookeeper.ssl.ocsp.enable:b=false zookeeper.ssl.protocol:s=TLSv1.2
    zookeeper.ssl.truststore.location:s zookeeper.ssl.truststore.password:p
    zookeeper.ssl.truststore.type:s
    """
}
