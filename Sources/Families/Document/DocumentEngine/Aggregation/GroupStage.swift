import EngineAPI

/// `$group`: combines the documents with the same key into one.
final class GroupStage: Stage {
  private let key: Expression
  /// Set if the key is a field, which can be encoded without decoding it.
  private let keyPath: FieldPath?
  private let names: [String]
  private let accumulators: [any Accumulator]
  private let scope: ExpressionScope
  private let context: CommandContext
  private let next: any Stage
  private var encoder = KeyEncoder()
  private var table = KeyTable()
  /// The key of each group, as it appears in the group's first document.
  private var keys: [BSONValue?] = []
  private var untilPoll = ScanProducer.pollInterval

  init(
    _ key: Expression, _ fields: [(name: String, accumulator: any Accumulator)],
    _ scope: ExpressionScope, _ next: any Stage
  ) {
    self.key = key
    keyPath = key.fieldPath
    (names, accumulators) = (fields.map(\.name), fields.map(\.accumulator))
    self.scope = scope
    self.next = next
    context = scope.context
    encoder.collation = context.collation
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    scope.enter(document)
    scope.metadata = metadata
    let group = try group(document)
    for accumulator in accumulators { try accumulator.add(group, scope) }
    untilPoll -= 1
    if untilPoll == 0 {
      try context.poll(taking: table.sizeBytes / 16)
      untilPoll = ScanProducer.pollInterval
    }
    return true
  }

  @inline(__always)
  private func group(_ document: UnsafeRawPointer) throws(EngineError) -> Int {
    encoder.clear()
    var value: BSONValue?
    var view: BSONView?
    if let (found, isExact) = keyPath?.view(in: document), isExact {
      view = found
      if let found { encoder.append(found) } else { encoder.append(nil) }
    } else {
      value = try key.evaluate(scope)
      encoder.append(value)
    }
    let (group, isNew) = encoder.bytes.withUnsafeBytes { table.insert($0) }
    if isNew {
      let key = view.map(\.value) ?? value
      keys.append(key)
      for accumulator in accumulators { try accumulator.begin(key: key) }
    }
    return group
  }

  func finish() throws(EngineError) {
    var (writer, sizeBytes) = (BSONWriter(), 0)
    for (group, key) in keys.enumerated() {
      writer.clear()
      writer.append("_id", key ?? .null)
      for (name, accumulator) in zip(names, accumulators) {
        let value = try accumulator.value(group) ?? .null
        try context.admit(value)
        writer.append(name, value)
        try ValueLimits.check(sizeBytes: writer.bytes.count)
      }
      sizeBytes += writer.bytes.count
      let next = next
      let wantsMore = try writer.finish { (document) throws(EngineError) in
        try next.take(document, DocumentMetadata())
      }
      if !wantsMore { break }
    }
    try context.check(.group, sizeBytes: sizeBytes)
    table = KeyTable()
    keys = []
    try next.finish()
  }
}
