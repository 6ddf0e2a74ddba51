import EngineAPI

/// One logged change in a journal record.
enum Operation {
  case insert(record: Int, BSONDocument)
  /// - Parameters:
  ///   - key: `{_id: …}`
  ///   - change: a ``DocumentDiff``, or the whole new document.
  ///   - before: the pre-image, if the collection records pre-images.
  case update(
    record: Int, key: BSONDocument, change: BSONDocument, isDiff: Bool, before: BSONDocument?)
  case delete(record: Int, key: BSONDocument, before: BSONDocument?)
  /// A DDL command such as `{create: "users", …}`, and the database that it ran in.
  case command(database: String, BSONDocument)
}

/// The operations of one statement or transaction, written atomically as one journal record.
///
/// Integers are varints, and documents are length-prefixed:
///
/// | field | |
/// | --- | --- |
/// | time | milliseconds since 1970 (signed) |
/// | timestamp | of the first operation, 8 bytes; incremented by one for each later operation |
/// | flags | 1: a transaction; 2: always set, except by releases that ``RecordRepair`` is for; 4: has a term |
/// | term | only in a replica set: the election term of the primary that wrote the record |
/// | operations | kind, then by kind: |
/// | 1 collection | ID, UUID (16 bytes), name: the target of the following operations |
/// | 2 insert | record, document |
/// | 3 replace, 4 change | record, `{_id: …}`, document or diff |
/// | 5 delete | record, `{_id: …}` |
/// | 6 command | database, document |
/// | 7 before | document: the pre-image for the next operation |
/// | 8 session | document: an entry of the ``SessionTable``; it is not counted as an operation |
///
/// A transaction's record begins with the session entry `{txnNumber, lsid}` for change events.
struct OperationBatch {
  enum Kind: UInt8 {
    case collection = 1
    case insert, replace, change, delete, command, before, session
  }

  static let transactionFlag: UInt8 = 1
  static let exactCountsFlag: UInt8 = 2
  static let termFlag: UInt8 = 4

  /// The typical encoded size of a single-document change, used as the initial capacity.
  private static let typicalSizeBytes = 256

  private(set) var bytes: [UInt8] = []
  private(set) var count = 0
  private var collection = -1

  var isEmpty: Bool { count == 0 }

  /// - Parameter timestamp: the timestamp of the batch's first operation.
  mutating func begin(
    atMilliseconds time: Int64, _ timestamp: BSONTimestamp, isTransaction: Bool, term: Int? = nil
  ) {
    bytes.removeAll(keepingCapacity: true)
    bytes.reserveCapacity(Self.typicalSizeBytes)
    count = 0
    collection = -1
    Varint.append(signed: time, to: &bytes)
    bytes.append(littleEndian: timestamp.word)
    let flags = Self.exactCountsFlag | (isTransaction ? Self.transactionFlag : 0)
    guard let term else { return bytes.append(flags) }
    bytes.append(flags | Self.termFlag)
    bytes.append(number: term)
  }

  /// Reserves buffer capacity for upcoming operations.
  mutating func reserve(sizeBytes: Int) { bytes.reserveCapacity(bytes.count + sizeBytes) }

  /// Returns the encoded bytes and leaves the batch empty.
  mutating func take() -> [UInt8] {
    var taken: [UInt8] = []
    swap(&taken, &bytes)
    count = 0
    return taken
  }

  @inline(__always)
  private mutating func begin(_ kind: Kind, _ target: Collection, _ record: Int) {
    if target.id != collection {
      collection = target.id
      bytes.append(Kind.collection.rawValue)
      bytes.append(number: target.id)
      bytes.append(contentsOf: target.uuid)
      bytes.append(text: target.name)
    }
    bytes.append(kind.rawValue)
    bytes.append(number: record)
    count += 1
  }

  @inline(__always)
  private mutating func append(_ document: UnsafeRawPointer) {
    let whole = BSONView(.document, document).bytes
    bytes.append(count: whole.count)
    bytes.append(contentsOf: whole)
  }

  mutating func insert(_ document: UnsafeRawPointer, at record: Int, into target: Collection) {
    begin(.insert, target, record)
    append(document)
  }

  mutating func update(
    _ record: Int, from old: UnsafeRawPointer, to new: UnsafeRawPointer, in target: Collection,
    _ kind: UpdateKind
  ) {
    appendPreImage(old, target)
    let diff = DocumentDiff.make(old, new, kind)
    begin(diff == nil ? .replace : .change, target, record)
    appendKey(new)
    if let diff { bytes.append(sized: diff.bytes) } else { append(new) }
  }

