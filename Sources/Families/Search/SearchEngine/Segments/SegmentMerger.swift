/// Merges several segments into one and drops deleted documents. Search results and their order do
/// not change.
struct SegmentMerger {
  private typealias Part = (index: FieldIndex, numbers: [UInt32])

  private let readers: [SegmentReader]
  /// The new document numbers for each input segment; `UInt32.max` for deleted documents.
  private let numbers: [[UInt32]]
  private let count: Int

  init(_ readers: [SegmentReader]) {
    self.readers = readers
    var next: UInt32 = 0
    numbers = readers.map { reader in
      (0..<UInt32(reader.segment.count)).map { document in
        guard reader.live[document] else { return .max }
        next += 1
        return next - 1
      }
    }
    count = Int(next)
  }

  func merge(number: Int) -> Segment {
    var stored: [StoredDocument?] = []
    var roots: [UInt32] = []
    stored.reserveCapacity(count)
    roots.reserveCapacity(count)
    var nested: [UInt32: (path: String, offset: Int)] = [:]
    for (reader, numbers) in zip(readers, numbers) {
      for (document, new) in numbers.enumerated() where new != .max {
        stored.append(reader.segment.stored[document])
        roots.append(numbers[Int(reader.segment.roots[document])])
      }
      for (document, object) in reader.segment.nested where numbers[Int(document)] != .max {
        nested[numbers[Int(document)]] = object
      }
    }
    let names = Set(readers.flatMap { $0.segment.fields.keys }).sorted()
    var fields: [String: FieldIndex] = [:]
    for name in names { fields[name] = merge(field: name) }
    return Segment(number: number, stored: stored, roots: roots, nested: nested, fields: fields)
  }

  private func merge(field name: String) -> FieldIndex? {
    let parts: [Part] = zip(readers, numbers).compactMap { reader, numbers in
      reader.segment.fields[name].map { ($0, numbers) }
    }
    guard let last = parts.last else { return nil }
    var index = FieldIndex(field: last.index.field)
    var numberPairs: [(document: UInt32, value: Int64)] = []
    var vectors: [UInt32: [Float]] = [:]
    if parts.contains(where: { !$0.index.lengths.isEmpty }) {
      index.lengths = [UInt32](repeating: 0, count: count)
    }
    for (part, numbers) in parts {
      for document in part.documents {
        let new = numbers[Int(document)]
        guard new != .max else { continue }
        index.documents.append(new)
        if !part.lengths.isEmpty { index.lengths[Int(new)] = part.lengths[Int(document)] }
        if let values = part.numbers?[document] {
          for value in values { numberPairs.append((new, value)) }
        }
        if let vector = part.vectors?[document] { vectors[new] = Array(vector) }
      }
      index.completions += part.completions.compactMap { completion in
        let new = numbers[Int(completion.document)]
        return new == .max ? nil : (new, completion.value)
      }
    }
    index.norms = index.lengths.map(LengthNorm.byte)
    index.vectors = VectorIndex(vectors, index.field)
    if parts.contains(where: { $0.index.numbers != nil }) {
      index.numbers = ValueColumn(
        numberPairs, documentCount: count, keepsOrder: index.field.type.isRange)
    }
    mergeTerms(parts, into: &index)
    return index
  }

  private func mergeTerms(_ parts: [Part], into index: inout FieldIndex) {
    guard parts.contains(where: { $0.index.terms.count > 0 || !$0.index.lengths.isEmpty }) else {
      return
    }
    index.terms = TermIndex(
      merging: parts.map { .init(terms: $0.index.terms, numbers: $0.numbers) },
      hasPositions: index.field.type.isText)
    if parts.contains(where: { $0.index.ordinals != nil }) {
      index.ordinals = index.terms.ordinals(documentCount: count)
    }
  }
}
