import EngineAPI

/// A compiled update that can be applied to many documents: operators, a replacement, or a
/// pipeline.
final class UpdatePlan {
  private struct Step {
    var path: String
    var parts: [UpdatePart]
    var action: UpdateOperator
    /// Whether the step comes from `$setOnInsert`.
    var isForInsert = false
  }

  private enum Kind {
    case steps([Step], renames: [(from: String, to: String)])
    case replacement(BSONDocument)
    case pipeline([BSONValue])
  }

  private let kind: Kind
  private let lets: BSONDocument
  private let filters: [String: ElementTest]
  /// Whether a path has the positional `$`, which needs the index of the element that the query
  /// matched.
  let needsMatch: Bool
  /// Whether every step modifies a top-level field.
  private var isTopLevelOnly = false
  /// The paths that start with `$`.
  private var dollarPaths: [String] = []
  /// Whether the plan is independent of its command's context, and so can be cached.
  private(set) var isReusable = false

  var isReplacement: Bool { if case .replacement = kind { true } else { false } }

  private(set) lazy var updateKind: UpdateKind = {
    guard case .steps(let steps, let renames) = kind else {
      return isReplacement ? .replacement : .computed
    }
    let renamed = renames.flatMap { [$0.from, $0.to] }.map { path in
      UpdateKind.Path(parts: path.split(separator: ".").map { .name(String($0)) }[...])
    }
    return .paths(
      renamed
        + steps.map { step in
          let isPush = if case .push = step.action { true } else { false }
          return UpdateKind.Path(parts: step.parts[...], isPush: isPush)
        })
  }()

  init(
    _ update: BSONValue, arrayFilters: [BSONValue], lets: BSONDocument, _ context: CommandContext
  ) throws(EngineError) {
    self.lets = lets
    switch update {
    case .array(let stages):
      guard arrayFilters.isEmpty else {
        throw .server(.failedToParse, "arrayFilters may not be specified for pipeline-syle updates")
      }
      let allowed = ["$addFields", "$set", "$project", "$unset", "$replaceRoot", "$replaceWith"]
      for stage in stages {
        let name = stage.document?.names.first ?? ""
        guard allowed.contains(name) else {
          throw .server(.invalidOptions, "\(name) is not allowed to be used within an update")
        }
      }
      _ = try Self.parser(lets, context).build(stages, into: ResultList())
      kind = .pipeline(stages)
      filters = [:]
      needsMatch = false
    case .document(let document):
      guard document.firstName?.hasPrefix("$") ?? false else {
        try Self.check(replacement: document)
        kind = .replacement(document)
        filters = [:]
        needsMatch = false
        return
      }
      let parser = UpdateParser(context)
      filters = try parser.filters(arrayFilters)
      let (steps, renames) = try Self.steps(document, parser)
      try parser.checkUse(of: filters.keys.sorted(), in: steps.map(\.parts), document)
      kind = .steps(steps, renames: renames)
      needsMatch = steps.contains { $0.parts.contains(.matched) }
      isTopLevelOnly =
        renames.isEmpty && steps.allSatisfy { $0.parts.count == 1 && $0.parts[0].isName }
      for step in steps where step.path.utf8.first == 0x24 { dollarPaths.append(step.path) }
      for (_, target) in renames where target.hasPrefix("$") { dollarPaths.append(target) }
      isReusable =
        arrayFilters.isEmpty
        && steps.allSatisfy { if case .pull = $0.action { false } else { true } }
    default:
      throw .server(.failedToParse, "Update argument must be either an object or an array")
    }
  }

