import EngineAPI

/// `$unwind`: one document for each element of an array, with the element in place of the array.
final class UnwindStage: Stage {
  private let path: FieldPath
  /// The length of the field's name, if it is a top-level field and no index is added.
  private let plainNameCount: Int?
  private let indexName: String?
  /// The `preserveNullAndEmptyArrays` option.
  private let preservesNullAndEmpty: Bool
  private let next: any Stage
  private var buffer = DocumentBuffer()

  init(_ path: FieldPath, indexName: String?, preservesNullAndEmpty: Bool, _ next: any Stage) {
    (self.path, self.indexName, self.preservesNullAndEmpty, self.next) = (
      path, indexName, preservesNullAndEmpty, next
    )
    plainNameCount = path.names.count == 1 && indexName == nil ? path.names[0].count : nil
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    let view = path.view(in: document).view
    guard let view, view.type != .null, view.type != .undefined else {
      return preservesNullAndEmpty ? try pass(document, with: view, at: nil, metadata) : true
    }
    guard view.type == .array else { return try pass(document, with: view, at: nil, metadata) }
    var elements = view.elements
    if let plainNameCount, view.sizeBytes > 5 {
      let size = BSONView(.document, document).sizeBytes
      let (start, rest) = (view.start - document, view.start + view.sizeBytes)
      // The bytes before the array are copied once for all elements.
      buffer.begin(sizeBytesMax: size)
      buffer.append(document + 4, count: start - 4)
      while let element = elements.next() {
        buffer.count = start
        buffer.setType(element.view.type, at: start - plainNameCount - 2)
        buffer.append(element.view.start, count: element.view.sizeBytes)
        buffer.append(rest, count: size - 1 - (rest - document))
        if try !next.take(buffer.finish(), metadata) { return false }
      }
      return true
    }
    var index = 0
    while let element = elements.next() {
      if try !pass(document, with: element.view, at: index, metadata) { return false }
      index += 1
    }
    return index == 0 && preservesNullAndEmpty
      ? try pass(document, with: nil, at: nil, metadata) : true
  }

  private func pass(
    _ document: UnsafeRawPointer, with value: BSONView?, at index: Int?,
    _ metadata: DocumentMetadata
  ) throws(EngineError) -> Bool {
    var result = Unwinding.replace(path.names[...], in: document, by: value)
    if let indexName {
      result = try Unwinding.set(indexName, index.map { .int64(Int64($0)) } ?? .null, in: result)
    }
    return try next.take(result, metadata)
  }

  func finish() throws(EngineError) { try next.finish() }
}
