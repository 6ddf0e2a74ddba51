/// The syntax of each tool.
///
/// **Source:** the options of the tools of Kafka 3.7, and of kcat 1.7.
extension KafkaCLILine.Tool {
  var syntax: ToolSyntax {
    switch self {
    case .topics: .topics
    case .consoleProducer: .consoleProducer
    case .consoleConsumer: .consoleConsumer
    case .consumerGroups: .consumerGroups
    case .configs: .configs
    case .getOffsets, .runClass: .getOffsets
    case .deleteRecords: .deleteRecords
    case .leaderElection: .leaderElection
    case .reassignPartitions: .reassignPartitions
    case .metadataQuorum: .metadataQuorum
    case .dumpLog: .dumpLog
    case .logDirectories: .logDirectories
    case .transactions: .transactions
    case .producerTest: .producerTest
    case .consumerTest: .consumerTest
    case .kcat, .kafkacat: .kcat
    }
  }
}

extension ToolSyntax {
  /// Connection and authentication options. They are ignored, because a line always runs against
  /// this engine.
  private static let servers =
    "--bootstrap-server=* --broker-list=* --zookeeper=* --bootstrap-controller=* "
  /// The file of an administration tool only configures its connection. That of a producer or
  /// consumer can change results, so those tools refuse it.
  private static let connection = servers + "--command-config= "

  /// The targets of `--reset-offsets`.
  static let resetTargets = [
    "--to-earliest", "--to-latest", "--to-current", "--to-offset", "--to-datetime", "--by-duration",
    "--shift-by",
  ]

  fileprivate static let topics = ToolSyntax(
    actions: [
      "--list": "--topic= --exclude-internal",
      "--describe": """
      --topic= --topic-id= --exclude-internal --if-exists --topics-with-overrides
      --unavailable-partitions --under-replicated-partitions --under-min-isr-partitions
      --at-min-isr-partitions
      """,
      "--create": """
      --topic= --partitions= --replication-factor= --replica-assignment= --config=* --if-not-exists
      """,
      "--alter": "--topic= --partitions= --replica-assignment= --config=* --if-exists",
      "--delete": "--topic= --if-exists",
    ], common: connection,
    unsupported: "--delete-config")

  fileprivate static let consoleProducer = ToolSyntax(
    // Records are sent at once and in one step, so timeouts, retries and buffers have no effect.
    common: servers + """
      --topic= --property=* --producer-property=* --request-required-acks= --compression-codec=?
      --batch-size= --max-partition-memory-bytes= --sync --timeout=
      --request-timeout-ms= --max-block-ms= --message-send-max-retries= --retry-backoff-ms=
      --metadata-expiry-ms= --max-memory-bytes= --socket-buffer-size=
      """, unsupported: "--line-reader --reader-config --producer.config --command-config")

  fileprivate static let consoleConsumer = ToolSyntax(
    // The consumer never waits, and formatting never fails.
    common: servers + """
      --topic= --group= --partition= --offset= --from-beginning --max-messages= --isolation-level=
      --property=* --formatter-property=* --consumer-property=* --key-deserializer=
      --value-deserializer= --timeout-ms= --skip-message-on-error --include=
      --whitelist= --formatter=
      """,
    unsupported: "--formatter-config --enable-systest-events --consumer.config --command-config",
    exclusive: [
      "--group --partition", "--group --offset", "--from-beginning --offset",
      "--topic --include --whitelist", "--partition --include --whitelist",
    ])

  fileprivate static let consumerGroups = ToolSyntax(
    actions: [
      "--list": "--state=?",
      "--describe": "--group=* --all-groups --members --state --offsets --verbose",
      "--delete": "--group=* --all-groups",
      "--reset-offsets": """
      --group=* --all-groups --topic=* --all-topics --dry-run --execute --export --to-earliest
      --to-latest --to-current --to-offset= --to-datetime= --by-duration= --shift-by=
      """,
      "--delete-offsets": "--group= --topic=*",
    ], common: connection + "--timeout=", unsupported: "--from-file",
    exclusive: [
      "--dry-run --execute", "--group --all-groups", "--topic --all-topics",
      "--members --state --offsets", resetTargets.joined(separator: " "),
    ])

