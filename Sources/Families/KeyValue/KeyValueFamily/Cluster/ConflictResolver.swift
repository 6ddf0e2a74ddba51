import EngineAPI
import KeyValueEngine
import Simulation
import Topologies

/// Resolves the versions of a key according to the `merge=` setting.
struct ConflictResolver {
  private static let textLengthMax = 60

  let merging: RingSettings.ConflictResolution
  /// An empty engine that encodes and decodes values.
  let codec: KeyValueNode

  var convergent: ConvergentValues { ConvergentValues(codec: codec) }

  /// The value that a command sees. If there are siblings, it is the newest one.
  func value(of state: KeyState, at now: Int64) throws(EngineError) -> EncodedValue? {
    guard merging == .crdt else { return state.siblings(at: now).last?.value }
    return try convergent.value(of: state).flatMap { $0.isLive(at: now) ? $0 : nil }
  }

  func merge(_ one: KeyState, _ other: KeyState) -> KeyState { merging.merge(one, other) }

  /// A string in quotes, or a collection's type and elements.
  func text(of value: EncodedValue) throws(EngineError) -> String {
    let (type, words) = try codec.contents(of: value)
    let quoted = words.map { QuotedBytes.text(of: $0) }
    return ((type == "string" ? [] : [type]) + quoted).joined(separator: " ")
  }

  /// The key's value or siblings, shortened for a view or an error.
  func summary(of state: KeyState, at now: Int64) throws(EngineError) -> String {
    func short(_ value: EncodedValue) throws(EngineError) -> String {
      let text = try text(of: value)
      return text.count > Self.textLengthMax ? text.prefix(Self.textLengthMax - 1) + "…" : text
    }
    guard let value = try value(of: state, at: now) else {
      return try value(of: state, at: .min) == nil ? "deleted" : "expired"
    }
    guard merging == .siblings else { return try short(value) }
    return try state.siblings(at: now).map { (sibling) throws(EngineError) in
      "\(try short(sibling.value)) \(sibling.clock.text)"
    }.joined(separator: ", ")
  }
}

extension RingSettings.ConflictResolution {
  func merge(_ one: KeyState, _ other: KeyState) -> KeyState {
    self == .lastWriteWins ? one.newer(other) : one.joined(with: other)
  }
}

extension KeyState {
  /// A write under `merge=lww`.
  init(_ value: EncodedValue?, timestamp: Int64, coordinator: Int) {
    let content = value.map { Content.value($0) } ?? .tombstone
    let dot = Dot(node: coordinator, counter: 0)
    self.init(versions: [Version(content: content, timestamp: timestamp, dot: dot)])
  }
}
