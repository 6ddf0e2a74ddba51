import EngineAPI

/// A compiled projection for `$project`, `$addFields`, `$unset` or `find`, as a tree of field
/// names.
///
///     {_id: 0, "a.b": 1, total: {$sum: "$items.price"}}
///
///     root ─┬─ _id: excluded
///           ├─ a ── b: included
///           └─ total: computed
///
/// Retained fields are copied in encoded form. Computed fields follow them, in the order of the
/// specification.
final class Projection {
  /// The projection type, which decides whether fields that are not listed are kept.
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
    /// Whether this subtree contains a computed field.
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

  /// Projects a document and passes it to `body`. The buffer is reused, so the pointer must not
  /// escape.
  func project<Result>(
    _ document: UnsafeRawPointer, _ metadata: DocumentMetadata,
    _ body: (UnsafeRawPointer) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    scope.enter(document)
    scope.metadata = metadata
    writer.clear()
    try write(root, BSONView(.document, document))
    // `body` may re-enter this method through a stage with a subpipeline, so detach the buffer.
    var detachedWriter = BSONWriter(capacity: 0)
    swap(&detachedWriter, &writer)
    defer { swap(&detachedWriter, &writer) }
    return try detachedWriter.finish(body)
  }

  private func write(_ node: Node, _ view: BSONView) throws(EngineError) {
    var (seen, seenLater) = (0 as UInt64, Set<Int>())
    var elements = view.elements
    while let element = elements.next() {
      guard let index = node.names.firstIndex(where: { $0.matches(element) }) else {
        if kind != .inclusion { writer.append(element) }
        continue
      }
      switch node.contents[index] {
      case .kept: writer.append(element)
      case .removed: break
      case .computed(let expression):
        // A computed field replaces the existing one in place, except in an inclusion, where it
        // comes last.
        if kind == .inclusion { continue }
        guard let value = try expression.evaluate(scope) else { break }
        try chargeBudget(on: value)
        writer.append(element.nameBytes, value)
      case .inner(let inner):
        // An inclusion drops a scalar, so computed fields nested under it are output last.
        if kind == .inclusion, element.view.type != .document, element.view.type != .array {
          continue
        }
        try write(inner, element)
      }
      if index < 64 { seen |= 1 << UInt64(index) } else { seenLater.insert(index) }
    }
    guard node.hasComputed else { return }
    for (index, content) in node.contents.enumerated()
    where index < 64 ? seen & 1 << UInt64(index) == 0 : !seenLater.contains(index) {
      try writeNew(content, node.names[index].text)
    }
  }

  /// Below an array, one computed value is written once for each element.
  @inline(__always)
  private func chargeBudget(on value: BSONValue) throws(EngineError) {
    try ValueLimits.check(sizeBytes: writer.bytes.count)
    try scope.context.spend(bytes: value.shallowSizeBytes)
  }

  /// Writes a computed field that the input document does not have.
  private func writeNew(_ content: Node.Content, _ name: String) throws(EngineError) {
    switch content {
    case .computed(let expression):
      guard let value = try expression.evaluate(scope) else { break }
      try chargeBudget(on: value)
      writer.append(name, value)
    case .inner(let inner) where inner.hasComputed:
      writer.begin(name, .document)
      for (index, content) in inner.contents.enumerated() {
        try writeNew(content, inner.names[index].text)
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
      // A scalar is replaced by the computed fields nested under it.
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