  mutating func delete(_ record: Int, _ old: UnsafeRawPointer, from target: Collection) {
    appendPreImage(old, target)
    begin(.delete, target, record)
    appendKey(old)
  }

  private mutating func appendPreImage(_ old: UnsafeRawPointer, _ target: Collection) {
    guard target.keepsImages else { return }
    bytes.append(Kind.before.rawValue)
    append(old)
  }

  mutating func command(_ command: BSONDocument, in database: String) {
    bytes.append(Kind.command.rawValue)
    bytes.append(text: database)
    bytes.append(sized: command.bytes)
    count += 1
  }

  mutating func session(_ entry: BSONDocument) {
    bytes.append(Kind.session.rawValue)
    bytes.append(sized: entry.bytes)
  }

  /// Appends the document key, `{_id: …}`.
  private mutating func appendKey(_ document: UnsafeRawPointer) {
    var elements = BSONElements(document)
    while let element = elements.next() {
      guard element.isID else { continue }
      let field = element.bytes
      bytes.append(count: field.count + 5)
      bytes.append(littleEndian: UInt32(truncatingIfNeeded: field.count + 5))
      bytes.append(contentsOf: field)
      return bytes.append(0)
    }
    bytes.append(sized: BSONDocument().bytes)
  }
}

/// Decodes the operations of one journal record.
struct OperationReader {
  let milliseconds: Int64
  let timestamp: BSONTimestamp
  let isTransaction: Bool
  /// Whether the record was written by a release whose record pages could lose documents.
  let isLegacy: Bool
  /// The election term, or nil for a record that was not written in a replica set.
  let term: Int?
  /// The record's entry for the ``SessionTable``, once all operations have been read.
  private(set) var session: BSONDocument?
  /// `{txnNumber, lsid}` of a transaction, once its first operation has been read.
  private(set) var transaction: BSONDocument?
  /// The target collection of the last operation read.
  private(set) var collection = 0
  private(set) var namespace = ""
  private(set) var uuid: [UInt8] = []
  private var reader: RecordReader

  init(_ bytes: UnsafeRawBufferPointer) throws(RecordError) {
    reader = RecordReader(bytes)
    milliseconds = try reader.signed()
    timestamp = BSONTimestamp(try reader.fixed64())
    let flags = try reader.byte()
    guard flags < OperationBatch.termFlag << 1 else {
      throw reader.makeError("unknown flags \(flags)")
    }
    isTransaction = flags & OperationBatch.transactionFlag != 0
    isLegacy = flags & OperationBatch.exactCountsFlag == 0
    term = flags & OperationBatch.termFlag == 0 ? nil : try reader.number() as Int
  }

  /// The position between two operations, at which another reader of the record can resume.
  struct Position {
    fileprivate var remainingSizeBytes: Int
    fileprivate var collection: Int
    fileprivate var namespace: String
    fileprivate var uuid: [UInt8]
  }

  var position: Position {
    get {
      Position(
        remainingSizeBytes: reader.bytes.count - reader.offset, collection: collection,
        namespace: namespace, uuid: uuid)
    }
    set {
      reader = RecordReader(.init(rebasing: reader.bytes.suffix(newValue.remainingSizeBytes)))
      (collection, namespace, uuid) = (newValue.collection, newValue.namespace, newValue.uuid)
    }
  }

  private mutating func document() throws(RecordError) -> BSONDocument {
    BSONDocument(trusting: try reader.array())
  }

  /// - Returns: the next operation, or nil after the last one.
  mutating func next() throws(RecordError) -> Operation? {
    var before: BSONDocument?
    while !reader.isAtEnd {
      guard let kind = OperationBatch.Kind(rawValue: try reader.byte()) else {
        throw reader.makeError("unknown operation")
      }
      switch kind {
      case .collection:
        collection = try reader.number()
        uuid = []
        for _ in 0..<16 { uuid.append(try reader.byte()) }
        namespace = try reader.text()
      case .before: before = try document()
      case .session:
        let entry = try document()
        if entry["lsid"] == nil { session = entry } else { transaction = entry }
      case .insert: return .insert(record: try reader.number(), try document())
      case .replace, .change:
        return .update(
          record: try reader.number(), key: try document(), change: try document(),
          isDiff: kind == .change, before: before)
      case .delete:
        return .delete(record: try reader.number(), key: try document(), before: before)
      case .command: return .command(database: try reader.text(), try document())
      }
    }
    return nil
  }
}
