import EngineAPI

/// What `$project`, `$addFields`, `$unset` and the second argument of `find` make of documents: a
/// tree over the names of fields.
///
///     {_id: 0, "a.b": 1, total: {$sum: "$items.price"}}
///
///     root ─┬─ _id: excluded
///           ├─ a ── b: included
///           └─ total: computed
///
/// Fields that stay are copied as they are encoded; computed ones come behind them, in the order of
/// the projection.
final class Projection {
  /// What becomes of the fields that a node does not name.
  enum Kind { case inclusion, exclusion, addition }

  final class Node {
    enum Content {
      case kept
      case removed
      case computed(Expression)
      case inner(Node)
    }

    var names: [FieldName] = []
    var contents: [Content] = []
    /// Somewhere below is something computed.
    var hasComputed = false

    func index(of name: String) -> Int? { names.firstIndex { $0.text == name } }
  }

  let kind: Kind
  private let root: Node
  private let scope: ExpressionScope
  private var writer = BSONWriter(capacity: 256)

  init(_ kind: Kind, _ root: Node, _ scope: ExpressionScope) {
    self.kind = kind
    self.root = root
    self.scope = scope
  }

  /// Makes a document and lets somebody look at it, in memory that is used again.
  func project<Result>(
    _ document: UnsafeRawPointer, _ metadata: DocumentMetadata,
    _ body: (UnsafeRawPointer) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    scope.enter(document)
    scope.metadata = metadata
    writer.clear()
    try write(root, BSONView(.document, document))
    // The consumer may come back here, through a stage that runs a pipeline of its own.
    var own = BSONWriter(capacity: 0)
    swap(&own, &writer)
    defer { swap(&own, &writer) }
    return try own.finish(body)
  }

  private func write(_ node: Node, _ view: BSONView) throws(EngineError) {
    var (seen, seenLater) = (0 as UInt64, Set<Int>())
    var elements = view.elements
    while let element = elements.next() {
      guard let place = node.names.firstIndex(where: { $0.matches(element) }) else {
        if kind != .inclusion { writer.append(element) }
        continue
      }
      switch node.contents[place] {
      case .kept: writer.append(element)
      case .removed: break
      case .computed(let expression):
        // A computed field takes the place of the old one, but in an inclusion it comes last.
        if kind == .inclusion { continue }
        guard let value = try expression.evaluate(scope) else { break }
        try spend(on: value)
        writer.append(element.nameBytes, value)
      case .inner(let inner):
        // An inclusion drops a scalar, so what is computed below it comes last.
        if kind == .inclusion, element.view.type != .document, element.view.type != .array {
          continue
        }
        try write(inner, element)
      }
      if place < 64 { seen |= 1 << UInt64(place) } else { seenLater.insert(place) }
    }
    guard node.hasComputed else { return }
    for (place, content) in node.contents.enumerated()
    where place < 64 ? seen & 1 << UInt64(place) == 0 : !seenLater.contains(place) {
      try writeNew(content, node.names[place].text)
    }
  }

  /// Below an array, one computed value is written once for each element.
  @inline(__always)
  private func spend(on value: BSONValue) throws(EngineError) {
    try ValueLimits.check(sizeBytes: writer.bytes.count)
    try scope.context.spend(bytes: value.shallowSizeBytes)
  }

  /// A field that the document does not have.
  private func writeNew(_ content: Node.Content, _ name: String) throws(EngineError) {
    switch content {
    case .computed(let expression):
      guard let value = try expression.evaluate(scope) else { break }
      try spend(on: value)
      writer.append(name, value)
    case .inner(let inner) where inner.hasComputed:
      writer.begin(name, .document)
      for (place, content) in inner.contents.enumerated() {
        try writeNew(content, inner.names[place].text)
      }
      writer.end()
    default: break
    }
  }

  private func write(_ node: Node, _ element: BSONElement) throws(EngineError) {
    switch element.view.type {
    case .document:
      writer.begin(element.nameBytes, .document)
      try write(node, element.view)
      writer.end()
    case .array:
      writer.begin(element.nameBytes, .array)
      try writeArray(node, element.view)
      writer.end()
    default:
      if kind == .exclusion { return writer.append(element) }
      // A plain value gives way to what is computed below it.
      if node.hasComputed { return try writeNew(.inner(node), element.name) }
      if kind == .addition { writer.append(element) }
    }
  }

  private func writeArray(_ node: Node, _ array: BSONView) throws(EngineError) {
    var elements = array.elements
    var index = 0
    while let element = elements.next() {
      let name = String(index)
      switch element.view.type {
      case .document:
        writer.begin(name, .document)
        try write(node, element.view)
        writer.end()
      case .array:
        writer.begin(name, .array)
        try writeArray(node, element.view)
        writer.end()
      default:
        if kind == .inclusion, !node.hasComputed { continue }
        if kind != .exclusion, node.hasComputed {
          try writeNew(.inner(node), name)
        } else {
          writer.append(name, element.view)
        }
      }
      index += 1
    }
  }
}
