import EngineAPI

/// The documents that searches saw at some point, described relative to the current documents.
struct SavedView {
  /// Current documents with this sequence number or a higher one are not in the view.
  private let sequenceNumberEnd: Int64
  /// The documents in the view that have since been replaced or deleted.
  private let retired: [StoredDocument]

  /// The view of the index's last refresh.
  init(_ index: SearchIndex) {
    let first = index.builder.stored.lazy.compactMap { $0 }.first
    sequenceNumberEnd = first?.sequenceNumber ?? index.nextSequenceNumber
    retired = index.pendingDeletions
  }

  /// The view of a cursor.
  init(_ readers: [SegmentReader], of index: SearchIndex) {
    let documents = Self.documents(in: readers)
    sequenceNumberEnd = documents.reduce(0) { max($0, $1.sequenceNumber &+ 1) }
    retired = documents.filter { !index.documents.contains($0) }
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    sequenceNumberEnd = try reader.signed()
    retired = try SearchChange.changes(in: try reader.array()).compactMap {
      guard case .document(_, let id, let routing, let version, let number, let source) = $0
      else { return nil }
      return StoredDocument(
        id: id, source: source, routing: routing, version: version, sequenceNumber: number,
        ignored: [])
    }
  }

  /// An estimate of the encoded size.
  var sizeBytes: Int { retired.reduce(0) { $0 + 32 + $1.source.count } }

  func append(to bytes: inout [UInt8]) {
    Varint.append(signed: sequenceNumberEnd, to: &bytes)
    var changes: [UInt8] = []
    for document in retired { SearchChange(document, in: "").append(to: &changes) }
    bytes.append(sized: changes)
  }

  /// Rebuilds the view from an index that has just been refreshed.
  func readers(from index: SearchIndex) -> [SegmentReader] {
    var readers = index.localReaders
    for position in readers.indices {
      for (number, document) in readers[position].segment.stored.enumerated()
      where document?.sequenceNumber ?? .min >= sequenceNumberEnd {
        readers[position].delete(UInt32(number))
      }
    }
    guard !retired.isEmpty else { return readers.filter { $0.live.count > 0 } }
    // Index order breaks ties between hits, so the retired documents cannot simply come last.
    let all = (Self.documents(in: readers) + retired).sorted {
      $0.sequenceNumber < $1.sequenceNumber
    }
    var reader = SegmentReader(Self.builder(of: all, index).build(number: index.nextSegmentNumber))
    index.segmentCount += 1
    reader.load(index.mapping.fielddataFields)
    return [reader]
  }

  /// Makes an index that has just been refreshed show this view until its next refresh.
  func install(in index: SearchIndex) {
    let buffered = Self.documents(in: index.localReaders).filter {
      $0.sequenceNumber >= sequenceNumberEnd
    }
    let visible = readers(from: index)
    index.localReaders = []
    for reader in visible {
      let segment = reader.segment
      index.adopt(
        reader.hasNoDeletions ? segment : SegmentMerger([reader]).merge(number: segment.number))
    }
    for document in buffered { document.location = nil }
    index.builder = Self.builder(of: buffered, index)
    index.pendingDeletions = retired
  }

  private static func documents(in readers: [SegmentReader]) -> [StoredDocument] {
    readers.flatMap { reader in reader.liveRoots.compactMap { reader.segment.stored[Int($0)] } }
  }

  /// Skips a document that the current mapping rejects.
  private static func builder(of documents: [StoredDocument], _ index: SearchIndex)
    -> SegmentBuilder
  {
    var builder = SegmentBuilder()
    for document in documents {
      guard let source = try? JSON(parsing: document.source),
        let parsed = try? DocumentParser.parse(
          source, id: document.id, index.mapping, isStored: true),
        let analyzed = try? builder.analyze(parsed.documents, index.analysis, nil)
      else { continue }
      document.ignored = parsed.ignored
      builder.add(document, analyzed)
    }
    return builder
  }
}