  fileprivate static let configs = ToolSyntax(
    actions: ["--describe": "--all", "--alter": "--add-config=* --delete-config=* --force"],
    common: connection
      + "--entity-type= --entity-name= --entity-default --topic= --broker= --broker-defaults",
    unsupported: """
      --add-config-file --client --client-defaults --user --user-defaults --ip --ip-defaults
      --broker-logger
      """,
    exclusive: [
      "--entity-name --entity-default --topic --broker --broker-defaults",
      "--entity-type --broker --broker-defaults",
    ])

  fileprivate static let getOffsets = ToolSyntax(
    common: connection + """
      --topic= --partitions= --topic-partitions= --time= --exclude-internal-topics --max-wait-ms=
      """, unsupported: "--offsets",
    exclusive: ["--topic-partitions --topic", "--topic-partitions --partitions"])

  fileprivate static let deleteRecords = ToolSyntax(common: connection + "--offset-json-file=")

  fileprivate static let leaderElection = ToolSyntax(
    common: connection + """
      --admin.config= --election-type= --topic= --partition= --all-topic-partitions
      --path-to-json-file=
      """,
    exclusive: [
      "--topic --all-topic-partitions --path-to-json-file",
      "--partition --all-topic-partitions --path-to-json-file",
    ])

  fileprivate static let reassignPartitions = ToolSyntax(
    // There are no throttles to preserve, and no racks.
    actions: [
      "--generate": "--topics-to-move-json-file= --broker-list= --disable-rack-aware",
      "--execute": "--reassignment-json-file= --additional",
      "--verify": "--reassignment-json-file= --preserve-throttles",
      "--cancel": "--reassignment-json-file= --preserve-throttles", "--list": "",
    ], common: "--bootstrap-server=* --command-config=",
    unsupported: "--throttle --replica-alter-log-dirs-throttle --timeout")

  fileprivate static let metadataQuorum = ToolSyntax(
    actions: ["describe": "--status --replication"], common: connection,
    unsupported: "--human-readable", exclusive: ["--status --replication"])

  fileprivate static let dumpLog = ToolSyntax(
    common: "--files= --print-data-log --deep-iteration",
    unsupported: """
      --verify-index-only --index-sanity-check --max-bytes --max-message-size --offsets-decoder
      --transaction-log-decoder --cluster-metadata-decoder --key-decoder-class
      --value-decoder-class --skip-record-metadata
      """)

  fileprivate static let logDirectories = ToolSyntax(
    actions: ["--describe": "--topic-list= --broker-list="],
    common: "--bootstrap-server=* --command-config=")

  fileprivate static let transactions = ToolSyntax(
    actions: [
      "list": "", "describe": "--transactional-id=",
      "describe-producers": "--topic= --partition= --broker-id=",
    ], common: connection, unsupported: "abort find-hanging")

  fileprivate static let producerTest = ToolSyntax(
    common: servers + """
      --topic= --num-records= --record-size= --throughput= --producer-props=* ...
      """,
    unsupported: """
      --payload-file --payload-delimiter --print-metrics --transactional-id
      --transaction-duration-ms --producer.config --command-config
      """)

  fileprivate static let consumerTest = ToolSyntax(
    // Kafka itself ignores the thread counts.
    common: servers + """
      --topic= --messages= --num-records= --timeout= --threads=
      --num-fetch-threads= --socket-buffer-size=
      """,
    unsupported: """
      --group --from-latest --fetch-size --print-metrics --show-detailed-stats --hide-header
      --reporting-interval --date-format --consumer.config --command-config
      """, exclusive: ["--messages --num-records"])

  fileprivate static let kcat = ToolSyntax(
    actions: [
      "-C": "-t= -p= -o= -c= -f= -K= -J -Z", "-P": "-t= -p= -k= -K= -H=* -z= -c= -l= -Z",
      "-G=": "-o= -c= -f= -K= -J -Z ...", "-L": "-t=", "-Q": "-t=",
    ], common: "-b=* -X=* -m= -d=* -e -E -q -u -v", unsupported: "-F -D -s -r -T -O -M -U -V -h",
    exclusive: ["-J -f"])
}
