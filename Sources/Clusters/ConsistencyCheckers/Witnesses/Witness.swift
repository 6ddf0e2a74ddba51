import Core

/// A small set of operations that demonstrates a violation.
public struct Witness: Equatable, Sendable {
  /// An operation or a transaction.
  public struct Entry: Equatable, Sendable {
    public var client: String
    /// For the diagram: `read → 1`, `T2`.
    public var label: String
    /// The full description of the operation or transaction.
    public var detail: String
    public var start: Int
    /// The completion time; nil if the outcome is unknown.
    public var end: Int?
    /// Whether the entry is part of the violation, rather than merely concurrent with it.
    public var isMarked = true
  }

  /// The violated property or the anomaly: `not linearizable`, `G-single-item`.
  public var name: String
  public var explanation: String
  public var entries: [Entry]

  /// - Parameter record: a history in Loupe's own format.
  /// - Returns: nil if there is no violation, or none was found within the search limits.
  package init?(of record: JSON) throws(EngineError) {
    let found: Witness?
    if let entries = record["txns"] {
      found =
        record["model"] == "rw-register"
        ? try Self.ofRegisters(entries) : try Self.ofLists(entries)
    } else {
      found = record["model"] == "bank" ? Self.ofBank(record) : try Self.ofObjects(record)
    }
    guard let found else { return nil }
    self = found
  }

  init(_ name: String, _ explanation: String, _ entries: [Entry]) {
    (self.name, self.explanation, self.entries) = (name, explanation, entries)
  }

  /// The first completion after which a history is invalid. Later ones cannot make it valid again.
  static func firstViolation(among ends: [Int], _ isViolated: (_ time: Int) -> Bool) -> Int? {
    let ends = ends.sorted()
    let index = ends.partitionPoint { !isViolated($0) }
    return index < ends.count ? ends[index] : nil
  }

  static func shortened(_ value: JSON) -> String {
    let text = value == .null ? "nil" : value.text
    return text.count > 120 ? text.prefix(20) + " … " + text.suffix(40) : text
  }

  static func client(_ name: JSON?) -> String {
    guard let name, name != .null else { return "client" }
    return name.integer == nil ? name.text : "p\(name.text)"
  }
}
