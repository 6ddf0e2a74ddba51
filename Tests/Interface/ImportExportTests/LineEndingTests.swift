import Testing

@Suite struct LineEndingTests {
  @Test(arguments: [
    ("doc\nuse shop\ndb.getName().length\n", "4"),
    ("search\nPUT /a\n\ncurl -s \\\n localhost:9200/a/_count\n", "\"count\": 0"),
    ("queue\nrabbitmqadmin declare queue \\\n name=z\nrabbitmqctl list_queues\n", "z\t0"),
    (
      "stream\nkafka-topics.sh --create \\\n --topic t\n"
        + "kafka-console-producer.sh --topic t <<END\none\nEND\n"
        + "kafka-console-producer.sh --topic t\ntwo\n\nconsume t from=earliest\n", "\ttwo"
    ),
  ])
  func `a script with CRLF runs as it does with LF`(script: String, expected: String) {
    let plain = ImportHarness().reply(script)
    let lines = script.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(plain.contains(expected), "\(plain)")
    #expect(ImportHarness().reply(lines.joined(separator: "\r\n")) == plain)
  }
}
