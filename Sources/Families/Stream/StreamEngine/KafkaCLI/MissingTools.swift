import EngineAPI

/// The programs of Kafka and its ecosystem that Loupe does not emulate.
enum MissingTools {
  private static let origins: KeyValuePairs<String, String> = [
    "a tool of Kafka": """
    kafka-acls kafka-broker-api-versions kafka-client-metrics kafka-cluster kafka-delegation-tokens
    kafka-e2e-latency kafka-features kafka-jmx kafka-metadata-shell kafka-mirror-maker
    kafka-replica-verification kafka-server-start kafka-server-stop kafka-storage
    kafka-streams-application-reset kafka-verifiable-consumer kafka-verifiable-producer
    zookeeper-server-start zookeeper-server-stop zookeeper-shell
    """,
    "a tool of Kafka 4": """
    kafka-console-share-consumer kafka-groups kafka-share-consumer-perf-test kafka-share-groups
    kafka-streams-groups
    """,
    "part of Kafka Connect":
      "connect-distributed connect-mirror-maker connect-plugin-path connect-standalone",
    "a tool of Confluent's Schema Registry": """
    kafka-avro-console-consumer kafka-avro-console-producer kafka-json-schema-console-consumer
    kafka-json-schema-console-producer kafka-protobuf-console-consumer
    kafka-protobuf-console-producer
    """,
  ]

  /// - Returns: nil if the line invokes none of them.
  static func refusal(of words: [Word]) -> EngineError? {
    let isWrapped = words.first.map { KafkaCLILine.commandPrefixes.contains($0.text) } == true
    for word in words.prefix(isWrapped ? .max : 1) {
      let file = word.text.split(separator: "/").last ?? ""
      let name = file.hasSuffix(".sh") ? file.dropLast(3) : file
      for (origin, names) in origins
      where names.split(whereSeparator: \.isWhitespace).contains(name) {
        return KafkaCLI.unsupported(
          "\(name) is \(origin). Loupe follows Kafka 3.7 and does not emulate this program.",
          hint: "`\\help` lists the commands")
      }
    }
    return nil
  }
}
