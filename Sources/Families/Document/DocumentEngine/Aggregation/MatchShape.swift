/// Whether an `$unwind` follows a `$lookup`, which then passes on each match without building the
/// array of all matches:
///
///     {$lookup: {…, as: "found"}}, {$unwind: "$found"}
///
/// **Source:** MongoDB 7.0 manual, "Aggregation Pipeline Optimization": `$lookup`, `$unwind`, and
/// `$match` Coalescence.
struct MatchShape {
  /// Whether an `$unwind` on the output field follows the `$lookup`.
  var isUnwound = false
  /// Whether a document with no matches is still emitted.
  var keepsUnmatched = true

  /// The default shape: each document gets an array of all its matches.
  init() {}

  /// - Parameter stages: the stages after the `$lookup`.
  /// - Returns: nil unless they start with an `$unwind` that can be merged into the `$lookup`.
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
