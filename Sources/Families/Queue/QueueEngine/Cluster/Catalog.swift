import EngineAPI
import UnicodeText

/// One version of a definition, or the tombstone of that version.
package struct CatalogEntry {
  var definition: Definition
  /// When and where the version was created.
  var version: (time: Int64, node: Int)
  var isDeleted = false
  var isDurable: Bool
  var placement: QueuePlacement?
  var isExclusive = false

  /// The later version wins. A tombstone deletes only the version that it names and older ones.
  func supersedes(_ other: CatalogEntry) -> Bool {
    version == other.version ? isDeleted && !other.isDeleted : version > other.version
  }

  var tombstone: CatalogEntry {
    var entry = self
    entry.isDeleted = true
    return entry
  }

  fileprivate func write(to bytes: inout [UInt8]) {
    bytes.append(definition: definition)
    bytes.append(number: version.time)
    bytes.append(number: version.node)
    bytes.append(flag: isDeleted)
    bytes.append(optional: placement) { bytes, placement in
      bytes.append(text: placement.id)
      bytes.append(flag: placement.isQuorum)
      bytes.append(list: placement.nodes) { $0.append(number: $1) }
    }
  }

  fileprivate static func read(_ reader: inout RecordReader) throws(RecordError) -> CatalogEntry {
    CatalogEntry(
      definition: try reader.definition(), version: (try reader.number(), try reader.number()),
      isDeleted: try reader.flag(), isDurable: true, placement: try reader.optional(readPlacement))
  }

  private static func readPlacement(_ reader: inout RecordReader) throws(RecordError)
    -> QueuePlacement
  {
    let placement = QueuePlacement(
      id: try reader.text(), isQuorum: try reader.flag(),
      nodes: try reader.list { (reader) throws(RecordError) in try reader.number(Int.self) })
    guard !placement.nodes.isEmpty, placement.nodes.allSatisfy({ (0..<32).contains($0) }) else {
      throw reader.makeError("a queue has invalid nodes")
    }
    return placement
  }
}

/// A node's copy of the cluster's definitions: virtual hosts, users, permissions, policies,
/// exchanges, queues and bindings.
///
/// A stored record is a list of durable entries. Each has its definition as in the journal, its
/// version's time and node, a flag for a tombstone, and an optional ``QueuePlacement``.
///
/// **Differs:** RabbitMQ 3.10 keeps these in Mnesia, where a restarted node replaces its copy with
/// a peer's. Here it does so only after a partition. Otherwise two copies are merged, and the later
/// version of each definition wins.
struct Catalog {
  private(set) var entries: NameTable<CatalogEntry> = [:]
  private(set) var latestTime: Int64 = 0
  /// The IDs of quorum queues that this node has deleted, along with its Raft logs.
  private(set) var deletedQuorumQueues: Set<String> = []
  /// Durable changes that have not been stored yet.
  private var unstored: [CatalogEntry] = []

  init(records: [[UInt8]]) throws(EngineError) {
    for record in records {
      do throws(RecordError) {
        let stored = try RecordReader.read(record) { (reader) throws(RecordError) in
          try reader.list(CatalogEntry.read)
        }
        for entry in stored { add(entry) }
      } catch {
        throw EngineError(
          "corruption", .corruption, "a node's definitions are damaged: \(error.reason)")
      }
    }
    unstored = []
  }

  /// The entries in dependency order, so that they can be added one by one.
  var sorted: [CatalogEntry] { entries.sortedValues }

  /// - Returns: false if the catalog already has this version or a later one.
  @discardableResult
  mutating func add(_ entry: CatalogEntry) -> Bool {
    let key = entry.definition.key
    let old = entries[key]
    if let old, !entry.supersedes(old) { return false }
    entries[key] = entry
    if let old = old?.placement, old.isQuorum, entry.isDeleted || entry.placement != old {
      deletedQuorumQueues.insert(old.id)
    }
    latestTime = max(latestTime, entry.version.time)
    if entry.isDurable {
      unstored.append(entry)
    } else if let old, old.isDurable, !old.isDeleted {
      unstored.append(old.tombstone)
    }
    return true
  }

  /// The record of the changes since the last call; nil if there are none.
  mutating func takeRecord() -> [UInt8]? {
    guard !unstored.isEmpty else { return nil }
    defer { unstored = [] }
    return Self.record(of: unstored)
  }

  static func record(of entries: [CatalogEntry]) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(list: entries.filter(\.isDurable)) { $1.write(to: &$0) }
    return bytes
  }
}

extension Definition {
  /// The catalog key, shared by all versions of a definition. Keys sort by kind first.
  var key: ExactText {
    let identity: JSON =
      kind == .binding ? json : .array(["vhost", "name", "user"].map { json[$0] ?? .null })
    return ExactText("\(kind.rawValue)\(identity.serialized())")
  }
}
