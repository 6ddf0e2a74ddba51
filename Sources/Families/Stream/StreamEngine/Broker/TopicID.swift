import EngineAPI

/// The UUID of a topic. A topic that is deleted and created again gets a different one.
///
/// **Source:** KIP-516. **Differs:** it is computed from the topic's creation record instead of
/// drawn at random, so every broker derives the same ID and none has to be stored.
package struct TopicID: Hashable, Sendable, CustomStringConvertible {
  static let sizeBytes = 16

  private let bytes: [UInt8]

  init(number: Int, name: String, createdMilliseconds: Int64) {
    let high = StableHash.hash(UInt64(number), seed: UInt64(bitPattern: createdMilliseconds))
    bytes = BigEndian.bytes(high) + BigEndian.bytes(StableHash.hash(name, seed: high))
  }

  /// - Returns: nil for the zero UUID, which means no ID.
  init?(_ bytes: [UInt8]) {
    guard bytes.count == Self.sizeBytes, bytes.contains(where: { $0 != 0 }) else { return nil }
    self.bytes = bytes
  }

  /// The value of a UUID field.
  package var value: Value { .bytes(bytes) }

  /// The 22 characters of URL-safe Base64 that Kafka's tools print.
  package var description: String {
    String(Base64.text(of: bytes).prefix(22).map { $0 == "+" ? "-" : $0 == "/" ? "_" : $0 })
  }
}

/// Resolves topic IDs for code outside the engine.
package protocol TopicDirectory {
  func topicName(withID id: TopicID) -> String?
}

extension Change.TopicRecord {
  var id: TopicID { TopicID(number: number, name: name, createdMilliseconds: createdMilliseconds) }
}
