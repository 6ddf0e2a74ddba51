/// Whether an `$unwind` follows a `$lookup`, which then passes on each match without building the
/// array of all matches:
///
///     {$lookup: {…, as: "found"}}, {$unwind: "$found"}
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Pipeline Optimization": `$lookup`, `$unwind`, and
/// `$match` Coalescence.
struct MatchShape {
  /// `$unwind` follows, on the same field.
  var isUnwound = false
  /// A document without a match goes on, too.
  var keepsUnmatched = true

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
  }
}
