import EngineAPI

/// The names under which an ``ItemRecorder`` knows the items of an index. An index name contains no
/// slash.
extension SearchIndex {
  static let documentCollectionPrefix = "documents/"

  /// Keyed by document ID.
  var documentCollection: String { Self.documentCollectionPrefix + name }
  /// Keyed by segment name.
  var segmentCollection: String { "segments/\(name)" }
  /// Keyed by ``ItemKey/text(of:)``.
  func termCollection(of field: String) -> String { "terms/\(name)/\(field)" }
}

/// Percent-encodes terms and IDs. Terms need it because they are arbitrary bytes, and because
/// strings with different bytes can compare equal.
enum ItemKey {
  static func text(of bytes: some Sequence<UInt8>) -> String {
    var output: [UInt8] = []
    for byte in bytes {
      if (0x21...0x7E).contains(byte), !"%/?#+{}".utf8.contains(byte) {
        output.append(byte)
      } else {
        output.append(UInt8(ascii: "%"))
        Hexadecimal.append(byte, to: &output)
      }
    }
    return String(decoding: output, as: UTF8.self)
  }

  static func bytes(of text: String) -> [UInt8] {
    var (rest, bytes) = (Array(text.utf8)[...], [UInt8]())
    while let byte = rest.popFirst() {
      let digits = rest.prefix(2).compactMap { Hexadecimal.value(of: $0) }
      let isEscape = byte == UInt8(ascii: "%") && digits.count == 2
      bytes.append(isEscape ? digits[0] << 4 | digits[1] : byte)
      if isEscape { rest = rest.dropFirst(2) }
    }
    return bytes
  }
}

/// Reports what requests do to documents, terms and segments.
extension ItemRecorder {
  @inline(never)
  func noteRead(of document: StoredDocument, in index: SearchIndex) {
    noteRead(ItemID(index.documentCollection, document.id))
  }

  @inline(never)
  func noteReads(of numbers: ArraySlice<UInt32>, _ reader: SegmentReader, in index: SearchIndex) {
    for number in numbers {
      guard acceptsReads else { return }
      if let document = reader.segment.stored[Int(number)] { noteRead(of: document, in: index) }
    }
  }

  @inline(never)
  func noteReads(of hits: [Hit], _ runner: SearchRunner, areTermsRead: Bool) {
    // Views follow the index of the first hit, as ``SearchRecord`` does.
    guard let first = hits.first?.target ?? runner.targets.indices.first else { return }
    let main = runner.targets[first]
    for lookup in main.compiler.lookups where areTermsRead {
      noteRead(ItemID(main.index.termCollection(of: lookup.field), ItemKey.text(of: lookup.bytes)))
    }
    for hit in hits {
      guard acceptsReads else { break }
      let target = runner.targets[hit.target]
      noteReads(of: [hit.document], target.readers[hit.reader], in: target.index)
    }
    noteUse(of: main.index.documentCollection)
  }

  /// Reports a write that is about to happen.
  /// - Parameter new: nil for a delete.
  @inline(never)
  func noteWrite(of id: String, _ new: StoredDocument?, in index: SearchIndex) {
    func fingerprint(_ document: StoredDocument) -> UInt64 {
      StableHash.hash(document.source, seed: UInt64(truncatingIfNeeded: document.version))
    }
    let old = index.documents[id]
    noteWrite(
      ItemID(index.documentCollection, id), before: old.map(fingerprint),
      after: new.map(fingerprint),
      removedCells: old.map { DocumentsViewModel.Row($0, index.mapping).content.cells } ?? [])
    guard new != nil, let old, old.source.count <= Self.comparedSizeBytesMax else { return }
    noteOldFields(of: ItemID(index.documentCollection, id), index.itemFields(of: old))
  }

  @inline(never)
  func noteRemoval(of index: SearchIndex) {
    segmentState(of: index).reportChanges(in: nil)
    index.scanDocuments(from: nil, isBackward: false) { document in
      // Report one write too many, so that the recorder knows that it is incomplete.
      let continues = acceptsWrites
      noteWrite(of: document.id, nil, in: index)
      return continues
    }
  }

  @inline(never)
  func segmentState(of index: SearchIndex) -> SegmentState { SegmentState(index, self) }
}

/// The segments and terms of an index before a refresh or a merge, to compare with those after it.
struct SegmentState {
  /// Only a scan of all postings finds the terms of a deleted document, so larger indices report
  /// only their segments.
  private static let postingCountMax = 4000

  private typealias Items = [ItemID: (fingerprint: UInt64, cells: [String])]

  private let recorder: ItemRecorder
  private let hasTerms: Bool
  private let items: Items

  fileprivate init(_ index: SearchIndex, _ recorder: ItemRecorder) {
    let fields = index.localReaders.lazy.flatMap(\.segment.fields.values)
    let postingCount = fields.reduce(index.builder.wordCount) { $0 + $1.terms.documents.count }
    (self.recorder, hasTerms) = (recorder, postingCount <= Self.postingCountMax)
    items = Self.items(of: index, hasTerms: hasTerms)
  }

  private static func items(of index: SearchIndex, hasTerms: Bool) -> Items {
    var items: Items = [:]
    for reader in index.localReaders {
      let (segment, liveCount) = (reader.segment, reader.live.count)
      items[ItemID(index.segmentCollection, segment.name)] = (
        UInt64(liveCount),
        [segment.name, "\(liveCount)", "\(segment.count - liveCount)", "", "", ""]
      )
      for (name, column) in segment.fields where hasTerms {
        let (terms, collection) = (column.terms, index.termCollection(of: name))
        for term in 0..<terms.count {
          let id = ItemID(collection, ItemKey.text(of: terms[term]))
          var item = items[id] ?? (0, [column.field.text(ofTerm: Array(terms[term])), "0", ""])
          for number in terms.documents[terms.postings(of: term)] where reader.live[number] {
            let sequenceNumber = segment.root(of: number)?.sequenceNumber ?? 0
            item.fingerprint &+= StableHash.hash(UInt64(truncatingIfNeeded: sequenceNumber + 1))
          }
          items[id] = item
        }
      }
    }
    return items
  }

  /// - Parameter index: nil if it is being deleted.
  @inline(never)
  func reportChanges(in index: SearchIndex?) {
    let new = index.map { Self.items(of: $0, hasTerms: hasTerms) } ?? [:]
    let changed = Set(items.keys).union(new.keys).filter {
      items[$0]?.fingerprint != new[$0]?.fingerprint
    }
    for id in changed.sorted(by: { ($0.collection, $0.key) < ($1.collection, $1.key) }) {
      recorder.noteWrite(
        id, before: items[id]?.fingerprint, after: new[id]?.fingerprint,
        removedCells: items[id]?.cells ?? [])
    }
  }
}