  /// Parses update operators such as `{$set: {…}, $inc: {…}}`.
  private static func steps(_ document: BSONDocument, _ parser: UpdateParser) throws(EngineError)
    -> (steps: [Step], renames: [(from: String, to: String)])
  {
    var steps: [Step] = []
    var renames: [(from: String, to: String)] = []
    for (name, value) in document {
      guard let fields = value.document else {
        throw .server(
          .failedToParse,
          "Modifiers operate on fields but we found type \(value.type.name) instead. For example:"
            + " {$mod: {<field>: ...}} not {\(name): \(ExtendedJSONWriter.text(of: value))}")
      }
      if fields.isEmpty { try UpdateParser.check(operator: name) }
      for (path, value) in fields {
        try UpdateParser.check(path)
        if name == "$rename" {
          renames.append((path, try UpdateParser.target(ofRename: path, value)))
          continue
        }
        let parts = path.split(separator: ".", omittingEmptySubsequences: false)
        steps.append(
          Step(
            path: path, parts: parts.map { UpdatePart(String($0)) },
            action: try parser.action(name, value, path), isForInsert: name == "$setOnInsert"))
      }
    }
    try UpdateParser.checkConflicts(
      steps.map(\.path) + renames.flatMap { [$0.from, $0.to] }, parser.context)
    return (steps.count < 2 ? steps : steps.sorted { isBefore($0.path, $1.path) }, renames)
  }

  /// The order in which new fields are added: numeric components by value, names bytewise.
  static func isBefore(_ a: String, _ b: String) -> Bool {
    for (first, second) in zip(a.split(separator: "."), b.split(separator: ".")) {
      if first.utf8.elementsEqual(second.utf8) { continue }
      if first.utf8.first != 0x30, second.utf8.first != 0x30,
        let one = UpdatePart.index(first), let other = UpdatePart.index(second)
      {
        return one < other
      }
      return BSONOrder.compare(String(first), String(second)) < 0
    }
    return a.utf8.count < b.utf8.count
  }

  private static func check(replacement document: BSONDocument) throws(EngineError) {
    for name in document.names where name.hasPrefix("$") { throw dollarField(name) }
  }

  private static func dollarField(_ name: String) -> EngineError {
    .server(
      .dollarPrefixedFieldName,
      "The dollar ($) prefixed field '\(name)' in '\(name)' is not"
        + " allowed in the context of an update's replacement document. Consider using an"
        + " aggregation pipeline with $replaceWith.")
  }

  // MARK: - Applying

  /// - Parameters:
  ///   - matched: the index of the array element that the query matched.
  ///   - isInsert: whether the document is being inserted by an upsert.
  /// - Returns: the new document; the same bytes if nothing changes.
  func apply(
    to old: BSONDocument, matched: Int? = nil, isInsert: Bool = false, _ context: CommandContext
  ) throws(EngineError) -> BSONDocument {
    let new: BSONDocument
    switch kind {
    case .replacement, .pipeline:
      let document = try replacement(for: old, context) ?? old
      var writer = BSONWriter(capacity: document.sizeBytes + 32)
      writer.append("_id", ifPresent: document["_id"] ?? old["_id"])
      for (name, value) in document where name != "_id" { writer.append(name, value) }
      new = writer.finish()
    case .steps(let steps, let renames):
      let id = { old["_id"].map { ExtendedJSONWriter.text(of: $0) } ?? "null" }
      if isTopLevelOnly, !context.budget.forces(.general) {
        new = try change(old, steps, isInsert: isInsert, context, id)
        if !steps.contains(where: { $0.path == "_id" }), dollarPaths.isEmpty { return new }
        break
      }
      if needsMatch, matched == nil {
        throw .server(
          .badValue, "The positional operator did not find the match needed from the query.")
      }
      let active = steps.map { step in
        isInsert || !step.isForInsert
          ? step : Step(path: step.path, parts: step.parts, action: .keep)
      }
      new = try change(old, paths: try adding(renames, to: active, old), matched, context, id)
    }
    try checkID(from: old["_id"], to: new["_id"], context)
    if !isInsert { try checkDollarFields(from: old, to: new) }
    return new
  }

  /// A replacement may give `_id` an equal value of another type, but an operator may not.
  private func checkID(from old: BSONValue?, to new: BSONValue?, _ context: CommandContext)
    throws(EngineError)
  {
    guard let old, new != old else { return }
    let error = EngineError.server(
      .immutableField,
      "Performing an update on the path '_id' would modify the immutable field '_id'")
    guard let new, BSONOrder.compare(new, old) == 0 else { throw error }
    if case .steps = kind { try context.budget.strictness.refuse(error) }
  }

