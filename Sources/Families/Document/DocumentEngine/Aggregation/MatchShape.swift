/// What the stages behind a `$lookup` want of it, so that it makes nothing else:
///
///     {$lookup: {…, as: "found"}}, {$unwind: "$found"}, {$group: {_id: "$found.kind", …}}
///
/// Each match goes on by itself here, and alone, as no other field is looked at.
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Pipeline Optimization": `$lookup`, `$unwind`, and
/// `$match` Coalescence; Projection Optimization.
struct MatchShape {
  /// `$unwind` follows, on the same field.
  var isUnwound = false
  /// A document without a match goes on, too.
  var keepsUnmatched = true
  /// The fields that are looked at; nil if it might be any.
  var fields: [FieldName]?

  /// A list of all matches in whole documents.
  init() {}

  /// - Parameter stages: behind the `$lookup`.
  /// - Returns: nil if they want lists.
  init?(_ target: String, _ stages: ArraySlice<BSONValue>) {
    guard !target.contains("."), let stage = stages.first?.document, let value = stage["$unwind"],
      stage.count == 1
    else { return nil }
    let options = value.document ?? ["path": value]
    let known = ["path", "preserveNullAndEmptyArrays"]
    guard options["path"] == .string("$" + target), options.names.allSatisfy(known.contains) else {
      return nil
    }
    isUnwound = true
    keepsUnmatched = options["preserveNullAndEmptyArrays"] == true
    fields = Self.fields(of: stages.dropFirst().first).map { names in
      names.filter { $0 != target }.sorted().map { FieldName($0) }
    }
  }

  /// The fields that a stage looks at, if it hands on none of its documents.
  private static func fields(of stage: BSONValue?) -> Set<String>? {
    guard let stage = stage?.document, stage.count == 1 else { return nil }
    if stage["$count"] != nil { return [] }
    guard let group = stage["$group"] else { return nil }
    var names: Set<String> = []
    return collect(group, &names) ? names : nil
  }

  /// Operators that name fields otherwise than by a path with `$` in front.
  private static let opaque: Set<String> = [
    "$getField", "$setField", "$unsetField", "$meta", "$function", "$accumulator", "$top", "$topN",
    "$bottom", "$bottomN",
  ]

  /// - Returns: false if an expression may look at any field.
  private static func collect(_ value: BSONValue, _ names: inout Set<String>) -> Bool {
    switch value {
    case .string(let text):
      if text.hasPrefix("$$") { return false }
      guard text.hasPrefix("$") else { return true }
      names.insert(String(text.dropFirst().prefix { $0 != "." }))
      return true
    case .document(let document):
      return document.allSatisfy { !opaque.contains($0.name) && collect($0.value, &names) }
    case .array(let elements): return elements.allSatisfy { collect($0, &names) }
    default: return true
    }
  }
}
