import Core

/// A request as it came from a client, taken out of its frame.
///
///     size 4 │ message 2 │ its version 2 │ number 4 │ client's id │ fields
///
/// The size does not count itself. What the fields mean is the engine's to know.
///
/// **Source:** Kafka's protocol guide, "Request Header".
struct KafkaRequest {
  /// `socket.request.max.bytes`
  static let sizeBytesMax = 100 << 20
  static let saslAuthenticate = 36

  /// Messages by their numbers.
  private static let names: [Int: String] = [
    0: "Produce", 1: "Fetch", 2: "ListOffsets", 3: "Metadata", 8: "OffsetCommit", 9: "OffsetFetch",
    10: "FindCoordinator", 11: "JoinGroup", 12: "Heartbeat", 13: "LeaveGroup", 14: "SyncGroup",
    15: "DescribeGroups", 16: "ListGroups", 17: "SaslHandshake", 18: "ApiVersions",
    19: "CreateTopics", 20: "DeleteTopics", 21: "DeleteRecords", 22: "InitProducerId",
    23: "OffsetForLeaderEpoch", 24: "AddPartitionsToTxn", 25: "AddOffsetsToTxn", 26: "EndTxn",
    28: "TxnOffsetCommit", 32: "DescribeConfigs", 33: "AlterConfigs", 35: "DescribeLogDirs",
    36: "SaslAuthenticate", 37: "CreatePartitions", 42: "DeleteGroups",
    44: "IncrementalAlterConfigs", 47: "OffsetDelete", 60: "DescribeCluster",
    65: "DescribeTransactions", 66: "ListTransactions",
  ]

  /// `Fetch/11`
  var title: String
  var message: Int
  /// Comes back with the answer.
  var number: [UInt8]
  var clientID: String
  var fields: [UInt8]

  /// - Parameter frame: without its size.
  /// - Returns: nil for a message that is not known, or is cut off.
  init?(_ frame: Span<UInt8>) {
    func integer(at place: Int) -> Int {
      Int(Int16(truncatingIfNeeded: Int(frame[place]) << 8 | Int(frame[place + 1])))
    }
    guard frame.count >= 10, let name = Self.names[integer(at: 0)] else { return nil }
    let nameSize = max(0, integer(at: 8))
    guard frame.count >= 10 + nameSize else { return nil }
    message = integer(at: 0)
    title = "\(name)/\(integer(at: 2))"
    number = (4..<8).map { frame[$0] }
    clientID = String(decoding: (10..<10 + nameSize).map { frame[$0] }, as: UTF8.self)
    fields = frame.extracting((10 + nameSize)...).withUnsafeBufferPointer { Array($0) }
  }

  /// The name by which a client logs in: `access ∅ name ∅ password`, behind the size of all.
  var userName: String {
    let parts = fields.dropFirst(4).split(separator: 0, omittingEmptySubsequences: false)
    return parts.count == 3 ? String(decoding: parts[1], as: UTF8.self) : ""
  }
}