  /// Operators may change what is inside a top-level field that starts with `$`, or remove the
  /// field, but they may not create or replace it.
  private func checkDollarFields(from old: BSONDocument, to new: BSONDocument) throws(EngineError) {
    for path in dollarPaths {
      let name = String(path.prefix { $0 != "." })
      guard let value = new[name], old[name] == nil || name == path && old[name] != value else {
        continue
      }
      throw Self.dollarField(name)
    }
  }

  /// Fast path for top-level fields: decodes only the modified ones and copies the rest as bytes.
  private func change(
    _ old: BSONDocument, _ steps: [Step], isInsert: Bool, _ context: CommandContext,
    _ id: () -> String
  ) throws(EngineError) -> BSONDocument {
    var document = old
    for step in steps where isInsert || !step.isForInsert {
      let before = document[step.path]
      var draft: Draft? = before.map { .value($0) }
      try step.action.apply(&draft, context, id: id)
      if let draft {
        document.set(step.path, draft.value)
      } else if before != nil {
        document = document.removing(step.path)
      }
    }
    return document
  }

  /// A `$rename` is an `$unset` of its source and a `$set` of its target.
  private func adding(
    _ renames: [(from: String, to: String)], to steps: [Step], _ old: BSONDocument
  )
    throws(EngineError) -> [Step]
  {
    if renames.isEmpty { return steps }
    var steps = steps
    for (from, to) in renames {
      guard let value = try UpdatePaths.renamedValue(from: from, to: to, in: old) else { continue }
      for (path, action) in [(from, UpdateOperator.unset), (to, .set(value))] {
        let parts = path.split(separator: ".").map { UpdatePart.name(String($0)) }
        steps.append(Step(path: path, parts: parts, action: action))
      }
    }
    return steps.sorted { Self.isBefore($0.path, $1.path) }
  }

  private func change(
    _ old: BSONDocument, paths steps: [Step], _ matched: Int?, _ context: CommandContext,
    _ id: () -> String
  ) throws(EngineError) -> BSONDocument {
    if steps.count > 1, steps.contains(where: { !$0.parts.allSatisfy(\.isName) }) {
      try UpdatePaths.checkConflicts(
        steps.map(\.parts), in: old, matched: matched, filters, context)
    }
    var draft: Draft? = .value(.document(old))
    // Through `$[]` one value is added once for each element.
    var addedSizeBytes = 0
    for step in steps {
      let walker = DraftWalker(
        createsMissingFields: step.action.createsMissingFields, matchedElement: matched,
        filters: filters,
        path: step.path, context: context, requiresViablePath: step.action.requiresViablePath)
      try walker.change(&draft, step.parts[...], original: filters.isEmpty ? nil : .document(old)) {
        (draft) throws(EngineError) in
        for value in step.action.addedValues {
          try ValueLimits.measure(value, adding: &addedSizeBytes)
        }
        try step.action.apply(&draft, context, id: id)
      }
    }
    return draft?.value.document ?? [:]
  }

  private static func parser(_ lets: BSONDocument, _ context: CommandContext) throws(EngineError)
    -> PipelineParser
  {
    PipelineParser(
      context, try Query.scope(lets, context), writer: nil, Namespace(database: "", collection: ""))
  }

  /// The document that replaces `old`, before `_id` is put first; nil for update operators.
  func replacement(for old: BSONDocument, _ context: CommandContext)
    throws(EngineError) -> BSONDocument?
  {
    if case .replacement(let document) = kind {
      return document.withView { DocumentRules.fillingTimestamps($0.start, context.writeTimestamp) }
        ?? document
    }
    guard case .pipeline(let stages) = kind else { return nil }
    let results = ResultList()
    let first = try Self.parser(lets, context).build(stages, into: results)
    _ = try first.take(old)
    try first.finish()
    return results.takeBatch(countMax: 1).first ?? [:]
  }
}
