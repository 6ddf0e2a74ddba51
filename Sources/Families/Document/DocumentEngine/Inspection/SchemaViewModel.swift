import EngineAPI

/// `\view doc.schema COLLECTION`: the shapes of a collection's documents, and the fields in which
/// they differ.
struct SchemaViewModel: ViewModel {
  /// The maximum number of documents to examine.
  private static let documentCountMax = 100_000
  private static let shapesShownMax = 6
  private static let fieldsShownMax = 8

  struct Shape: Equatable, Sendable {
    var documentCount: Int
    var fields: String
  }

  struct Field: Equatable, Sendable {
    var name: String
    var documentCount: Int
    /// The field's types with their counts, such as `int 5, string 1`.
    var types: String
  }

  var name: String
  var script: String
  var documentCount: Int
  var lookedAtCount: Int
  var shapeCount: Int
  var shapes: [Shape]
  /// The fields that are missing from some documents or have more than one type.
  var differing: [Field]

  init(_ collection: Collection) {
    name = collection.namespace.text
    script = collection.namespace.scriptText
    documentCount = collection.records.count
    var shapes: [String: Int] = [:]
    var fields: [String: [String: Int]] = [:]
    var order: [String] = []
    var (next, seen) = (0, 0)
    while seen < Self.documentCountMax, let (record, document) = collection.records.next(from: next)
    {
      next = record + 1
      seen += 1
      var parts: [String] = []
      var elements = BSONElements(document)
      while let element = elements.next() {
        let (name, type) = (element.name, element.view.type.name)
        parts.append("\(name): \(type)")
        if fields[name] == nil { order.append(name) }
        fields[name, default: [:]][type, default: 0] += 1
      }
      shapes[parts.joined(separator: ", "), default: 0] += 1
    }
    lookedAtCount = seen
    shapeCount = shapes.count
    self.shapes = shapes.map { Shape(documentCount: $0.value, fields: $0.key) }
      .sorted { ($1.documentCount, $0.fields) < ($0.documentCount, $1.fields) }
      .prefix(Self.shapesShownMax).map { $0 }
    differing = order.compactMap { name in
      let types = fields[name] ?? [:]
      let count = types.values.reduce(0, +)
      guard types.count > 1 || count < seen else { return nil }
      let words = types.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value)" }
      return Field(name: name, documentCount: count, types: words.joined(separator: ", "))
    }
  }

  func figure() -> Figure {
    let shapeTable = FigureTable(
      [.init("documents", alignsRight: true), .init("shape")],
      rows: shapes.map { FigureTable.Row(["\($0.documentCount)", $0.fields]) },
      omittedCount: shapeCount - shapes.count, omittedWhat: "rarer shapes")
    let shown = differing.prefix(Self.fieldsShownMax)
    let fieldTable = FigureTable(
      [.init("differs"), .init("in", alignsRight: true), .init("types")],
      rows: shown.map { FigureTable.Row([$0.name, "\($0.documentCount)", $0.types]) },
      omittedCount: differing.count - shown.count, omittedWhat: "fields")
    return .panel(
      Figure.Panel(
        title: "schema", subject: "doc:\(name)",
        facts: [counted(documentCount, "document"), counted(shapeCount, "shape")],
        body: .stack([.table(shapeTable)] + (shown.isEmpty ? [] : [.table(fieldTable)])),
        claim: claim))
  }

  var claim: Claim? {
    guard lookedAtCount == documentCount else {
      return Claim(
        "the first \(agreeing(lookedAtCount, "document has", "\(lookedAtCount) documents have")) "
          + counted(shapeCount, "shape"), .observation)
    }
    // Skip names with a dot or dollar sign, which a query would read as a path.
    let missing = differing.first {
      $0.documentCount < documentCount && $0.name.utf8.allSatisfy(ASCII.isWord)
    }
    guard let missing else {
      return Claim(
        "a collection does not enforce a schema unless it has a validator",
        .rule(source: "MongoDB manual, \"Schema Validation\""))
    }
    let count = documentCount - missing.documentCount
    return Claim(
      "\(count) of \(documentCount) documents \(agreeing(count, "has", "have")) no "
        + "'\(missing.name)' field; a query for null would match"
        + agreeing(count, " it", " them"),
      shownBy: [
        .run("\(script).countDocuments({\"\(missing.name)\": {$exists: false}})", due: "\(count)")
      ])
  }
}
