import Core

/// A condition that cannot pass a stage may still imply one on the stage's input. That *prefilter*
/// is added ahead of the stage, and the condition stays where it is.
///
///     {$group: {_id: "$a"}}, {$match: {_id: 5}}  ─►  {$match: {a: 5}}, {$group: …}, {$match: …}
extension PipelineOptimizer {
  private typealias Path = [[UInt8]]

  /// - Parameter stage: a `$unionWith` gets the condition in its own pipeline too.
  static func prefilter(for condition: Condition, before stage: inout BSONValue) -> Condition? {
    guard let (name, value) = try? PipelineParser.stage(stage) else { return nil }
    if name == "$unionWith" {
      let options: BSONDocument? = value.text == nil ? value.document : ["coll": value]
      guard let options, let stages = (options["pipeline"] ?? []).array,
        stages.count < PipelineParser.stageCountMax, options["coll"] != nil
      else { return nil }
      stage = [name: .document(options.setting("pipeline", .array(stages + [match([condition])])))]
      return condition
    }
    guard needsScalar(condition.value), let path = path(condition.name) else { return nil }
    let options = value.document ?? .empty
    switch name {
    case "$redact", "$unset": return condition
    case "$addFields", "$set", "$project":
      let assigns = options.contains { field, value in
        if name == "$project", value.isNumber || value.type == .bool { return false }
        return Self.path(field).map { $0.starts(with: path) || path.starts(with: $0) } ?? true
      }
      return assigns ? nil : condition
    case "$group":
      var key: BSONValue? = path[0].elementsEqual("_id".utf8) ? value : nil
      for step in path { key = key?.document?[String(decoding: step, as: UTF8.self)] }
      return key.flatMap(fieldPath).map { ($0, condition.value) }
    default: return nil
    }
  }

  /// The path of an expression such as `"$a.b"`, if a filter reads it in the same way.
  static func fieldPath(_ expression: BSONValue) -> String? {
    guard case .string(let text) = expression, text.utf8.first == UInt8(ascii: "$") else {
      return nil
    }
    let name = String(decoding: text.utf8.dropFirst(), as: UTF8.self)
    return path(name) == nil ? nil : name
  }

  /// - Returns: nil for an operator, and for a path that may contain an array position.
  private static func path(_ text: String) -> Path? {
    let steps: Path = text.utf8.split(
      separator: UInt8(ascii: "."), omittingEmptySubsequences: false
    ).map { Array($0) }
    let isPlain = steps.allSatisfy {
      !$0.isEmpty && !ASCII.isDigit($0[0]) && $0[0] != UInt8(ascii: "$")
    }
    return isPlain ? steps : nil
  }

  /// Whether only a stored scalar can meet a condition, so that removing data never makes it true.
  private static func needsScalar(_ value: BSONValue) -> Bool {
    func isScalar(_ value: BSONValue) -> Bool {
      value.isNumber || [BSONType.string, .date, .objectID, .bool, .binary].contains(value.type)
    }
    guard let operators = value.document, !operators.isEmpty else { return isScalar(value) }
    return operators.allSatisfy { name, operand in
      if name == "$in" { return operand.array?.allSatisfy(isScalar) == true }
      return ["$eq", "$gt", "$gte", "$lt", "$lte"].contains(name) && isScalar(operand)
    }
  }
}
