import EngineAPI
import SQLSyntax

/// Constructors, operators, functions and aggregates of ranges and multiranges.
enum RangeFunctions {
  static var functions: [FunctionDefinition] {
    constructors + supportFunctions + properties + sets + aggregates
  }
  static var operators: [OperatorDefinition] { predicates + setOperators }

  private static let types: [(range: String, subtype: String, id: TypeID)] = [
    ("int4range", "int4", .int4), ("int8range", "int8", .int8), ("numrange", "numeric", .numeric),
    ("daterange", "date", .date), ("tsrange", "timestamp", .timestamp),
    ("tstzrange", "timestamptz", .timestamptz),
  ]

  /// The support functions that pg_range lists for the built-in range types. User-defined ranges
  /// may use them too.
  private static var supportFunctions: [FunctionDefinition] {
    types.flatMap { name, subtype, id in
      let unit = id == .timestamp || id == .timestamptz ? 1e6 : 1
      let difference = function("\(name)_subdiff(\(subtype), \(subtype)) float8") {
        a, context throws(EngineError) in
        guard case .numeric = a[0] else {
          return .double(Double(Int128(a[0].integer) - Int128(a[1].integer)) / unit)
        }
        let exact = SQLValue.numeric(try Numeric.subtract(a[0].numeric, a[1].numeric))
        return try CastRegistry.cast(exact, from: .numeric, to: .float8, isExplicit: true, &context)
      }
      guard [.int4, .int8, .date].contains(id) else { return [difference] }
      // Every stored range is canonical.
      return [difference, function("\(name)_canonical(\(name)) \(name)") { a, _ in a[0] }]
    }
  }

  private static var constructors: [FunctionDefinition] {
    types.flatMap { name, subtype, id in
      let multirange = name.multirangeName
      let type = RangeType(BuiltinTypes.byName[name] ?? .none, subtype: id)
      let range: ScalarBody = { a, _ throws(EngineError) in try type.range(a) }
      let ranges: ScalarBody = { a, _ throws(EngineError) in try RangeType.multirange(a) }
      return [
        function("\(name)(\(subtype), \(subtype)) \(name)", strict: false, vector: nil, range),
        function(
          "\(name)(\(subtype), \(subtype), text) \(name)", strict: false, vector: nil, range),
        function("\(multirange)() \(multirange)", vector: nil, ranges),
        function("\(multirange)(variadic \(name)[]) \(multirange)", vector: nil, ranges),
      ]
    }
  }

  /// The Boolean operators, for every combination of range and multirange operands.
  private static var predicates: [OperatorDefinition] {
    let table: [(String, @Sendable (RangeSet, RangeSet) -> Bool)] = [
      ("<<", { $0.isBefore($1) }), (">>", { $1.isBefore($0) }), ("&<", { $0.endsBefore($1) }),
      ("&>", { $0.startsAfter($1) }), ("-|-", { $0.isAdjacent($1) }), ("@>", { $0.contains($1) }),
      ("<@", { $1.contains($0) }), ("&&", { $0.overlaps($1) }),
    ]
    let kinds = ["anyrange", "anymultirange"]
    var result: [OperatorDefinition] = []
    for (name, test) in table {
      for left in kinds {
        for right in kinds {
          // ``ArrayOperators`` already defines these operators for two ranges.
          let isOfRanges = left == "anyrange" && right == "anyrange"
          if isOfRanges, ["-|-", "@>", "<@", "&&"].contains(name) { continue }
          result.append(
            operation("\(left) \(name) \(right) = bool") { a, _ in
              .bool(test(RangeSet(a[0]), RangeSet(a[1])))
            })
        }
      }
    }
    return result + [
      operation("anymultirange @> anyelement = bool") { a, _ in
        .bool(RangeSet(a[0]).contains(point(a[1])))
      },
      operation("anyelement <@ anymultirange = bool") { a, _ in
        .bool(RangeSet(a[1]).contains(point(a[0])))
      },
    ]
  }

  private static func point(_ value: SQLValue) -> RangeSet {
    RangeSet([
      SQLRange(
        isEmpty: false, lower: value, upper: value, lowerIsInclusive: true, upperIsInclusive: true)
    ])
  }

