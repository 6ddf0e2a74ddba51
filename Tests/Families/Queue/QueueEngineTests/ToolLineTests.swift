import EngineAPI
import EngineHost
import TestKit
import Testing

@testable import QueueEngine

@Suite struct ToolLineTests {
  private static let pasted = """
    rabbitmqadmin declare queue \\
      name=jobs \\
      arguments='{
        "x-max-length": 5
      }'
    publish jobs 'one
    """

  @Test func `a tool's command line ends where a shell would end it`() throws {
    let harness = try FamilyHarness(queueEngineFamily)
    let session = try harness.host.hostedSession(named: "main").session
    let text = Array(Self.pasted.utf8)
    let end = try #require(Self.pasted.utf8.firstIndex(of: UInt8(ascii: "}"))).utf16Offset(
      in: Self.pasted)
    #expect(session.extent(of: text.span, isAtEnd: false) == .statement(byteCount: end + 3))
    let cut = Array(text[..<end])
    #expect(session.extent(of: cut.span, isAtEnd: false) == .incomplete)
    let own = Array(text[(end + 3)...])
    #expect(session.extent(of: own.span, isAtEnd: true) == .statement(byteCount: own.count))
    #expect(harness.run(String(decoding: text[..<(end + 2)], as: UTF8.self)) == "queue declared")
    #expect(harness.run("rabbitmqctl list_queues name arguments").contains("x-max-length"))
  }

  /// Like the files of real brokers, this one has a parameter of a plugin that Loupe lacks.
  private static let definitions = """
    {"vhosts": [{"name": "sda"}],
     "queues": [
       {"name": "events", "vhost": "sda", "durable": true, "arguments": {"x-queue-type": "stream"}},
       {"name": "jobs", "vhost": "sda", "durable": true, "arguments": {}}],
     "exchanges": [{"name": "x", "vhost": "sda", "type": "topic", "durable": true}],
     "bindings": [
       {"source": "x", "vhost": "sda", "destination": "events", "destination_type": "queue",
        "routing_key": "#", "arguments": {}},
       {"source": "x", "vhost": "sda", "destination": "jobs", "destination_type": "queue",
        "routing_key": "#", "arguments": {}}],
     "parameters": [{"component": "shovel", "name": "mover", "vhost": "sda", "value": {}}]}
    """

  @Test func `import_definitions imports supported objects and reports skipped ones`() throws {
    let harness = try FamilyHarness(queueEngineFamily)
    let output = harness.run("rabbitmqctl import_definitions\n" + Self.definitions)
    #expect(output.contains("imported: 1 vhost, 1 exchange, 2 queues, 2 bindings"))
    #expect(output.contains("skipped: shovel mover: "), "\(output)")
  }
}
