import EngineAPI
import TestKit
import Testing

@testable import QueueEngine

/// `rabbitmqctl` and `rabbitmqadmin` either honor an option or reject the command before doing
/// anything.
@Suite struct ToolOptionTests {
  private let harness: FamilyHarness

  init() throws {
    harness = try FamilyHarness(queueEngineFamily)
    for line in ["queue.declare jobs durable", "publish jobs precious"] { _ = harness.run(line) }
  }

  @Test(arguments: [
    ("rabbitmqctl delete_queue jobs --dry-run", "--dry-run"),
    ("rabbitmqctl purge_queue jobs --if-empty", "--if-empty"),
    ("rabbitmqctl delete_queue jobs --if-empty=maybe", "--if-empty"),
    ("rabbitmqctl delete_queue -e jobs", "not empty"),
    ("rabbitmqctl delete_queue jobs other", "too many"),
    ("rabbitmqctl delete_queue jobs -p", "-p needs a value"),
    ("rabbitmqctl -p / delete_queue jobs --vhost other", "twice"),
    ("rabbitmqctl -n rabbit@production delete_vhost /", "--node"),
    ("sudo rabbitmqctl delete_user guest --help", "--help"),
    ("rabbitmqctl list_queues --formatter erlang", "--formatter"),
    ("rabbitmqadmin delete queue name=jobs --dry-run", "--dry-run"),
    ("rabbitmqadmin delete queue name=jobs if_empty=true", "if_empty"),
    ("rabbitmqadmin delete queue --name jobs --durable false", "--durable"),
    ("rabbitmqadmin delete queue name=jobs name=other", "twice"),
    ("rabbitmqadmin -H production purge queue name=jobs", "--host"),
    ("rabbitmqadmin -u guest -p wrong purge queue name=jobs", "ACCESS_REFUSED"),
    ("rabbitmqadmin purge exchange name=jobs", "exchange"),
    ("rabbitmqadmin get queue=jobs ackmode=ack_requeue_false payload_file=out", "payload_file"),
    ("rabbitmqadmin publish routing_key=jobs payload=YQ== payload_encoding=base64", "encoding"),
    ("rabbitmqadmin declare queue name=other durabel=false", "durabel"),
  ])
  func `a rejected command changes nothing`(line: String, reason: String) {
    let state = { ["rabbitmqctl export_definitions", "peek jobs"].map(harness.run) }
    let before = state()
    let message = harness.run(line).prefix { $0 != "\n" }
    #expect(message.hasPrefix("ERROR") && message.contains(reason), "\(message)")
    #expect(state() == before)
  }

  @Test(arguments: [
    ("rabbitmqctl -q add_vhost a --description shop", "list_vhosts description", "shop"),
    (
      "rabbitmqctl add_user -- ann -secret # a comment", "authenticate_user -- ann -secret",
      "Success"
    ),
    ("rabbitmqctl delete_queue jobs --if-empty=false -t 5", "status", "queues: 0"),
    (
      "rabbitmqadmin declare queue name=q queue_type=quorum", "list_queues -s name type",
      "q\tquorum"
    ),
    (
      "rabbitmqadmin declare user name=ann password=-x tags=", "authenticate_user -- ann -x",
      "Success"
    ),
    (
      "rabbitmqadmin -u guest -p guest -H localhost purge queue name=jobs", "list_queues -s",
      "jobs\t0"
    ),
  ])
  func `options are honored`(line: String, query: String, expected: String) {
    #expect(!harness.run(line).contains("ERROR"))
    let result = harness.run("rabbitmqctl \(query)")
    #expect(result.contains(expected), "\(result)")
  }
}
