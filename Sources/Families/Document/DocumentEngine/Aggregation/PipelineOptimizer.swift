/// Moves each condition of a `$match` ahead of the stages that cannot change its result, so that
/// the planner can use an index for it.
///
///     {$set: {t: …}}, {$match: {b: 5, t: 3}}  ─►  {$match: {b: 5}}, {$set: …}, {$match: {t: 3}}
///
/// **Invariant:** the pipeline returns the same documents, and raises no error that it would not
/// raise as written. Without a `$sort`, an index may change their order.
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Pipeline Optimization". **Differs:** an `$expr`
/// moves only if it cannot fail.
enum PipelineOptimizer {
  /// One conjunct of a filter, such as `b: 5` or `$or: […]`.
  typealias Condition = (name: String, value: BSONValue)

  /// What a stage does to a top-level field.
  private enum Effect {
    case keeps, changes
    case copies(from: String)
  }

  /// The most stages that get a prefilter for one condition.
  private static let prefilterCountMax = 8
  private static let logicalNames = ["$and", "$or", "$nor"]
  /// Operators that accept any operands.
  private static let infallibleNames = [
    "$eq", "$ne", "$gt", "$gte", "$lt", "$lte", "$and", "$or", "$not",
  ]

  static func optimized(_ stages: [BSONValue]) -> [BSONValue] {
    guard stages.count <= PipelineParser.stageCountMax,
      stages.dropFirst().contains(where: { ["$match", "$sort"].contains($0.document?.firstName) })
    else { return stages }
    var result: [BSONValue] = []
    for stage in stages {
      guard let filter = filter(of: stage), !result.isEmpty else {
        result.insert(stage, at: position(for: stage, in: result))
        continue
      }
      if filter.isEmpty, result.last.flatMap(effect) != nil { continue }
      var remaining: [Condition] = []
      let all = conditions(in: filter)
      for condition in all where !move(condition, into: &result) { remaining.append(condition) }
      if remaining.count == all.count {
        result.append(stage)
      } else if !remaining.isEmpty {
        result.append(match(remaining))
      }
    }
    return result.count <= PipelineParser.stageCountMax ? result : stages
  }

  /// A `$sort` moves ahead of the lookups that keep its fields, and takes its page with it.
  private static func position(for stage: BSONValue, in stages: [BSONValue]) -> Int {
    guard let (name, value) = try? PipelineParser.stage(stage),
      ["$sort", "$skip", "$limit"].contains(name)
    else { return stages.count }
    let keys = value.document ?? .empty
    let previous = stages.lastIndex { earlier in
      guard
        let target = (earlier.document?["$lookup"] ?? earlier.document?["$graphLookup"])?.document?[
          "as"]?.text
      else { return true }
      return keys.contains { !$0.value.isNumber || root($0.name) == root(target) }
    }
    if name == "$sort" { return (previous ?? -1) + 1 }
    guard let previous, ["$sort", "$skip"].contains(stages[previous].document?.firstName) else {
      return stages.count
    }
    return previous + 1
  }

  private static func filter(of stage: BSONValue) -> BSONDocument? {
    guard let document = stage.document, document.firstName == "$match", document.count == 1
    else { return nil }
    return document["$match"]?.document
  }

  private static func branches(of value: BSONValue) -> [BSONDocument]? {
    guard let elements = value.array, !elements.isEmpty else { return nil }
    let documents = elements.compactMap(\.document)
    return documents.count == elements.count ? documents : nil
  }

  private static func conditions(in filter: BSONDocument) -> [Condition] {
    filter.flatMap { condition -> [Condition] in
      guard condition.name == "$and", let parts = branches(of: condition.value) else {
        return [condition]
      }
      return parts.flatMap(conditions)
    }
  }

  static func match(_ conditions: [Condition]) -> BSONValue {
    if Set(conditions.map(\.name)).count == conditions.count {
      return ["$match": .document(BSONDocument(conditions))]
    }
    return ["$match": ["$and": .array(conditions.map { .document(BSONDocument([$0])) })]]
  }

  /// Adds a condition at the earliest position that it can reach from the end of `stages`.
  /// - Returns: false if it must stay at the end, in a stage of its own.
  private static func move(_ condition: Condition, into stages: inout [BSONValue], depth: Int = 0)
    -> Bool
  {
    guard var moved = rewritten(condition, { _ in .keeps }) else { return false }
    var position = stages.count
    while position > 0, let effect = effect(of: stages[position - 1]),
      let earlier = rewritten(moved, effect)
    {
      (moved, position) = (earlier, position - 1)
    }
    if position > 0, depth < prefilterCountMax,
      let implied = prefilter(for: moved, before: &stages[position - 1])
    {
      var head = Array(stages[..<(position - 1)])
      if !move(implied, into: &head, depth: depth + 1) { head.append(match([implied])) }
      stages.replaceSubrange(..<(position - 1), with: head)
      position = head.count + 1
    }
    guard position < stages.count else { return false }
    if let filter = filter(of: stages[position]) {
      stages[position] = match(conditions(in: filter) + [moved])
    } else {
      stages.insert(match([moved]), at: position)
    }
    return true
  }

