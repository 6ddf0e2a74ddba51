import EngineAPI
import SQLSyntax

/// ltree: label paths from the root of a tree, such as `Top.Science.Astronomy`.
///
/// **Source:** PostgreSQL 15, manual, "ltree".
enum LabelTreeExtension {
  static let bundle = BundledExtension(
    name: "ltree", version: "1.2", comment: "data type for hierarchical tree-like structures",
    functions: functions, operators: operators, types: [.ltree, .lquery, .ltxtquery])

  static func labels(_ value: SQLValue) -> [LabelPath.Label] {
    value.bytes.isEmpty ? [] : value.bytes.split(separator: 46, omittingEmptySubsequences: false)
  }

  private static func path(_ labels: some Collection<LabelPath.Label>) -> SQLValue {
    .text(Array(labels.joined(separator: [46])))
  }

  private static func part(_ a: [SQLValue], from start: Int, to end: Int) throws(EngineError)
    -> SQLValue
  {
    let labels = labels(a[0])
    guard start >= 0, start <= end, start <= labels.count else {
      throw .sql(.invalidParameterValue, "invalid positions")
    }
    return path(labels[start..<min(end, labels.count)])
  }

  private static func subpath(_ a: [SQLValue], count: Int?) throws(EngineError) -> SQLValue {
    let total = labels(a[0]).count
    let start = a[1].position < 0 ? total + a[1].position : a[1].position
    let end = count.map { $0 < 0 ? total + $0 : start + $0 } ?? total
    return try part(a, from: start, to: end)
  }

  private static func find(_ a: [SQLValue], from start: Int) -> SQLValue {
    let (all, wanted) = (labels(a[0]), labels(a[1]))
    guard !wanted.isEmpty, all.count >= wanted.count else { return .int(-1) }
    let first = start < 0 ? max(all.count + start, 0) : start
    guard first <= all.count - wanted.count else { return .int(-1) }
    let matchIndex = (first...(all.count - wanted.count)).first {
      all[$0..<($0 + wanted.count)].elementsEqual(wanted)
    }
    return .int(matchIndex ?? -1)
  }

  /// Returns the paths in an array, which must not contain NULL.
  private static func paths(_ array: SQLValue) throws(EngineError) -> [SQLValue] {
    let elements = array.array.elements
    guard !elements.contains(where: \.isNull) else {
      throw .sql(.nullValueNotAllowed, "array must not contain nulls")
    }
    return elements
  }

  private static func commonAncestor(_ paths: [SQLValue]) -> SQLValue {
    let all = paths.map(labels)
    guard var common = all.first.map({ Array($0.dropLast()) }) else { return .null }
    for other in all.dropFirst() {
      let limit = min(common.count, max(other.count - 1, 0))
      let same = (0..<limit).first { common[$0] != other[$0] } ?? limit
      common = Array(common[..<same])
    }
    return path(common)
  }

  private static let functions: [FunctionDefinition] = [
    function("nlevel(ltree) int4") { a, _ in .int(labels(a[0]).count) },
    function("subltree(ltree, int4, int4) ltree") { a, _ throws(EngineError) in
      try part(a, from: a[1].position, to: a[2].position)
    },
    function("subpath(ltree, int4) ltree") { a, _ throws(EngineError) in
      try subpath(a, count: nil)
    },
    function("subpath(ltree, int4, int4) ltree") { a, _ throws(EngineError) in
      try subpath(a, count: a[2].position)
    },
    function("index(ltree, ltree) int4") { a, _ in find(a, from: 0) },
    function("index(ltree, ltree, int4) int4") { a, _ in find(a, from: a[2].position) },
    function("text2ltree(text) ltree") { a, _ throws(EngineError) in
      .text(try LabelPath.parse(a[0].bytes))
    },
    function("ltree2text(ltree) text") { a, _ in a[0] },
    function("lca(ltree[]) ltree") { a, _ throws(EngineError) in
      commonAncestor(try paths(a[0]))
    },
    function("lca(ltree, ltree) ltree") { a, _ in commonAncestor(a) },
    function("lca(ltree, ltree, ltree) ltree") { a, _ in commonAncestor(a) },
  ]

  private static func isAncestor(_ a: SQLValue, of b: SQLValue) -> SQLValue {
    .bool(labels(b).starts(with: labels(a)))
  }

  private static let operators: [OperatorDefinition] =
    [
      operation("ltree @> ltree = bool") { a, _ in isAncestor(a[0], of: a[1]) },
      operation("ltree <@ ltree = bool") { a, _ in isAncestor(a[1], of: a[0]) },
      operation("ltree[] @> ltree = bool") { a, _ throws(EngineError) in
        .bool(try paths(a[0]).contains { isAncestor($0, of: a[1]).boolean })
      },
      operation("ltree[] <@ ltree = bool") { a, _ throws(EngineError) in
        .bool(try paths(a[0]).contains { isAncestor(a[1], of: $0).boolean })
      },
      operation("ltree || ltree = ltree") { a, _ in path(labels(a[0]) + labels(a[1])) },
      operation("ltree || text = ltree") { a, _ throws(EngineError) in
        path(labels(a[0]) + labels(.text(try LabelPath.parse(a[1].bytes))))
      },
      operation("text || ltree = ltree") { a, _ throws(EngineError) in
        path(labels(.text(try LabelPath.parse(a[0].bytes))) + labels(a[1]))
      },
      operation("ltree ~ lquery = bool") { a, context throws(EngineError) in
        .bool(try LabelQuery(parsing: a[1].bytes).matches(labels(a[0]), context.budget))
      },
      operation("lquery ~ ltree = bool") { a, context throws(EngineError) in
        .bool(try LabelQuery(parsing: a[0].bytes).matches(labels(a[1]), context.budget))
      },
      operation("ltree ? lquery[] = bool") { a, context throws(EngineError) in
        for query in try paths(a[1]) {
          if try LabelQuery(parsing: query.bytes).matches(labels(a[0]), context.budget) {
            return .bool(true)
          }
        }
        return .bool(false)
      },
      operation("ltree @ ltxtquery = bool") { a, _ throws(EngineError) in
        .bool(try LabelTextQuery(parsing: a[1].bytes).matches(labels(a[0])))
      },
    ]
}
