import EngineAPI

/// The build side of a hash join: encoded keys, each with the numbers of its documents.
final class JoinTable {
  private var keys = KeyTable()
  private var lists: [[Int]] = []
  /// The collection's documents as they were when the table was built.
  fileprivate(set) var records: RecordStore?

  /// Adds a document number under `key`. Numbers must be added in ascending order.
  func add(_ number: Int, for key: [UInt8]) {
    let (index, isNew) = key.withUnsafeBytes { keys.insert($0) }
    if isNew { lists.append([]) }
    if lists[index].last != number { lists[index].append(number) }
  }

  subscript(key: [UInt8]) -> [Int] {
    key.withUnsafeBytes { keys.find($0) }.map { lists[$0] } ?? []
  }
}

/// The join tables of one command. The pipeline of a `$lookup` is planned again for each input
/// document, so its tables must outlive it.
final class JoinTableCache {
  /// How a join table's keys are derived from each document.
  enum Keys: Hashable {
    /// Each value that a query on the path tests.
    case matches(path: [UInt8])
    /// A compound key with the values of a list of expressions.
    case values(BSONDocument)
    /// Each element of the array that an expression evaluates to.
    case elements(BSONDocument)
  }

  /// A table, which is valid for one version of its collection and one collation.
  final class Entry {
    fileprivate let version: Int
    fileprivate let collation: Collation?
    private(set) var table: JoinTable?
    /// The number of times the table has been requested.
    fileprivate(set) var requestCount = 0

    fileprivate init(version: Int, _ collation: Collation?) {
      (self.version, self.collation) = (version, collation)
    }

    /// - Parameter add: adds the keys of a record.
    func build(
      of collection: Collection, _ context: CommandContext,
      _ add: (JoinTable, _ record: Int, _ document: UnsafeRawPointer) throws(EngineError) -> Void
    ) throws(EngineError) -> JoinTable {
      let built = JoinTable()
      built.records = collection.records
      var next = 0
      while let (record, document) = built.records?.next(from: next) {
        next = record + 1
        try context.spend(bytes: 64)
        try add(built, record, document)
      }
      table = built
      return built
    }
  }

  private var entries: [Int: [Keys: Entry]] = [:]

  func entry(_ keys: Keys, of collection: Collection, _ collation: Collation?) -> Entry {
    let version = collection.records.version
    var entry = entries[collection.id]?[keys] ?? Entry(version: version, collation)
    if entry.version != version || entry.collation != collation {
      entry = Entry(version: version, collation)
    }
    entry.requestCount += 1
    entries[collection.id, default: [:]][keys] = entry
    return entry
  }
}