  private static func single(_ set: RangeSet, _ operation: String) throws(EngineError) -> SQLValue {
    guard set.ranges.count <= 1 else {
      throw .sql(.dataException, "result of range \(operation) would not be contiguous")
    }
    return .range(set.ranges.first ?? .empty)
  }

  private static let setOperators: [OperatorDefinition] = [
    operation("anyrange + anyrange = anyrange") { a, _ throws(EngineError) in
      try single(RangeSet(a[0]).union(RangeSet(a[1])), "union")
    },
    operation("anyrange * anyrange = anyrange") { a, _ throws(EngineError) in
      try single(RangeSet(a[0]).intersection(RangeSet(a[1])), "intersection")
    },
    operation("anyrange - anyrange = anyrange") { a, _ throws(EngineError) in
      try single(RangeSet(a[0]).subtracting(RangeSet(a[1])), "difference")
    },
    operation("anymultirange + anymultirange = anymultirange") { a, _ in
      .multirange(RangeSet(a[0]).union(RangeSet(a[1])).ranges)
    },
    operation("anymultirange * anymultirange = anymultirange") { a, _ in
      .multirange(RangeSet(a[0]).intersection(RangeSet(a[1])).ranges)
    },
    operation("anymultirange - anymultirange = anymultirange") { a, _ in
      .multirange(RangeSet(a[0]).subtracting(RangeSet(a[1])).ranges)
    },
  ]

  private static func property(_ name: String, _ test: @escaping @Sendable (SQLRange) -> Bool)
    -> FunctionDefinition
  { function("\(name)(anymultirange) bool") { a, _ in .bool(test(RangeSet(a[0]).hull)) } }

  private static let properties: [FunctionDefinition] = [
    property("isempty") { $0.isEmpty }, property("lower_inc") { $0.lowerIsInclusive },
    property("upper_inc") { $0.upperIsInclusive },
    property("lower_inf") { !$0.isEmpty && $0.lower == nil },
    property("upper_inf") { !$0.isEmpty && $0.upper == nil },
    function("lower(anymultirange) anyelement") { a, _ in RangeSet(a[0]).hull.lower ?? .null },
    function("upper(anymultirange) anyelement") { a, _ in RangeSet(a[0]).hull.upper ?? .null },
    function("range_merge(anyrange, anyrange) anyrange") { a, _ in
      .range(RangeSet(RangeSet(a[0]).ranges + RangeSet(a[1]).ranges).hull)
    },
    function("range_merge(anymultirange) anyrange") { a, _ in .range(RangeSet(a[0]).hull) },
    function("multirange(anyrange) anymultirange") { a, _ in .multirange(RangeSet(a[0]).ranges) },
  ]

  private static let sets: [FunctionDefinition] = [
    setFunction("unnest(anymultirange) setof anyrange") { a, _, _ in
      ListProducer(RangeSet(a[0]).ranges.map { [.range($0)] })
    }
  ]

  private static var aggregates: [FunctionDefinition] {
    ["anyrange", "anymultirange"].flatMap { type in
      [
        AggregateFunctions.aggregate("range_agg(\(type)) anymultirange") { _ in
          RangeSetState(isIntersection: false)
        },
        AggregateFunctions.aggregate("range_intersect_agg(\(type)) \(type)") { _ in
          RangeSetState(isIntersection: true)
        },
      ]
    }
  }

  /// The state of `range_agg` and `range_intersect_agg`.
  private struct RangeSetState: AggregateState {
    let isIntersection: Bool
    private var set: RangeSet?
    private var isSingle = false

    init(isIntersection: Bool) { self.isIntersection = isIntersection }

    mutating func step(_ arguments: [SQLValue], _ context: inout EvaluationContext) {
      let next = RangeSet(arguments[0])
      if case .range = arguments[0] { isSingle = true }
      guard let before = set else {
        set = next
        return
      }
      set = isIntersection ? before.intersection(next) : before.union(next)
    }

    func finish(_ context: inout EvaluationContext) -> SQLValue {
      guard let set else { return .null }
      return isIntersection && isSingle
        ? .range(set.ranges.first ?? .empty) : .multirange(set.ranges)
    }
  }
}

extension String {
  /// The multirange type name for a range type name, such as `int4multirange` for `int4range`.
  fileprivate var multirangeName: String { dropLast("range".utf8.count) + "multirange" }
}
