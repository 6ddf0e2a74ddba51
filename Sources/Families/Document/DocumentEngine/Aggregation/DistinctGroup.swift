/// A `$group` that needs only one document for each key, so that a scan can skip the others.
///
/// **Source:** MongoDB 7.0 manual, "$group: Performance Optimizations".
struct DistinctGroup {
  let path: String
  /// For `$last`: the opposite order, and the equivalent stage with `$first`.
  private(set) var reversed: (sort: BSONDocument, stage: BSONValue)?

  /// - Parameter sort: the order of the stage's input.
  init?(_ stage: BSONValue, after sort: BSONDocument) {
    guard stage.document?.count == 1, let group = stage.document?["$group"]?.document,
      let path = group["_id"].flatMap(PipelineOptimizer.fieldPath)
    else { return nil }
    self.path = path
    let fields = group.filter { $0.name != "_id" }
    func uses(_ name: String) -> Bool { fields.allSatisfy { $0.value.document?.names == [name] } }
    // Without a sort, an index would change which document is the first.
    guard fields.isEmpty || !sort.isEmpty else { return nil }
    if uses("$first") { return }
    guard uses("$last"), sort.allSatisfy({ $0.value.double?.magnitude == 1 }) else { return nil }
    var (opposite, first) = (BSONDocument(), BSONDocument())
    for (name, value) in sort { opposite.append(name, value.double == 1 ? -1 : 1) }
    for (name, value) in group {
      first.append(name, name == "_id" ? value : ["$first": value.document?["$last"] ?? .null])
    }
    reversed = (opposite, ["$group": .document(first)])
  }
}