  // MARK: - Conditions

  /// The top-level field of a dotted path. Bytes are compared, because Swift treats canonically
  /// equivalent strings as equal.
  private static func root(_ path: String) -> [UInt8] {
    Array(path.utf8.prefix { $0 != UInt8(ascii: ".") })
  }

  /// The equivalent condition on a stage's input, or nil if there is none.
  private static func rewritten(_ condition: Condition, _ effect: ([UInt8]) -> Effect)
    -> Condition?
  {
    let (name, value) = condition
    if name == "$expr" { return isUnaffected(value, effect) ? condition : nil }
    if logicalNames.contains(name), let branches = branches(of: value) {
      var results: [BSONValue] = []
      for branch in branches {
        let parts = branch.compactMap { rewritten($0, effect) }
        guard parts.count == branch.count else { return nil }
        results.append(.document(BSONDocument(parts)))
      }
      return (name, .array(results))
    }
    guard name.utf8.first != UInt8(ascii: "$") else { return nil }
    let field = root(name)
    switch effect(field) {
    case .keeps: return condition
    case .changes: return nil
    case .copies(let source):
      return (source + String(decoding: name.utf8.dropFirst(field.count), as: UTF8.self), value)
    }
  }

  /// Whether an expression only compares constants, variables and fields that a stage keeps.
  private static func isUnaffected(_ expression: BSONValue, _ effect: ([UInt8]) -> Effect) -> Bool {
    switch expression {
    case .string(let text) where text.utf8.starts(with: "$$".utf8):
      return !text.hasPrefix("$$ROOT") && !text.hasPrefix("$$CURRENT")
    case .string(let text) where text.utf8.first == UInt8(ascii: "$"):
      if case .keeps = effect(Array(root(text).dropFirst())) { return true }
      return false
    case .document(let document):
      return document.allSatisfy {
        infallibleNames.contains($0.name) && isUnaffected($0.value, effect)
      }
    case .array(let elements): return elements.allSatisfy { isUnaffected($0, effect) }
    default: return true
    }
  }

  // MARK: - Stages

  /// - Returns: nil for a stage that no condition can pass, such as `$limit`.
  private static func effect(of stage: BSONValue) -> (([UInt8]) -> Effect)? {
    guard let (name, value) = try? PipelineParser.stage(stage) else { return nil }
    let options = value.document ?? .empty
    func changing(_ paths: [String?]) -> ([UInt8]) -> Effect {
      let fields = paths.compactMap { $0.map(root) }
      return { fields.contains($0) ? .changes : .keeps }
    }
    switch name {
    case "$match": return value.document == nil ? nil : changing([])
    case "$sort": return changing([])
    case "$unset": return changing((value.array ?? [value]).map(\.text))
    case "$lookup", "$graphLookup": return changing([options["as"]?.text])
    case "$unwind":
      let path = (value.text ?? options["path"]?.text).map {
        String(decoding: $0.utf8.dropFirst(), as: UTF8.self)
      }
      return changing([path, options["includeArrayIndex"]?.text])
    case "$addFields", "$set":
      return { assignment(to: $0, in: options, isProjection: false) ?? .keeps }
    case "$project":
      let others = options.filter { $0.name != "_id" }.map(\.value)
      let excludes = (others.isEmpty ? options.map(\.value) : others).allSatisfy(isExclusion)
      return { field in
        assignment(to: field, in: options, isProjection: true)
          ?? (excludes || field.elementsEqual("_id".utf8) ? .keeps : .changes)
      }
    default: return nil
    }
  }

  private static func isExclusion(_ value: BSONValue) -> Bool {
    guard let nested = value.document else {
      return (value.isNumber || value.type == .bool) && !value.isTrue
    }
    return !nested.isEmpty && !FilterParser.hasOperators(nested)
      && nested.allSatisfy { isExclusion($0.value) }
  }

  /// - Returns: nil if the stage does not name the field.
  private static func assignment(to field: [UInt8], in stage: BSONDocument, isProjection: Bool)
    -> Effect?
  {
    let named = stage.filter { root($0.name) == field }
    guard let (name, value) = named.first else { return nil }
    guard named.count == 1, name.utf8.count == field.count else { return .changes }
    if isProjection, value.isNumber || value.type == .bool, value.isTrue { return .keeps }
    guard let text = value.text?.utf8, text.first == UInt8(ascii: "$"),
      !text.dropFirst().contains(where: ".$".utf8.contains)
    else { return .changes }
    return .copies(from: String(decoding: text.dropFirst(), as: UTF8.self))
  }
}
