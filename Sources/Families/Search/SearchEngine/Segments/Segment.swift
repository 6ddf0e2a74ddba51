import EngineAPI

/// A document as it was given, with its versions.
final class StoredDocument {
  let id: String
  let source: [UInt8]
  let routing: String?
  let version: Int64
  let sequenceNumber: Int64
  /// Fields whose values could not be indexed; known when it is indexed.
  var ignored: [String]
  /// In which segment it can be found, by its number, and where there; nil until a refresh.
  var place: (segment: Int, document: UInt32)?

  init(
    id: String, source: [UInt8], routing: String?, version: Int64, sequenceNumber: Int64,
    ignored: [String]
  ) {
    self.id = id
    self.source = source
    self.routing = routing
    self.version = version
    self.sequenceNumber = sequenceNumber
    self.ignored = ignored
  }

  /// Half of the source's checksum: the number says which version it is, and this that none has
  /// taken its number, as one can whose log was put back by hand.
  var checksum: UInt16 { UInt16(truncatingIfNeeded: CRC32C.checksum(source)) }
}

/// What a segment knows of one field.
struct FieldIndex {
  let field: Field
  var terms = TermIndex()
  /// How many words each document has there; empty where that does not count.
  var lengths: [UInt32] = []
  /// The same as scores take them, in a byte each.
  var norms: [UInt8] = []
  let positionNorms = PositionNorms()
  var numbers: ValueColumn<Int64>?
  let lazyNumberIndex = LazyNumberIndex()
  /// Terms by their ranks.
  var ordinals: ValueColumn<UInt32>?
  /// Nil for fields of other types.
  var vectors: VectorIndex?
  var completions: [(document: UInt32, value: FieldValue.Completion)] = []
  /// Documents that have a value.
  var documents: [UInt32] = []
}

/// Documents that became searchable together. It never changes: what is deleted is known by whoever
/// reads it (``SegmentReader``).
///
/// Objects that are searched by themselves are documents, too; they stand before the one that they
/// are in.
final class Segment {
  let number: Int
  /// Nil for objects in documents.
  let stored: [StoredDocument?]
  /// For each document the one that it is in, or itself.
  let roots: [UInt32]
  /// For objects, which field they are in and their number there.
  let nested: [UInt32: (path: String, offset: Int)]
  let fields: [String: FieldIndex]
  private let sourceSizeBytes: Int

  init(
    number: Int, stored: [StoredDocument?], roots: [UInt32],
    nested: [UInt32: (path: String, offset: Int)], fields: [String: FieldIndex]
  ) {
    self.number = number
    self.stored = stored
    self.roots = roots
    self.nested = nested
    self.fields = fields
    sourceSizeBytes = stored.reduce(0) { $0 + ($1?.source.count ?? 0) }
  }

  var count: Int { stored.count }

  /// Documents by their ids; made when it is first asked for.
  private(set) lazy var numbersByID: [String: UInt32] = {
    var numbers: [String: UInt32] = [:]
    for (number, document) in stored.enumerated() {
      if let document { numbers[document.id] = UInt32(number) }
    }
    return numbers
  }()

  private(set) lazy var orders =
    SegmentCache<[SegmentOrder.Key], SegmentOrder>(documentCount: count)
  private(set) lazy var composites =
    SegmentCache<CompositeIndex.Key, CompositeIndex>(documentCount: count)

  /// What it takes in memory, about.
  var sizeBytes: Int { indexSizeBytes + sourceSizeBytes }

  /// The same without the documents, which segments share.
  var indexSizeBytes: Int {
    fields.values.reduce(0) { sum, field in
      sum + field.terms.bytes.count
        + 4
        * (field.terms.documents.count + field.terms.positions.count + field.terms.starts.count * 2
          + field.terms.positionStarts.count + field.lengths.count)
        + 8 * (field.numbers?.values.count ?? 0) + 4 * (field.ordinals?.values.count ?? 0)
    }
  }
}

/// A segment as it is seen from some moment on: without what has been deleted until then.
struct SegmentReader {
  private(set) var segment: Segment
  private(set) var live: DocumentBits
  /// Documents with words in a field, and the sum of their lengths: what scores are made of.
  private(set) var lengths: [String: (documentCount: Int, total: Int)] = [:]
  /// Documents as a whole.
  private(set) var rootCount: Int
  /// Shared by the copies of a reader until one of them deletes a document.
  private var cache = Cache()

  private final class Cache {
    var liveRoots: [UInt32]?
  }

  init(_ segment: Segment) {
    self.segment = segment
    live = DocumentBits(allOf: segment.count)
    rootCount = segment.count - segment.nested.count
    for (name, field) in segment.fields where !field.lengths.isEmpty {
      lengths[name] = (
        field.lengths.count(where: { $0 > 0 }), field.lengths.reduce(0) { $0 + Int($1) }
      )
    }
  }

  /// Puts columns that a search has computed in the place of others.
  mutating func replace(_ names: [String], with columns: [String: FieldIndex]) {
    var fields = segment.fields
    for name in names { fields[name] = columns[name] }
    segment = Segment(
      number: segment.number, stored: segment.stored, roots: segment.roots, nested: segment.nested,
      fields: fields)
  }

  /// Builds the ordinals of text fields that were indexed before they had `fielddata`.
  mutating func load(_ fielddataFields: [String]) {
    for name in fielddataFields {
      guard var column = segment.fields[name], column.ordinals == nil else { continue }
      column.ordinals = column.terms.ordinals(documentCount: segment.count)
      replace([name], with: [name: column])
    }
  }

  var isWhole: Bool { live.count == segment.count }

  /// The documents that are neither deleted nor nested objects, in order.
  var liveRoots: [UInt32] {
    if let known = cache.liveRoots { return known }
    let found = (0..<UInt32(segment.count)).filter { live[$0] && segment.roots[Int($0)] == $0 }
    cache.liveRoots = found
    return found
  }

  /// Takes out a document, with the objects in it.
  mutating func delete(_ document: UInt32) {
    guard live[document] else { return }
    rootCount -= 1
    cache = Cache()
    var place = document
    repeat {
      live.remove(place)
      for (name, field) in segment.fields where !field.lengths.isEmpty {
        guard field.lengths[Int(place)] > 0 else { continue }
        lengths[name]?.documentCount -= 1
        lengths[name]?.total -= Int(field.lengths[Int(place)])
      }
      guard place > 0 else { break }
      place -= 1
    } while segment.roots[Int(place)] == document
  }
}

extension Array where Element: Comparable {
  /// The first place whose element is not less; the array is in order between start and end.
  func lowerBound(_ value: Element, from start: Int = 0, to end: Int? = nil) -> Int {
    (start..<Swift.max(start, end ?? count)).partitionPoint { self[$0] < value }
  }

  func binaryContains(_ value: Element) -> Bool {
    let place = lowerBound(value)
    return place < count && self[place] == value
  }
}
