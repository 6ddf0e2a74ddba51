import EngineAPI

extension StreamManual {
  /// Lines of Kafka's own tools.
  static let pasted: [ManualPage] = [
    ManualPage(
      "kafka-topics.sh", group: "pasted lines",
      syntax: "--create|--list|--describe|--alter|--delete [--topic NAME] [--partitions N]",
      summary: "Manages topics. Connection options are ignored; unsupported options are errors.",
      examples: [
        .init("kafka-topics.sh --create --topic orders --partitions 3", "Created topic orders."),
        .init("kafka-topics.sh --list --bootstrap-server localhost:9092", "orders"),
      ]),
    ManualPage(
      "kafka-console-producer.sh", group: "pasted lines",
      syntax: "--topic NAME [--property parse.key=true] [--property key.separator=:]",
      summary: "Sends each following line as a record, until an empty line.",
      examples: [
        .init("kafka-console-producer.sh --topic orders\ntea\ncoffee", ""),
        .init("kafka-console-consumer.sh --topic orders --from-beginning", "tea\ncoffee"),
      ]),
    ManualPage(
      "kafka-console-consumer.sh", group: "pasted lines",
      syntax: "--topic NAME [--from-beginning] [--group NAME] [--max-messages N]",
      summary: "Prints the existing records and exits without waiting for more."),
    ManualPage(
      "kafka-consumer-groups.sh", group: "pasted lines",
      syntax: "--list|--describe|--reset-offsets|--delete [--group NAME]",
      summary: "Lists, describes and deletes consumer groups, and resets their offsets."),
    ManualPage(
      "kafka-configs.sh", group: "pasted lines",
      syntax: "--topic NAME|--broker ID --describe [--all]|--alter [--add-config a=b]",
      summary: "Shows or changes the settings of a topic or a broker."),
    ManualPage(
      "kafka-get-offsets.sh", group: "pasted lines",
      syntax: "[--topic NAME|--topic-partitions NAME:0-2] [--time earliest|latest|MILLISECONDS]",
      summary: "Prints each partition's first offset, end offset, or offset at a timestamp."),
    ManualPage(
      "kafka-delete-records.sh", group: "pasted lines", syntax: "--offset-json-file 'JSON'",
      summary: "Deletes the records before an offset. Give the JSON itself, not a file."),
    ManualPage(
      "kafka-leader-election.sh", group: "pasted lines",
      syntax:
        "--election-type preferred|unclean --topic NAME --partition N|--all-topic-partitions",
      summary: "In a cluster, elects the preferred leader, or a leader for an offline partition."),
    ManualPage(
      "kafka-reassign-partitions.sh", group: "pasted lines",
      syntax: "--generate|--execute|--verify|--cancel|--list [--reassignment-json-file 'JSON']",
      summary: "In a cluster, moves replicas between brokers. Give the JSON itself, not a file."),
    ManualPage(
      "kafka-metadata-quorum.sh", group: "pasted lines", syntax: "describe --status|--replication",
      summary: "In a cluster, shows the active controller and the lag of the other voters."),
    ManualPage(
      "kcat", group: "pasted lines", syntax: "-C|-P|-L|-Q -t TOPIC [-o OFFSET] [-c N] [-f FORMAT]",
      summary: "Runs kcat and kafkacat commands. Use `echo … | kcat -P` to send records.",
      examples: [
        .init("echo 'hello' | kcat -P -t greetings", ""),
        .init("kcat -C -t greetings -f '%o: %s'", "0: hello"),
      ]),
  ]
}
