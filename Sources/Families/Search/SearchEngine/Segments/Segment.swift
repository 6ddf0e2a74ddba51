import EngineAPI
import UnicodeText

/// A document's original source, with its version and sequence number.
final class StoredDocument {
  let id: String
  let source: [UInt8]
  let routing: String?
  let version: Int64
  let sequenceNumber: Int64
  /// The fields whose values could not be indexed (`_ignored`). Set at indexing time.
  var ignored: [String]
  /// The document's segment number and its number within that segment; nil until a refresh.
  var location: (segment: Int, document: UInt32)?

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

  /// The low 16 bits of the source's CRC-32C. It detects a sequence number that was reused for
  /// another document, which can happen if the log was restored manually.
  var checksum: UInt16 { UInt16(truncatingIfNeeded: CRC32C.checksum(source)) }
}

/// The inverted index and doc values of one field in a segment.
struct FieldIndex {
  let field: Field
  var terms = TermIndex()
  /// The field length of each document, in tokens; empty if the field does not track lengths.
  var lengths: [UInt32] = []
  /// The field lengths encoded in one byte each, as scoring uses them.
  var norms: [UInt8] = []
  let positionNorms = PositionNorms()
  var numbers: ValueColumn<Int64>?
  let lazyNumberIndex = LazyNumberIndex()
  /// The term ordinals of each document. An ordinal is a term's rank in sorted order.
  var ordinals: ValueColumn<UInt32>?
  /// The vector index; nil unless this is a vector field.
  var vectors: VectorIndex?
  var completions: [(document: UInt32, value: FieldValue.Completion)] = []
  /// The documents that have a value in this field.
  var documents: [UInt32] = []
}

/// An immutable set of documents that became searchable together. ``SegmentReader`` tracks
/// deletions.
///
/// Nested objects are separate documents that precede their parent document.
final class Segment {
  let number: Int
  /// The stored form of each document; nil for nested objects.
  let stored: [StoredDocument?]
  /// The root document of each document. A top-level document is its own root.
  let roots: [UInt32]
  /// The field path of each nested object, and its offset within that field.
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

  /// The last document with each ID, and links to earlier ones with that ID. Built on first use.
  private lazy var numbersByID: (last: [ExactText: UInt32], earlier: [UInt32: UInt32]) = {
    var (last, earlier) = ([ExactText: UInt32](), [UInt32: UInt32]())
    for case (let number, let document?) in zip(UInt32(0)..., stored) {
      if let old = last.updateValue(number, forKey: ExactText(document.id)) {
        earlier[number] = old
      }
    }
    return (last, earlier)
  }()

  /// The documents with an ID: its versions, and the documents of different shards.
  func numbers(of id: String) -> [UInt32] {
    guard let last = numbersByID.last[ExactText(id)] else { return [] }
    return Array(sequence(first: last) { self.numbersByID.earlier[$0] })
  }

  private var shardColumn: ShardColumn?

  func shards(_ layout: ShardLayout) -> ShardColumn {
    let column = shardColumn ?? ShardColumn(self, layout)
    shardColumn = column
    return column
  }

  private(set) lazy var orders =
    SegmentCache<[SegmentOrder.Key], SegmentOrder>(documentCount: count)
  private(set) lazy var composites =
    SegmentCache<CompositeIndex.Key, CompositeIndex>(documentCount: count)

  /// The approximate memory usage.
  var sizeBytes: Int { indexSizeBytes + sourceSizeBytes }

  /// The approximate memory usage without the stored documents, which segments share.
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

/// A point-in-time view of a segment that hides deleted documents.
struct SegmentReader {
  private(set) var segment: Segment
  private(set) var live: DocumentBits
  /// Scoring statistics per field: the number of documents with tokens, and their total length.
  private(set) var lengths: [String: (documentCount: Int, total: Int)] = [:]
  /// The number of live top-level documents.
  private(set) var rootCount: Int
  /// Shared by the copies of a reader until one of them deletes a document.
  private var cache = Cache()

  private final class Cache {
    var liveRoots: [UInt32]?
    var shardStatistics: [String: [(documentCount: Int, termCount: Int)]] = [:]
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

  /// Replaces the named fields with columns computed by a search.
  mutating func replace(_ names: [String], with columns: [String: FieldIndex]) {
    cache = Cache()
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

  var hasNoDeletions: Bool { live.count == segment.count }

  /// The documents that are neither deleted nor nested objects, in order.
  var liveRoots: [UInt32] {
    if let known = cache.liveRoots { return known }
    let found = (0..<UInt32(segment.count)).filter { live[$0] && segment.roots[Int($0)] == $0 }
    cache.liveRoots = found
    return found
  }

  /// For each shard, the live documents with terms in a field, and their total number of terms.
  func statistics(of field: Field, _ layout: ShardLayout) -> [(documentCount: Int, termCount: Int)]
  {
    if let known = cache.shardStatistics[field.name] { return known }
    var totals = Array(repeating: (documentCount: 0, termCount: 0), count: layout.count)
    guard let index = segment.fields[field.name] else { return totals }
    let shards = segment.shards(layout)
    let hasLengths = field.type.isText && !index.lengths.isEmpty
    let countsPostings = hasLengths ? !field.hasFrequencies : index.terms.count > 0
    for document in index.documents where live[document] {
      let length = hasLengths ? Int(index.lengths[Int(document)]) : 1
      if length > 0 { totals[shards[document]].documentCount += 1 }
      if !countsPostings { totals[shards[document]].termCount += length }
    }
    for document in countsPostings ? index.terms.documents : [] where live[document] {
      totals[shards[document]].termCount += 1
    }
    cache.shardStatistics[field.name] = totals
    return totals
  }

  /// Marks a document and its nested objects as deleted.
  mutating func delete(_ document: UInt32) {
    guard live[document] else { return }
    rootCount -= 1
    cache = Cache()
    var current = document
    repeat {
      live.remove(current)
      for (name, field) in segment.fields where !field.lengths.isEmpty {
        guard field.lengths[Int(current)] > 0 else { continue }
        lengths[name]?.documentCount -= 1
        lengths[name]?.total -= Int(field.lengths[Int(current)])
      }
      guard current > 0 else { break }
      current -= 1
    } while segment.roots[Int(current)] == document
  }
}

extension Array where Element: Comparable {
  /// Returns the first index whose element is not less than `value`. The range from `start` to
  /// `end` must be sorted.
  func lowerBound(_ value: Element, from start: Int = 0, to end: Int? = nil) -> Int {
    (start..<Swift.max(start, end ?? count)).partitionPoint { self[$0] < value }
  }

  func binaryContains(_ value: Element) -> Bool {
    let index = lowerBound(value)
    return index < count && self[index] == value
  }
}
