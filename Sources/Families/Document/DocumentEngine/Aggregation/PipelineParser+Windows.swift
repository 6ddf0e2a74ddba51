import EngineAPI

/// `$setWindowFields`, which computes values over the neighbors of each document.
extension PipelineParser {
  func windows(_ value: BSONValue) throws(EngineError) -> StageFactory {
    let (partitionBy, sortBy, output) = try context.readOptions(value, of: "$setWindowFields") {
      (options) throws(EngineError) in
      (
        options.value("partitionBy"), try options.document("sortBy"),
        try options.requiredDocument("output")
      )
    }
    let key = try expressions.parse(partitionBy ?? .null)
    let order = try sortBy.map(SortPattern.init)
    let parser = WindowParser(expressions: expressions, scope: scope, order: order)
    let functions = try output.map { (name, value) throws(EngineError) in
      try parser.function(value, named: name)
    }
    let (projection, slots) = try assignment(to: output.names)
    let sorts = needsSort(partitionBy: partitionBy ?? .null, sortBy)
    let holdsPartition = output.contains { Self.readsToEnd($0.value.document ?? [:]) }
    return { [context, scope] (next) throws(EngineError) in
      CollectingStage(context, next) { (documents, next) throws(EngineError) in
        if sorts { try context.check(.sort, documents: documents) }
        for partition in try Self.partitions(documents, key, order, scope) {
          if holdsPartition { try context.check(.window, documents: partition.documents) }
          let columns = try functions.map { (function) throws(EngineError) in
            try function(partition)
          }
          for (row, document) in partition.documents.enumerated() {
            for (slot, column) in zip(slots, columns) { scope.set(slot, column[row]) }
            let wantsMore = try document.withView { (view) throws(EngineError) in
              try projection.project(view.start, DocumentMetadata()) {
                (result) throws(EngineError) in try next.take(result, DocumentMetadata())
              }
            }
            if !wantsMore { return }
          }
        }
      }
    }
  }

  /// Whether MongoDB sorts the input in memory, because no index starts with the first sort key.
  private func needsSort(partitionBy: BSONValue, _ sortBy: BSONDocument?) -> Bool {
    let isOnePartition = FieldUsage.isIndependent(partitionBy)
    guard let path = isOnePartition ? sortBy?.firstName : PipelineOptimizer.fieldPath(partitionBy)
    else { return !isOnePartition }
    let indexes = context.catalog.collection(namespace)?.indexes ?? []
    return !indexes.contains { $0.definition.fields.first?.path == path }
  }

  /// Whether a function needs the partition's last document for its first result.
  private static func readsToEnd(_ function: BSONDocument) -> Bool {
    if let bounds = function.value(at: "window.documents") ?? function.value(at: "window.range") {
      return bounds.array?.last?.text == "unbounded"
    }
    let unwindowed = [
      "$rank", "$denseRank", "$documentNumber", "$shift", "$locf", "$linearFill", "$expMovingAvg",
    ]
    return !function.names.contains(where: unwindowed.contains)
  }

  /// An `$addFields` that sets each path to the value of a variable.
  private func assignment(to paths: [String]) throws(EngineError) -> (Projection, slots: [Int]) {
    var variables = expressions
    let slots = paths.indices.map { variables.define("window \($0)") }
    let fields = paths.enumerated().map { ($1, BSONValue.string("$$window \($0)")) }
    var parser = ProjectionParser(variables, scope)
    return (try parser.parse(adding: BSONDocument(fields), "$setWindowFields"), slots)
  }

  /// The partitions in the order of their keys, each one sorted.
  private static func partitions(
    _ documents: [BSONDocument], _ key: Expression, _ order: SortPattern?, _ scope: ExpressionScope
  ) throws(EngineError) -> [WindowPartition] {
    var table = KeyTable()
    var parts: [(key: [UInt8], rows: [(key: [UInt8], document: BSONDocument)])] = []
    var encoder = KeyEncoder(collation: scope.context.collation)
    for document in documents {
      try document.withView { (view) throws(EngineError) in
        scope.enter(view.start)
        let value = try key.evaluate(scope)
        guard value?.type != .array else {
          throw .server(
            .typeMismatch, "An expression used to partition cannot evaluate to value of type array")
        }
        encoder.clear()
        encoder.append(value)
        let (group, isNew) = encoder.bytes.withUnsafeBytes { table.insert($0) }
        if isNew { parts.append((encoder.bytes, [])) }
        try order?.key(view.start, DocumentMetadata(), &encoder)
        parts[group].rows.append((order == nil ? [] : encoder.bytes, document))
      }
    }
    return parts.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { part in
      let rows = part.rows.sorted { $0.key.lexicographicallyPrecedes($1.key) }
      return WindowPartition(
        documents: rows.map(\.document), sortPath: order?.fields.first?.path, scope: scope)
    }
  }
}
